import type * as Yaml from 'yaml';
import { MAX_DEPTH } from './limits.js';
import { TransferError } from './messages.js';
import { Budget, type Field, type Node, type Scalar } from './node.js';

const STANDARD_TAG = /^tag:yaml\.org,2002:(str|int|float|bool|null|binary|timestamp|map|seq|merge)$/;
const NULL = /^(?:|~|null|Null|NULL)$/;
/** What JSON writes in the same way. `no`, `010` and `1_000` are texts, as they are written. */
const LITERAL = /^(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false)$/;
/** Web pages have it in place of a space. For YAML it is a letter, so a name and its value would be one text. */
const NO_BREAK_SPACE = /^[ -]*\xa0|:\xa0/;

/**
 * Reads one or more documents of YAML, with aliases and merge keys. The parser is loaded when it is needed first.
 *
 * @param text  with LF
 * @throws TransferError
 */
export async function parseYaml(text: string): Promise<readonly Node[]> {
  const yaml = await import('yaml');
  const lineCounter = new yaml.LineCounter();
  // The check for repeated names compares each name with all others.
  const options = { schema: 'failsafe', uniqueKeys: false, merge: false, prettyErrors: false, lineCounter };
  const lineAt = (offset: number): number => lineCounter.linePos(offset).line;
  const budget = new Budget();
  const documents: Node[] = [];
  for (const { errors, contents } of yaml.parseAllDocuments(text, options)) {
    const [error] = errors;
    if (error !== undefined) {
      const line = lineAt(error.pos[0]);
      if (NO_BREAK_SPACE.test(text.split('\n', line).at(-1)!))
        throw new TransferError('transfer.noBreakSpace', { line });
      throw new TransferError('transfer.yaml', { line, reason: error.message });
    }
    const document = new Converter(yaml, lineAt, budget).convert(contents, 1, 0);
    if (document.kind !== 'null') documents.push(document);
  }
  return documents;
}

/** Converts the nodes of one document. An alias shares the node of its anchor. */
class Converter {
  readonly #yaml: typeof Yaml;
  readonly #lineAt: (offset: number) => number;
  readonly #budget: Budget;
  readonly #anchors = new Map<string, Node>();

  constructor(yaml: typeof Yaml, lineAt: (offset: number) => number, budget: Budget) {
    this.#yaml = yaml;
    this.#lineAt = lineAt;
    this.#budget = budget;
  }

  /** @param parentLine  for a node that is left out, as the value in `{ a }` */
  convert(source: Yaml.ParsedNode | null, parentLine: number, depth: number): Node {
    if (source === null) return { kind: 'null', text: '', line: parentLine };
    const line = this.#lineAt(source.range[0]);
    if (depth > MAX_DEPTH) throw new TransferError('transfer.deep', { line, max: MAX_DEPTH });
    if (this.#yaml.isAlias(source)) {
      const anchored = this.#anchors.get(source.source);
      if (anchored === undefined) throw new TransferError('transfer.alias', { line, name: source.source });
      return anchored;
    }
    const tag = source.tag === undefined ? undefined : STANDARD_TAG.exec(source.tag)?.[1];
    if (source.tag !== undefined && tag === undefined)
      throw new TransferError('transfer.tag', { line, name: source.tag });
    if (this.#yaml.isScalar(source) && source.type === 'PLAIN' && NO_BREAK_SPACE.test(source.source))
      throw new TransferError('transfer.noBreakSpace', { line });
    let node: Node;
    if (this.#yaml.isScalar(source)) node = { kind: kindOf(source, tag), text: source.source, line };
    else if (this.#yaml.isMap(source)) node = { kind: 'map', fields: this.#fields(source, line, depth + 1), line };
    else node = { kind: 'list', items: source.items.map((item) => this.convert(item, line, depth + 1)), line };
    if (source.anchor !== undefined) this.#anchors.set(source.anchor, node);
    return node;
  }

  #fields({ items }: Yaml.YAMLMap.Parsed, line: number, depth: number): readonly Field[] {
    const fields: Field[] = [];
    const merged: Node[] = [];
    for (const { key, value } of items) {
      const name = this.convert(key, line, depth);
      if (!('text' in name) || name.kind === 'binary')
        throw new TransferError('transfer.shape', { line: name.line, expected: 'name: value' });
      const node = this.convert(value, name.line, depth);
      const isMerge = name.text === '<<' && this.#yaml.isScalar(key) && key.type === 'PLAIN';
      if (!isMerge) fields.push([name.text, node]);
      else for (const each of node.kind === 'list' ? node.items : [node]) merged.push(each);
    }
    if (merged.length === 0) return fields;
    // The names of the map itself come first, then those of the first merged one.
    const names = new Set(fields.map(([name]) => name));
    for (const map of merged) {
      if (map.kind !== 'map') throw new TransferError('transfer.shape', { line: map.line, expected: '<<: *map' });
      for (const field of map.fields) {
        this.#budget.spend();
        if (!names.has(field[0])) fields.push(field);
      }
      for (const [name] of map.fields) names.add(name);
    }
    return fields;
  }
}

function kindOf({ type, source }: Yaml.Scalar.Parsed, tag: string | undefined): Scalar['kind'] {
  if (tag === 'binary' || tag === 'null') return tag;
  if (type !== 'PLAIN' || tag === 'str') return 'text';
  return NULL.test(source) ? 'null' : LITERAL.test(source) ? 'literal' : 'text';
}
