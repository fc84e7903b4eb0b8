import type * as Yaml from 'yaml';
import { MAX_DEPTH, MAX_NUMBER_LENGTH } from './limits.js';
import { checkVisible } from './lines.js';
import { TransferError } from './messages.js';
import { Budget, type Field, type Node, type Scalar } from './node.js';
import { documentsOf, spaceError } from './yaml-documents.js';

const STANDARD_TAG = /^tag:yaml\.org,2002:(str|int|float|bool|null|binary|timestamp|map|seq|merge)$/;
const NULL = /^(?:|~|null|Null|NULL)$/;
const BOOLEAN = /^(?:true|True|TRUE|false|False|FALSE)$/;
/** `no`, `010` and `1_000` are texts, as they are written: the versions of YAML disagree about them. */
const DECIMAL = /^([-+]?)(?=\.?\d)(0|[1-9]\d*)?(\.\d*)?([eE][+-]?\d+)?$/;
const OTHER_BASE = /^0(?:x[\da-fA-F]+|o[0-7]+)$/;
const INFINITE = /^(?:[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN))$/;

/**
 * Reads one or more documents of YAML, with aliases and merge keys. The parser is loaded when it is needed first.
 *
 * @param text  with LF
 * @throws TransferError
 */
export async function parseYaml(text: string): Promise<readonly Node[]> {
  const yaml = await import('yaml');
  const lineCounter = new yaml.LineCounter();
  const lineAt = (offset: number): number => lineCounter.linePos(offset).line;
  const budget = new Budget(text.length);
  const documents: Node[] = [];
  for (const { contents } of documentsOf(yaml, text, lineCounter)) {
    const document = new Converter(yaml, lineAt, budget).convert(contents, 1, 0);
    if (document.kind !== 'null') documents.push(document);
  }
  return documents;
}

/** Converts the nodes of one document. An alias shares the node of its anchor, and counts as much as that. */
class Converter {
  readonly #yaml: typeof Yaml;
  readonly #lineAt: (offset: number) => number;
  readonly #budget: Budget;
  readonly #anchors = new Map<string, { readonly node: Node; readonly nodes: number; readonly characters: number }>();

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
      this.#budget.spend(anchored.characters, anchored.nodes);
      return anchored.node;
    }
    const tag = source.tag === undefined ? undefined : STANDARD_TAG.exec(source.tag)?.[1];
    if (source.tag !== undefined && tag === undefined)
      throw new TransferError('transfer.tag', { line, name: source.tag });
    const { nodes, characters } = this.#budget;
    this.#budget.spend(this.#yaml.isScalar(source) ? source.source.length : 0);
    let node: Node;
    if (this.#yaml.isScalar(source)) node = scalarOf(source, tag, line);
    else if (this.#yaml.isMap(source)) node = { kind: 'map', fields: this.#fields(source, line, depth + 1), line };
    else node = { kind: 'list', items: source.items.map((item) => this.convert(item, line, depth + 1)), line };
    if (source.anchor !== undefined)
      this.#anchors.set(source.anchor, {
        node,
        nodes: this.#budget.nodes - nodes,
        characters: this.#budget.characters - characters,
      });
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
      const isPlain = this.#yaml.isScalar(key) && key.type === 'PLAIN';
      if (isPlain) checkVisible(name.text, name.line);
      const isMerge = isPlain && name.text === '<<';
      if (!isMerge) fields.push([name.text, node]);
      else for (const each of node.kind === 'list' ? node.items : [node]) merged.push(each);
    }
    if (merged.length === 0) return fields;
    // The names of the map itself come first, then those of the first merged one.
    const names = new Set(fields.map(([name]) => name));
    for (const [i, map] of merged.entries()) {
      if (map.kind !== 'map') throw new TransferError('transfer.shape', { line: map.line, expected: '<<: *map' });
      for (const field of map.fields) if (!names.has(field[0])) fields.push(field);
      if (i < merged.length - 1) for (const [name] of map.fields) names.add(name);
    }
    return fields;
  }
}

function scalarOf({ type, source: text }: Yaml.Scalar.Parsed, tag: string | undefined, line: number): Scalar {
  const error = type === 'PLAIN' ? spaceError(text, line) : undefined;
  if (error !== undefined) throw error;
  if (tag === 'binary' || tag === 'null') return { kind: tag, text, line };
  if (tag === 'str' || (type !== 'PLAIN' && tag === undefined)) return { kind: 'text', text, line };
  if (NULL.test(text)) return { kind: 'null', text, line };
  const json = jsonOf(text);
  return json === undefined ? { kind: 'text', text, line } : { kind: 'literal', text, json, line };
}

/** A number or a boolean as JSON spells it; `null` if JSON has no such number, `undefined` for any other text. */
function jsonOf(text: string): string | null | undefined {
  if (BOOLEAN.test(text)) return text.toLowerCase();
  if (INFINITE.test(text)) return null;
  if (OTHER_BASE.test(text)) return text.length > MAX_NUMBER_LENGTH ? null : String(BigInt(text));
  const [, sign, whole = '0', fraction = '', exponent = ''] = DECIMAL.exec(text) ?? [];
  if (sign === undefined) return undefined;
  return `${sign === '-' ? sign : ''}${whole}${fraction === '.' ? '.0' : fraction}${exponent}`;
}
