import type { LineCounter, Node, Pair, YAMLMap } from 'yaml';
import { booleanFromYaml, closestMatch, decodeText } from '../flags/index.js';
import { BLOCKS, DISCOVERY_BLOCK, flagOfKey, kebabCase } from './file-keys.js';
import { findFlag, flagNames } from './flags.js';
import { addSetting, type Origin, printable, type Settings, type Warning } from './settings.js';
import { resolveAliases, sizeProblem } from './yaml-limits.js';
import { syntaxProblem } from './yaml-syntax.js';

export type FromFile =
  { readonly settings: Settings; readonly warnings: readonly Warning[] } | { readonly problem: string };

/** Loaded only when a file is read, because that takes time and most servers have none. */
let yaml: typeof import('yaml');

export const MAX_CONFIG_BYTES: number = 1 << 20;

/** Unknown keys that are compared with all flags, to find typing errors. Each takes a millisecond. */
const MAX_COMPARED_KEYS = 200;

const COMMAND_LINE_ONLY: ReadonlySet<string> = new Set(['config-file', 'version', 'help']);

/** Non-ASCII spaces, as copied from web pages and word processors. YAML treats them as letters. */
const FOREIGN_SPACES = /[\u00a0\u2000-\u200b\u202f\u2060\u3000\ufeff]/g;

/** A variable of an environment file: `ETCD_NAME=m1`. */
const VARIABLE = /^[ \t]*(?:export[ \t]+)?(?:ETCD|KONTIKI)_[A-Z0-9_]+=/m;

/**
 * Reads a YAML configuration. Keys are flag names, lists equal comma-separated values, durations are integers in nanoseconds
 * (as in etcd) or have a unit, and keys without a value are ignored. Like etcd, it ignores unknown keys, unless they look like
 * typing errors.
 *
 * @param path  for messages
 */
export function readConfigFile(content: string | Uint8Array, path: string): FromFile {
  if (content.length > MAX_CONFIG_BYTES) return { problem: `${path} is too large for a configuration file` };
  let text: string;
  try {
    text = decodeConfigText(content);
  } catch (error) {
    return { problem: `${path} ${(error as Error).message}` };
  }
  // webpack warns about the call of an imported `createRequire`.
  yaml = process.getBuiltinModule('node:module').createRequire(import.meta.url)('yaml') as typeof yaml;
  const tooLarge = sizeProblem(yaml, text);
  if (tooLarge !== undefined) return { problem: `${path} ${tooLarge}` };
  const lines = new yaml.LineCounter();
  const document = yaml.parseDocument(text, { lineCounter: lines, prettyErrors: false, uniqueKeys: false });
  // The parser reports a second document as an error of the first one. etcd reads only the first.
  const next = document.errors.find(({ code }) => code === 'MULTIPLE_DOCS');
  const warnings: Warning[] = [];
  if (next !== undefined) {
    const at = `${path}:${lines.linePos(next.pos[0]).line}`;
    warnings.push({ message: 'only the first document of the configuration file is used', fields: { ignored: at } });
  }
  const broken = document.errors.find((error) => error !== next);
  if (broken !== undefined) {
    if (/^\s*```/.test(text))
      return { problem: `${path}: remove the Markdown fence, the lines that begin with \`\`\`` };
    if (!yaml.isMap(document.contents)) return { problem: notPairs(path, text) };
    const { line, text: cause } = syntaxProblem(broken, document, lines);
    return { problem: `${path}:${line}: ${cause}` };
  }
  if (document.contents === null) {
    warnings.push({ message: 'the configuration file is empty', fields: { path } });
    return { settings: new Map(), warnings };
  }
  if (!yaml.isMap(document.contents)) return { problem: notPairs(path, text) };
  const aliases = resolveAliases(yaml, document.contents);
  if ('problem' in aliases) return { problem: `${path}:${lines.linePos(aliases.offset).line}: ${aliases.problem}` };
  return new Reader(path, lines, aliases.targets, warnings).read(document.contents);
}

/** The text of a configuration file with LF and plain spaces. @throws Error as {@link decodeText} does */
export function decodeConfigText(content: string | Uint8Array): string {
  return decodeText(content).replace(FOREIGN_SPACES, ' ');
}

function notPairs(path: string, text: string): string {
  const hint = VARIABLE.test(text) ? '; this is an environment file: load its variables instead' : '';
  return `${path}: expected keys and values in YAML, such as "name: m1"${hint}`;
}

class Reader {
  readonly #settings: Settings = new Map();
  readonly #warnings: Warning[];
  readonly #path: string;
  readonly #lines: LineCounter;
  /** The node of each alias. */
  readonly #targets: ReadonlyMap<unknown, unknown>;
  /** Values by flag, with their position. */
  readonly #given = new Map<string, { readonly text: string; readonly at: string }>();

  constructor(path: string, lines: LineCounter, targets: ReadonlyMap<unknown, unknown>, warnings: Warning[]) {
    this.#warnings = warnings;
    this.#path = path;
    this.#lines = lines;
    this.#targets = targets;
  }

  read(top: YAMLMap): FromFile {
    for (const pair of this.#withoutOverridden(this.#entries(top))) {
      const problem = this.#topLevel(pair);
      if (problem !== undefined) return { problem };
    }
    return { settings: this.#settings, warnings: this.#warnings };
  }

  /** As in etcd, the last value of a repeated key counts, so that a script can change a setting by appending it. */
  #withoutOverridden(pairs: readonly Pair[]): readonly Pair[] {
    const hasValue = ({ value }: Pair): boolean => !isEmpty(this.#resolve(value)) && !yaml.isMap(this.#resolve(value));
    const last = new Map(pairs.filter(hasValue).map((pair) => [keyOf(pair), pair]));
    return pairs.filter((pair) => {
      const key = keyOf(pair);
      const used = last.get(key) ?? pair;
      if (used === pair || !hasValue(pair)) return true;
      if (this.#textOf(key, this.#resolve(pair.value)) !== this.#textOf(key, this.#resolve(used.value))) {
        this.#warnings.push({
          message: 'a key is repeated in the configuration file, using its last value',
          fields: { key: printable(key), used: this.#at(used), ignored: this.#at(pair) },
        });
      }
      return false;
    });
  }

  #topLevel(pair: Pair): string | undefined {
    const key = keyOf(pair);
    const name = BLOCKS.has(key) ? key : kebabCase(key);
    if (!BLOCKS.has(name)) return this.#entry(key, pair);
    if (name !== key) this.#respelled(key, name, pair);
    const value = this.#resolve(pair.value);
    if (isEmpty(value)) return undefined;
    if (!yaml.isMap(value)) return `${this.#at(pair)}: expected keys and values under ${name}`;
    return this.#block(name, value);
  }

  #block(name: string, block: YAMLMap): string | undefined {
    for (const inner of this.#entries(block)) {
      const value = this.#resolve(inner.value);
      const isInnerBlock = name === DISCOVERY_BLOCK && yaml.isMap(value);
      const problem = isInnerBlock ? this.#block(name, value) : this.#entry(keyOf(inner), inner, name);
      if (problem !== undefined) return problem;
    }
    return undefined;
  }

  /** @param blockName  of the surrounding block */
  #entry(key: string, pair: Pair, blockName?: string): string | undefined {
    const value = this.#resolve(pair.value);
    if (isEmpty(value)) return undefined;
    const block = blockName === undefined ? undefined : BLOCKS.get(blockName);
    const exact = flagOfKey(key, block);
    const name = exact === undefined ? kebabCase(key) : key;
    const flag = exact ?? flagOfKey(name, block);
    if (flag === undefined || COMMAND_LINE_ONLY.has(flag)) return this.#unknown(key, pair, block);
    if (name !== key) this.#respelled(key, name, pair);
    const shown = blockName === undefined ? key : `${blockName}.${key}`;
    return this.#value(flag, value, `"${shown}" in ${this.#at(pair)}`, this.#at(pair));
  }

  #value(flag: string, value: unknown, origin: Origin, at: string): string | undefined {
    const text = this.#textOf(flag, value);
    if (text === undefined) return `invalid value for ${origin}: expected one value or a list of values`;
    const before = this.#given.get(flag);
    if (before !== undefined && before.text !== text) {
      return `${at}: ${flag} is "${printable(text)}" here and "${printable(before.text)}" in ${before.at}`;
    }
    this.#given.set(flag, { text, at });
    if (/^[1-9]\d{0,5}ns$/.test(text)) {
      this.#warnings.push({
        message: 'a duration without a unit counts nanoseconds',
        fields: { flag, value: text, at },
      });
    }
    return addSetting(flag, text, origin, { settings: this.#settings, warnings: this.#warnings });
  }

  /** Converts a value to the syntax of the command line; `undefined` if that is impossible. */
  #textOf(flag: string, value: unknown): string | undefined {
    const known = findFlag(flag);
    const fromYaml = (known !== undefined && 'flag' in known && known.flag.type.fromYaml) || ((text: string) => text);
    const scalar = (node: unknown): string | undefined =>
      yaml.isScalar(node) ? fromYaml(scalarText(node)) : undefined;
    if (yaml.isScalar(value)) return scalar(value);
    if (yaml.isMap(value) && flag === 'feature-gates') {
      const setting = (pair: Pair): string | undefined => {
        const on = this.#resolve(pair.value);
        return yaml.isScalar(on) ? `${keyOf(pair)}=${booleanFromYaml(scalarText(on))}` : undefined;
      };
      return this.#joined(this.#entries(value).map(setting));
    }
    return yaml.isSeq(value) ? this.#joined(value.items.map((item) => scalar(this.#resolve(item)))) : undefined;
  }

  #joined(texts: readonly (string | undefined)[]): string | undefined {
    return texts.includes(undefined) ? undefined : texts.join(',');
  }

  #unknown(key: string, pair: Pair, block?: ReadonlyMap<string, string>): string | undefined {
    const meant =
      COMMAND_LINE_ONLY.has(key) || this.#warnings.length > MAX_COMPARED_KEYS
        ? undefined
        : closestMatch(kebabCase(key), [...(block?.keys() ?? []), ...flagNames()]);
    if (meant !== undefined) return `${this.#at(pair)}: unknown key "${printable(key)}" (did you mean ${meant}?)`;
    this.#warnings.push({
      message: 'unknown key in the configuration file, ignoring it',
      fields: { key: printable(key), at: this.#at(pair) },
    });
    return undefined;
  }

  #respelled(key: string, name: string, pair: Pair): void {
    this.#warnings.push({
      message: 'a key of the configuration file is read as the flag it resembles',
      fields: { key: printable(key), flag: name, at: this.#at(pair) },
    });
  }

  /** The pairs of a map and of those that it merges with `<<`. The first pair with a key wins. */
  #entries(map: YAMLMap): readonly Pair[] {
    const isMerge = (pair: Pair): boolean => keyOf(pair) === '<<';
    const entries = map.items.filter((pair) => !isMerge(pair));
    const keys = new Set(entries.map(keyOf));
    for (const { value } of map.items.filter(isMerge)) {
      const source = this.#resolve(value);
      for (const each of yaml.isSeq(source) ? source.items.map((item) => this.#resolve(item)) : [source]) {
        if (!yaml.isMap(each)) continue;
        const merged = this.#entries(each).filter((pair) => !keys.has(keyOf(pair)));
        for (const pair of merged) keys.add(keyOf(pair));
        entries.push(...merged);
      }
    }
    return entries;
  }

  #resolve(node: unknown): unknown {
    return yaml.isAlias(node) ? this.#targets.get(node) : node;
  }

  #at(pair: Pair): string {
    const range = (pair.key as Node | null)?.range;
    return range ? `${this.#path}:${this.#lines.linePos(range[0]).line}` : this.#path;
  }
}

function keyOf(pair: Pair): string {
  // The text of a key that is a collection doubles with each level.
  if (yaml.isCollection(pair.key)) return '(a list or map)';
  return yaml.isScalar(pair.key) ? String(pair.key.value) : String(pair.key);
}

/** Keys without a value are ignored. */
function isEmpty(value: unknown): boolean {
  if (yaml.isSeq(value)) return value.items.length === 0;
  return (
    value === null || value === undefined || (yaml.isScalar(value) && (value.value === null || value.value === ''))
  );
}

/** The text as written, so that a name such as `007` or `1e3` does not become a number. */
function scalarText(node: { readonly value: unknown; readonly source?: string; readonly type?: string }): string {
  const text = typeof node.value === 'string' ? node.value : (node.source ?? String(node.value));
  return node.type?.startsWith('BLOCK') ? text.trim() : text;
}
