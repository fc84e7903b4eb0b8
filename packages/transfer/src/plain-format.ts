import { type Key, parseKey, showKey, toUtf8 } from './bytes.js';
import { base64Of, type Entries, utf8Of } from './entries.js';
import { MAX_DEPTH } from './limits.js';
import { TransferError } from './messages.js';
import { fieldOf, type Mapping, type Node } from './node.js';

/** What becomes of `"C:\temp"`. These formats refuse a backslash that begins no escape. */
const ESCAPED_PATH = /^[A-Z]:[\p{Cc}\u2028\u2029][\p{L}\p{N}\\]/iu;

/**
 * Reads names and values as people write them. The names of nested maps are joined with slashes.
 *
 * @param isOpen  whether a name follows `parent` without a further slash
 */
export function readPlain({ fields }: Mapping, entries: Entries, parent: Key = '', depth = 0, isOpen = true): void {
  for (const [name, node] of fields) {
    const part = utf8Of(name, node.line);
    const key = joinKey(parent, part, isOpen);
    if (node.kind === 'map' && node.fields.length > 0 && !isBytes(node)) {
      checkDepth(node, depth);
      entries.budget.spend();
      // Not `key.endsWith`, which would copy all its names.
      readPlain(node, entries, key, depth + 1, part === '' ? depth > 0 : part.endsWith('/'));
    } else addPlain(key, node, entries);
  }
}

/** @param isOpen  whether `part` follows `parent` without a further slash */
export function joinKey(parent: Key, part: Key, isOpen: boolean): Key {
  return isOpen || part.startsWith('/') ? parent + part : `${parent}/${part}`;
}

/** Adds one key for a node. */
export function addPlain(key: Key, node: Node, entries: Entries, line: number = node.line): void {
  const value = plainValueOf(node, entries);
  if (node.kind === 'list' || (node.kind === 'map' && !isBytes(node)))
    entries.addEntry({ key, value, line, source: node });
  else entries.add(key, value, line);
}

/** Reads what the console exported before its files stated a revision: a flat map whose names have escapes. */
export function readEscaped({ fields }: Mapping, entries: Entries): void {
  for (const [name, node] of fields) {
    utf8Of(name, node.line);
    addPlain(parseKey(name), node, entries);
  }
}

export function canHaveEscapes(name: string): boolean {
  return name.includes('\\') && parseKey(name) !== toUtf8(name);
}

/** @throws TransferError if a map can be such an export, and would have other keys then */
export function checkUnambiguous({ fields }: Mapping): void {
  const escaped = fields.find(([name]) => canHaveEscapes(name));
  if (escaped === undefined) return;
  if (fields.every(([name, node]) => (node.kind === 'text' || isBytes(node)) && showKey(parseKey(name)) === name))
    throw new TransferError('transfer.escapes', { line: escaped[1].line, key: escaped[0].slice(0, 200) });
}

/** The bytes that are stored for a node. */
export function plainValueOf(node: Node, entries: Entries): string {
  if (node.kind === 'text' && ESCAPED_PATH.test(node.text)) entries.noteDoubt('path', node.line);
  if (node.kind === 'text' || node.kind === 'literal') return utf8Of(node.text, node.line);
  if (node.kind === 'binary') return base64Of(node);
  if (node.kind === 'null') {
    entries.note('transfer.note.null');
    return '';
  }
  if (isBytes(node)) {
    entries.note('transfer.note.base64');
    return base64Of(fieldOf(node, 'base64'));
  }
  entries.note('transfer.note.json');
  return toUtf8(jsonOf(node, entries, 0));
}

export function isBytes(node: Node): boolean {
  return node.kind === 'map' && node.fields.length === 1 && fieldOf(node, 'base64')?.kind === 'text';
}

function jsonOf(node: Node, entries: Entries, depth: number): string {
  checkDepth(node, depth);
  const quoted = (text: string): string => {
    entries.budget.spend(text.length);
    return JSON.stringify(text);
  };
  entries.budget.spend(node.kind === 'literal' ? node.text.length : 1);
  switch (node.kind) {
    case 'list':
      return `[${node.items.map((item) => jsonOf(item, entries, depth + 1)).join(',')}]`;
    case 'map':
      return `{${node.fields.map(([name, item]) => `${quoted(name)}:${jsonOf(item, entries, depth + 1)}`).join(',')}}`;
    case 'null':
      return 'null';
    case 'literal':
      if (node.json === null)
        throw new TransferError('transfer.infinite', { line: node.line, text: node.text.slice(0, 20) });
      return node.json ?? node.text;
    default:
      return quoted(node.text);
  }
}

/** The parsers check the depth of what is written. Aliases can nest deeper. */
export function checkDepth({ line }: Node, depth: number): void {
  if (depth > MAX_DEPTH) throw new TransferError('transfer.deep', { line, max: MAX_DEPTH });
}
