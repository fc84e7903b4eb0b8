import { decodeFile, EncodingError, encodingOf } from '@kontiki/std/internal';
import type { Key } from './bytes.js';
import { Entries, type Entry, type Note, nameOf } from './entries.js';
import { EXPORT_MARK, type FileFormat, isLayout, type Layout, type Syntax } from './formats.js';
import { MAX_ESCAPES, MAX_FILE_BYTES, MAX_LINES, MAX_TEXT_BYTES, MAX_YAML_BYTES } from './limits.js';
import { hasMoreThan } from './lines.js';
import {
  formatOfPairs,
  isResponse,
  isV2Response,
  readExport,
  readPairs,
  readResponse,
  readV2Response,
} from './list-formats.js';
import { TransferError } from './messages.js';
import { fieldOf, type Node } from './node.js';
import { numberLists } from './numbered-lists.js';
import { parseJson } from './parse-json.js';
import { parseToml } from './parse-toml.js';
import { parseYaml } from './parse-yaml.js';
import { checkUnambiguous, readEscaped, readPlain } from './plain-format.js';
import { readCsv } from './read-csv.js';
import { readEnv } from './read-env.js';
import { agreedDialect, readIni } from './read-ini.js';
import { readProperties } from './read-properties.js';
import { beginsAsJson, checkUnnamed, syntaxOfName } from './recognize.js';
import { hasCondition, mergeProfiles } from './spring-profiles.js';

export interface ReadOptions {
  /** Of the file. Its extension tells the format. */
  readonly name?: string;
  /** Default: that of the name, else JSON or YAML. A file that can be read in two ways is refused. */
  readonly format?: FileFormat | undefined;
  /** Whether keys that had a lease are left out, or written without one. Default: a file with such keys is refused. */
  readonly skipsLeased?: boolean | undefined;
  /** Whether a list becomes the keys `NAME/0`, `NAME/1` and so on. Default: it is one key with a JSON value. */
  readonly numbersLists?: boolean;
  /** The active profiles of a Spring file, separated by commas. */
  readonly profile?: string;
  /** Is removed from each key. A key without it is refused. */
  readonly stripPrefix?: Key;
  /** Is then put before each key. */
  readonly prefix?: Key;
}

export interface ImportFile {
  /** Of JSON and YAML, the layout of the first document. */
  readonly format: FileFormat;
  /** In the order of their keys, each key once. */
  readonly entries: readonly Entry[];
  readonly notes: readonly Note[];
  /** The folder of all keys as the file has them, with its slash; empty if there is none. */
  readonly commonPrefix: Key;
}

type TextSyntax = Exclude<Syntax, 'json' | 'yaml'>;

/** The beginning of a file, which tells its format. */
const START_BYTES = 4096;
const LINE_END = /\r\n?|\n/g;
const EXPORT_START = new RegExp(`^\\s*\\{\\s*"${EXPORT_MARK}"`);

/** To be called before a file is loaded. @throws TransferError */
export function checkFileSize(bytes: number, options: ReadOptions = {}): void {
  const { format } = options;
  if (isText(format) && bytes > MAX_TEXT_BYTES)
    throw new TransferError('transfer.textSize', { format, max: MAX_TEXT_BYTES });
  if (bytes > MAX_FILE_BYTES) throw new TransferError('transfer.fileSize', { max: MAX_FILE_BYTES });
}

/** Reads all keys of a file. @throws TransferError */
export async function readImportFile(bytes: Uint8Array, options: ReadOptions = {}): Promise<ImportFile> {
  const syntax = syntaxOf(bytes, options);
  checkFileSize(bytes.length, { format: syntax });
  const entries = new Entries(bytes.length);
  const profiles = options.profile?.match(/[^\s,]+/g) ?? [];
  if (profiles.length > 0 && isText(syntax) && syntax !== 'properties')
    throw new TransferError('transfer.profile.format', { format: syntax });
  const format = isText(syntax)
    ? await readText(bytes, syntax, profiles, entries)
    : await readDocuments(bytes, syntax, isLayout(options.format) ? options.format : undefined, profiles, entries);
  if (options.numbersLists) numberLists(entries);
  const sorted = entries.sorted(options.stripPrefix ?? '', options.prefix ?? '');
  const { doubt, notes, commonPrefix } = entries;
  if (doubt !== undefined && options.format === undefined) {
    const named = syntax ?? (beginsAsJson(normalized(textOf(bytes))) ? 'json' : 'yaml');
    throw new TransferError(`transfer.${doubt.kind}`, { line: doubt.line, format: named });
  }
  return settleLeases({ format, entries: sorted, notes, commonPrefix }, options.skipsLeased);
}

/** A lock or a session that is written without its lease would stay for good. */
function settleLeases(file: ImportFile, skipsLeased: boolean | undefined): ImportFile {
  const leased = file.entries.filter(({ isLeased }) => isLeased);
  const [first, count] = [leased[0], leased.length];
  if (first === undefined) return file;
  if (skipsLeased === undefined)
    throw new TransferError('transfer.leased', { line: first.line, key: nameOf(first.key), count });
  return {
    ...file,
    entries: skipsLeased ? file.entries.filter(({ isLeased }) => !isLeased) : file.entries,
    notes: [{ id: skipsLeased ? 'transfer.note.leaseSkipped' : 'transfer.note.lease', count }, ...file.notes],
  };
}

function isText(format: FileFormat | undefined): format is TextSyntax {
  return format !== undefined && format !== 'json' && format !== 'yaml' && !isLayout(format);
}

/** @returns `undefined` if neither the user nor the name tells it */
function syntaxOf(bytes: Uint8Array, { name = '', format }: ReadOptions): Syntax | undefined {
  const named = syntaxOfName(name);
  if (format === 'ini' && named?.startsWith('ini-')) return named;
  if (format !== undefined && !isLayout(format)) return format;
  if (!isText(named)) return named;
  // An export says what it is, also after `kv export > prod.env`.
  if (EXPORT_START.test(decodeStart(bytes))) return 'json';
  return format === undefined || format === 'plain' ? named : undefined;
}

async function readText(
  bytes: Uint8Array,
  syntax: TextSyntax,
  profiles: readonly string[],
  entries: Entries,
): Promise<TextSyntax> {
  const source = textOf(bytes);
  if (hasMoreThan(MAX_LINES, LINE_END, source))
    throw new TransferError('transfer.lines', { format: syntax, max: MAX_LINES });
  if (hasMoreThan(MAX_ESCAPES, /\\/g, source)) throw new TransferError('transfer.parts', { max: MAX_ESCAPES });
  const text = normalized(source);
  if (text.trim() === '') throw new TransferError('transfer.empty');
  if (syntax === 'env') readEnv(text, entries);
  else if (syntax === 'properties') await readProperties(text, profiles, entries);
  else if (syntax === 'csv') await readCsv(text, source.match(LINE_END) ?? [], entries);
  else if (syntax === 'toml') readPlain(await parseToml(text), entries);
  else readIni(text, syntax === 'ini' ? agreedDialect(text) : syntax, entries);
  return syntax;
}

async function readDocuments(
  bytes: Uint8Array,
  syntax: 'json' | 'yaml' | undefined,
  chosen: Layout | undefined,
  profiles: readonly string[],
  entries: Entries,
): Promise<Layout> {
  // The limit of YAML counts characters, which have up to three bytes.
  if (
    syntax !== 'json' &&
    bytes.length > 3 * MAX_YAML_BYTES &&
    !beginsAsJson(`${decodeStart(bytes).replace(/^\s*```\w*/, '')}{`)
  )
    throw new TransferError('transfer.yamlSize', { max: MAX_YAML_BYTES });
  const text = normalized(textOf(bytes));
  if (syntax === undefined && chosen === undefined) checkUnnamed(text);
  const documents = await parse(text, syntax);
  const isSpring = profiles.length > 0 || (documents.length > 1 && documents.some((each) => hasCondition(each)));
  const parts = isSpring ? documents.map(() => new Entries(entries.budget)) : [];
  const starts: number[] = [];
  const [first] = documents.map((document, i) => {
    starts.push(entries.all.length);
    const layout = chosen ?? layoutOf(document);
    readDocument(document, layout, parts[i] ?? entries, chosen !== undefined);
    return layout;
  });
  if (first === undefined) throw new TransferError('transfer.empty');
  if (isSpring) mergeProfiles(parts, profiles, entries);
  else if (documents.length > 1 && !beginsAsJson(text) && documents.every(isSettings)) entries.keepLastDocument(starts);
  return first;
}

/** Whether a document of YAML overrides earlier ones. Objects of Kubernetes are separate things with the same names. */
function isSettings(document: Node): boolean {
  return document.kind === 'map' && (fieldOf(document, 'apiVersion') && fieldOf(document, 'kind')) === undefined;
}

/** @throws TransferError */
function textOf(bytes: Uint8Array): string {
  try {
    // A tool that takes the byte-order mark for text writes another one before it.
    return decodeFile(bytes).replace(/^\ufeff+/, '');
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    throw new TransferError(error.problem === 'nul' ? 'transfer.nul' : 'transfer.encoding', { line: error.line });
  }
}

/** The first characters of a file, whether it is valid or not. */
function decodeStart(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes.subarray(0, START_BYTES));
}

function normalized(text: string): string {
  return withoutFence(text.includes('\r') ? text.replace(/\r\n?/g, '\n') : text);
}

/** A text that was copied from Markdown can still be between its fences. No format begins like that. */
function withoutFence(text: string): string {
  const [opening] = /^\s*```\w* *(?=\n)/.exec(text) ?? [];
  if (opening === undefined) return text;
  const end = text.trimEnd().length - '```'.length;
  // The lines keep their numbers.
  return text.startsWith('\n```', end - 1) ? opening.replace(/.+/g, '') + text.slice(opening.length, end) : text;
}

async function parse(text: string, syntax: 'json' | 'yaml' | undefined): Promise<readonly Node[]> {
  if (syntax === 'json' || beginsAsJson(text)) {
    try {
      return parseJson(text);
    } catch (error) {
      // Only if it is said to be YAML, which accepts many mistakes in JSON, with another meaning.
      if (syntax !== 'yaml') throw error;
    }
  }
  if (text.length > MAX_YAML_BYTES) throw new TransferError('transfer.yamlSize', { max: MAX_YAML_BYTES });
  return parseYaml(text);
}

function layoutOf(document: Node): Layout {
  if (document.kind === 'list') return formatOfPairs(document.items);
  if (fieldOf(document, EXPORT_MARK) !== undefined) return 'kontiki';
  if (isResponse(document)) return 'etcd';
  if (isV2Response(document)) return 'etcd-v2';
  if (document.kind === 'map') checkUnambiguous(document);
  return 'plain';
}

function readDocument(document: Node, format: Layout, entries: Entries, isChosen: boolean): void {
  if (format === 'kontiki') readExport(document, entries);
  else if (format === 'etcd') readResponse(document, entries, isChosen);
  else if (format === 'etcd-v2') readV2Response(document, entries, isChosen);
  else if (document.kind === 'list' && format !== 'escaped') readPairs(document.items, entries, format);
  else if (document.kind === 'map' && format === 'plain') readPlain(document, entries);
  else if (document.kind === 'map' && format === 'escaped') readEscaped(document, entries);
  else {
    const expected = format === 'consul' ? '[{"key": "…", "value": "…"}]' : '{"name": "value"} / name: value';
    throw new TransferError('transfer.shape', { line: document.line, expected });
  }
}
