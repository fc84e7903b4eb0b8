import { base64Of, decodeBase64, type Entries, utf8Of } from './entries.js';
import { EXPORT_MARK, EXPORT_VERSION } from './formats.js';
import { TransferError } from './messages.js';
import { fieldOf, type Node } from './node.js';
import { addPlain, checkDepth } from './plain-format.js';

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

const V2_NAMES = ['key', 'value', 'dir', 'nodes', 'ttl', 'expiration', 'createdIndex', 'modifiedIndex'];

/** Whether a document is what etcd's v2 API responds to a read, or its error. */
export function isV2Response(document: Node): boolean {
  const [action, node] = [fieldOf(document, 'action'), fieldOf(document, 'node')];
  // The root has neither a key nor an index.
  const isNode = ['modifiedIndex', 'dir'].some((name) => fieldOf(node, name) !== undefined);
  return (action?.kind === 'text' && action.text === 'get' && isNode) || isV2Error(document);
}

function isV2Error(document: Node): boolean {
  const names = document.kind === 'map' ? document.fields.map(([name]) => name) : [];
  return /^errorCode,message,(?:cause,)?index$/.test(names.join());
}

/**
 * Reads the response to `GET /v2/keys/?recursive=true`. A key expires with each folder that it is in.
 * @param isChosen  whether the user has named the format
 */
export function readV2Response(document: Node, entries: Entries, isChosen: boolean): void {
  if (isV2Error(document)) throw new TransferError('transfer.v2.error', { line: document.line });
  checkNames(document, ['action', 'node']);
  const root = fieldOf(document, 'node');
  if (root === undefined) throw new TransferError('transfer.shape', { line: document.line, expected: '"node": {…}' });
  // Without `recursive`, the folders in the root look like empty ones.
  const folders = childrenOf(root).filter((node) => isSet(fieldOf(node, 'dir')));
  if (!isChosen && folders.length > 0 && folders.every((folder) => childrenOf(folder).length === 0))
    throw new TransferError('transfer.v2.flat', { line: folders[0]!.line, format: 'etcd-v2' });
  readV2Node(root, entries, false, 0);
}

function readV2Node(node: Node, entries: Entries, isInExpiring: boolean, depth: number): void {
  checkNames(node, V2_NAMES);
  checkDepth(node, depth);
  entries.budget.spend();
  const expires = isInExpiring || ['ttl', 'expiration'].some((name) => fieldOf(node, name) !== undefined);
  const children = childrenOf(node);
  if (isSet(fieldOf(node, 'dir')) || children.length > 0) {
    if (children.length === 0) entries.note('transfer.note.emptyFolder');
    for (const child of children) readV2Node(child, entries, expires, depth + 1);
  } else {
    const bytesOf = (name: string): string => utf8Of(textOf(fieldOf(node, name), node, PAIR), node.line);
    entries.add(bytesOf('key'), bytesOf('value'), node.line, expires);
  }
}

function childrenOf(node: Node): readonly Node[] {
  const nodes = fieldOf(node, 'nodes');
  return nodes === undefined ? [] : itemsOf(nodes, '"nodes": […]');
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
    if (format === 'consul') entries.add(key, base64Of(value), item.line);
    else addPlain(key, value, entries, item.line);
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
