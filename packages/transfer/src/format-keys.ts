import { encodeText, fromUtf8, type Key } from './bytes.js';
import { nameOf } from './entries.js';
import { EXPORT_MARK, type ExportFormat } from './formats.js';
import { MAX_DEPTH } from './limits.js';
import { type MessageId, TransferError } from './messages.js';
import { canHaveEscapes } from './plain-format.js';
import { readImportFile } from './read-file.js';

export interface Pair {
  readonly key: Key;
  /** One character per byte. */
  readonly value: string;
}

export interface FormatOptions {
  readonly format: Exclude<ExportFormat, 'kontiki'>;
  /** That of all keys. */
  readonly prefix?: Key;
  /** Whether the keys are written without the prefix. */
  readonly relative?: boolean | undefined;
}

/** A key, and the text that the file has for it. */
interface Named extends Pair {
  readonly name: string;
}

type Refuse = (code: MessageId, key: Key) => never;

/**
 * The text of a file in nested JSON, nested YAML or `.env`. It has been read back: an import gives exactly these pairs.
 *
 * @throws TransferError if the format cannot hold a key or a value, or an import would not take so much
 */
export async function formatKeys(pairs: readonly Pair[], options: FormatOptions): Promise<string> {
  const { format } = options;
  const prefix = options.relative ? (options.prefix ?? '') : '';
  const refuse: Refuse = (code, key) => {
    throw new TransferError(code, { key: nameOf(key), format });
  };
  const named = pairs
    .toSorted((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ key, value }) => {
      const name = key.startsWith(prefix) ? fromUtf8(key.slice(prefix.length)) : undefined;
      return { key, value, name: name || refuse(name === '' ? 'transfer.export.prefix' : 'transfer.export.key', key) };
    });
  let text: string;
  if (format === 'env') text = named.map((each) => envLine(each, refuse)).join('') || '# No keys\n';
  else if (named.length === 0) text = '{}\n';
  else text = format === 'json' ? `${jsonOf(treeOf(named, refuse), '')}\n` : yamlOf(treeOf(named, refuse), '');

  const { entries } = await readImportFile(encodeText(text), { format, prefix }).catch((error: unknown) => {
    throw error instanceof TransferError ? new TransferError('transfer.export.size', { format }) : error;
  });
  const lost = named.find(({ key, value }, i) => entries[i]?.key !== key || entries[i].value !== value);
  return lost === undefined ? text : refuse('transfer.export.key', lost.key);
}

/** Writes only what Node and shells read alike. */
function envLine({ key, name, value }: Named, refuse: Refuse): string {
  if (!/^[A-Za-z_]\w*$/.test(name)) refuse('transfer.export.variable', key);
  const text = fromUtf8(value);
  if (text === undefined || /[\0\r]/.test(text)) return refuse('transfer.export.value', key);
  if (/^[\w./:@,+-]*$/.test(text)) return `${name}=${text}\n`;
  if (!text.includes("'")) return `${name}='${text}'\n`;
  return /["\\$`]/.test(text) ? refuse('transfer.export.value', key) : `${name}="${text}"\n`;
}

type Tree = Map<string, Tree | Named>;

/** An import puts a slash between two names only if neither has one there, so any other stays in its name. */
const SEPARATOR = /(?<=[^/])\/(?=[^/])/;

/** @param named  in the order of their keys, so a key comes before those below it */
function treeOf(named: readonly Named[], refuse: Refuse): Tree {
  const root: Tree = new Map();
  for (const each of named) {
    const path = each.name.split(SEPARATOR, MAX_DEPTH);
    const header = root.get('header');
    // An import would take the file for another format.
    const isReserved =
      path[0] === EXPORT_MARK ||
      (path[0] === 'header' && path[1] === 'revision' && header instanceof Map && header.has('cluster_id'));
    if (path.length === MAX_DEPTH || isReserved) refuse('transfer.export.key', each.key);
    let tree = root;
    for (const part of path.slice(0, -1)) {
      const below = tree.get(part) ?? new Map();
      if (!(below instanceof Map)) return refuse('transfer.export.folder', below.key);
      tree.set(part, below);
      tree = below;
    }
    tree.set(path.at(-1)!, each);
  }
  // An import would ask whether the backslashes are escapes.
  for (const [name, node] of fieldsOf(root))
    if (!(node instanceof Map) && canHaveEscapes(name)) refuse('transfer.export.key', node.key);
  return root;
}

/** A map whose only name is `base64` would be read as bytes, so its key gets one name with a slash. */
function fieldsOf(tree: Tree): readonly (readonly [string, Tree | Named])[] {
  return [...tree].map(([name, node]) => {
    const only = node instanceof Map && node.size === 1 ? node.get('base64') : undefined;
    return only === undefined ? [name, node] : [`${name}/base64`, only];
  });
}

function jsonOf(node: Tree | Named, indent: string): string {
  if (!(node instanceof Map)) {
    const text = fromUtf8(node.value);
    return text === undefined ? `{"base64": "${btoa(node.value)}"}` : quoted(text);
  }
  const fields = fieldsOf(node).map(([name, each]) => `${indent}  ${quoted(name)}: ${jsonOf(each, `${indent}  `)}`);
  return `{\n${fields.join(',\n')}\n${indent}}`;
}

/** YAML allows so many characters for a name without `?` before it. */
const MAX_IMPLICIT_KEY = 1000;

function yamlOf(tree: Tree, indent: string): string {
  const lines = fieldsOf(tree).map(([name, node]) => {
    const written = yamlText(name);
    const head = written.length > MAX_IMPLICIT_KEY ? `${indent}? ${written}\n${indent}:` : `${indent}${written}:`;
    if (node instanceof Map) return `${head}\n${yamlOf(node, `${indent}  `)}`;
    const text = fromUtf8(node.value);
    return `${head} ${text === undefined ? `!!binary ${btoa(node.value)}` : yamlText(text)}\n`;
  });
  return lines.join('');
}

/** Without quotes only what is a text in YAML 1.1 too. */
function yamlText(text: string): string {
  return /^[A-Za-z/][\w./-]*$/.test(text) && !/^(?:y|n|yes|no|on|off|true|false|null|e[-\d]+)$/i.test(text)
    ? text
    : quoted(text);
}

/** Control characters that JSON leaves as they are, and that YAML forbids or terminals and editors act on. */
const UNSAFE = /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g;

/** A string of JSON and of YAML. */
export function quoted(text: string): string {
  const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(text).replace(UNSAFE, escaped);
}
