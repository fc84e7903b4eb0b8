import { base64Of, decodeBase64, type Entries, utf8Of } from './entries.js';
import { EXPORT_MARK, EXPORT_VERSION } from './formats.js';
import { TransferError } from './messages.js';
import { fieldOf, type Node } from './node.js';
import { plainValueOf } from './plain-format.js';

/* The formats that have a list with a map for each key. */

/** Reads what `exportKeys` writes. */
export function readExport(document: Node, entries: Entries): void {
  const [mark, expected] = [fieldOf(document, EXPORT_MARK), `"${EXPORT_MARK}": ${EXPORT_VERSION}`];
  const version = textOf(mark, document, expected);
  if (Number(version) > EXPORT_VERSION) throw new TransferError('transfer.version', { version });
  if (Number(version) !== EXPORT_VERSION) throw new TransferError('transfer.shape', { line: mark!.line, expected });
  for (const item of itemsOf(fieldOf(document, 'keys') ?? document, '"keys": […]')) {
    checkNames(item, ['key', 'keyBase64', 'value', 'valueBase64', 'lease']);
    const bytesOf = (name: string): string => {
      const [text, base64] = [fieldOf(item, name), fieldOf(item, `${name}Base64`)];
      if (text === undefined && base64 !== undefined) return base64Of(base64);
      return utf8Of(textOf(base64 === undefined ? text : undefined, item, `"${name}": "…"`), item.line);
    };
    const isLeased = isSet(fieldOf(item, 'lease'));
    entries.add(bytesOf('key'), bytesOf('value'), item.line, isLeased);
  }
}

/** Whether a document is a response of etcd, from `etcdctl -w json` or from the gateway. */
export function isResponse(document: Node): boolean {
  const header = fieldOf(document, 'header');
  return fieldOf(header, 'cluster_id') !== undefined && fieldOf(header, 'revision') !== undefined;
}

/** Reads what `etcdctl get -w json` prints. @param isChosen  whether the user has named the format */
export function readResponse(document: Node, entries: Entries, isChosen: boolean): void {
  checkNames(document, ['header', 'kvs', 'more', 'count']);
  const kvs = fieldOf(document, 'kvs');
  const items = kvs === undefined ? [] : itemsOf(kvs, '"kvs": […]');
  // Empty values are left out too, so a single key without one tells nothing.
  if (!isChosen && items.length > 0 && items.every((item) => fieldOf(item, 'value') === undefined))
    throw new TransferError('transfer.keysOnly');
  for (const item of items) {
    checkNames(item, ['key', 'value', 'create_revision', 'mod_revision', 'version', 'lease']);
    const isLeased = isSet(fieldOf(item, 'lease'));
    entries.add(base64Of(fieldOf(item, 'key')), base64Of(fieldOf(item, 'value')), item.line, isLeased);
  }
  if (isSet(fieldOf(document, 'more'))) entries.note('transfer.note.partial');
}

const PAIR = '{"key": "…", "value": "…"}';
/** Those of `consul kv export`, and in upper case those of its HTTP API. */
const CONSUL_NAMES = [
  ...['key', 'value', 'flags', 'namespace', 'partition'],
  ...['Key', 'Value', 'Flags', 'Namespace', 'Partition', 'LockIndex', 'CreateIndex', 'ModifyIndex', 'Session'],
];

/** Reads a list of keys with values: in base64 as Consul has them, or as text. */
export function readPairs(items: readonly Node[], entries: Entries, format: 'consul' | 'plain'): void {
  for (const item of items) {
    checkNames(item, CONSUL_NAMES);
    const key = utf8Of(textOf(eitherCase(item, 'key'), item, PAIR), item.line);
    const value = eitherCase(item, 'value');
    if (value === undefined) throw new TransferError('transfer.shape', { line: item.line, expected: PAIR });
    entries.add(key, format === 'consul' ? base64Of(value) : plainValueOf(value, entries), item.line);
    if (isSet(eitherCase(item, 'flags'))) entries.note('transfer.note.flags');
  }
}

/** Consul always writes flags. @throws TransferError if there are none, and all values can be base64 */
export function formatOfPairs(items: readonly Node[]): 'consul' | 'plain' {
  if (items.some((item) => eitherCase(item, 'flags') !== undefined)) return 'consul';
  const texts = items.map((item) => {
    const value = eitherCase(item, 'value');
    return value?.kind === 'null' ? '' : value?.kind === 'text' ? value.text : undefined;
  });
  const isBase64 = (text: string | undefined): boolean =>
    text !== undefined && text.length % 4 === 0 && decodeBase64(text) !== undefined;
  if (texts.every(isBase64) && texts.some((text) => text !== '')) throw new TransferError('transfer.listValues');
  return 'plain';
}

function eitherCase(item: Node, name: string): Node | undefined {
  return fieldOf(item, name) ?? fieldOf(item, name[0]!.toUpperCase() + name.slice(1));
}

function isSet(node: Node | undefined): boolean {
  return node !== undefined && node.kind !== 'null' && !('text' in node && ['', '0', 'false'].includes(node.text));
}

function textOf(node: Node | undefined, parent: Node, expected: string): string {
  if (node?.kind === 'text' || node?.kind === 'literal') return node.text;
  throw new TransferError('transfer.shape', { line: (node ?? parent).line, expected });
}

function itemsOf(node: Node, expected: string): readonly Node[] {
  if (node.kind === 'list') return node.items;
  throw new TransferError('transfer.shape', { line: node.line, expected });
}

/** A misspelled or repeated name must not be skipped: its value would be lost. */
function checkNames(node: Node, known: readonly string[]): void {
  if (node.kind !== 'map') throw new TransferError('transfer.shape', { line: node.line, expected: PAIR });
  const seen = new Map<string, Node>();
  for (const [name, value] of node.fields) {
    if (!known.includes(name))
      throw new TransferError('transfer.field', { line: value.line, name: name.slice(0, 200) });
    const first = seen.get(name) ?? value;
    seen.set(name, first);
    if (first !== value)
      throw new TransferError('transfer.duplicate', { line: value.line, key: name, first: first.line });
  }
}
