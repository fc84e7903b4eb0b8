import type { Alias, Node } from 'yaml';

/** With aliases written out. A configuration that sets every flag has some hundred values, three levels deep. */
const MAX_NODES = 10_000;
const MAX_CHARACTERS = 1 << 20;
const MAX_DEPTH = 64;
/** Words, signs, runs of spaces and line ends. */
const MAX_TOKENS = 50_000;
const MAX_TOKEN_LENGTH = 65_536;

/**
 * Checks a text before it is parsed. The parser needs up to a kilobyte for each token, and overflows the stack on deep nesting.
 *
 * @returns why it is not read
 */
export function sizeProblem(yaml: typeof import('yaml'), text: string): string | undefined {
  const parser = new yaml.Parser();
  let tokens = 0;
  for (const token of new yaml.Lexer().lex(text)) {
    if (++tokens > MAX_TOKENS) return `has more than ${MAX_TOKENS} words and signs: is it the right file?`;
    if (token.length > MAX_TOKEN_LENGTH) return `has a value of more than ${MAX_TOKEN_LENGTH} characters`;
    Array.from(parser.next(token));
    if (parser.stack.length > MAX_DEPTH) return `has values that are nested more than ${MAX_DEPTH} levels deep`;
  }
  return undefined;
}

/** The node that each alias stands for; or why the document cannot be read, and the offset at which that showed. */
export type Aliases =
  { readonly targets: ReadonlyMap<unknown, unknown> } | { readonly problem: string; readonly offset: number };

interface Size {
  readonly nodes: number;
  readonly characters: number;
  readonly depth: number;
}

/**
 * Resolves all aliases in one pass, and rejects a document that would be too large with them written out: a few lines can stand
 * for billions of values. Whatever walks the document afterwards is bounded by these limits.
 */
export function resolveAliases(yaml: typeof import('yaml'), top: Node): Aliases {
  const anchors = new Map<string, unknown>();
  /** The sizes of the anchored nodes that are complete. */
  const sizes = new Map<unknown, Size>();
  const targets = new Map<unknown, unknown>();
  let offset = 0;

  const follow = (alias: Alias): Size => {
    const target = anchors.get(alias.source);
    targets.set(alias, target);
    if (target === undefined) return { nodes: 1, characters: 0, depth: 1 };
    const size = sizes.get(target);
    if (size === undefined) throw new RangeError(`the alias *${alias.source.slice(0, 64)} is part of its own value`);
    return size;
  };

  const measure = (node: unknown, level: number): Size => {
    if (!yaml.isNode(node)) return { nodes: 1, characters: 0, depth: 1 };
    offset = node.range?.[0] ?? offset;
    if (level > MAX_DEPTH) throw tooDeep();
    if (yaml.isAlias(node)) return follow(node);
    if (node.anchor !== undefined) anchors.set(node.anchor, node);
    const size = { nodes: 1, characters: yaml.isScalar(node) ? (node.source?.length ?? 0) : 0, depth: 1 };
    for (const item of yaml.isCollection(node) ? node.items : []) {
      for (const part of yaml.isPair(item) ? [item.key, item.value] : [item]) {
        const { nodes, characters, depth } = measure(part, level + 1);
        size.nodes += nodes;
        size.characters += characters;
        size.depth = Math.max(size.depth, depth + 1);
        if (size.depth > MAX_DEPTH) throw tooDeep();
        if (size.nodes > MAX_NODES) throw tooMany(`${MAX_NODES} keys and values`);
        if (size.characters > MAX_CHARACTERS) throw tooMany(`${MAX_CHARACTERS} characters`);
      }
    }
    if (node.anchor !== undefined) sizes.set(node, size);
    return size;
  };

  try {
    measure(top, 1);
    return { targets };
  } catch (error) {
    return { problem: (error as Error).message, offset };
  }
}

function tooDeep(): RangeError {
  return new RangeError(`values are nested or merged more than ${MAX_DEPTH} levels deep`);
}

function tooMany(limit: string): RangeError {
  return new RangeError(`with its aliases and merges written out, the file has more than ${limit}`);
}
