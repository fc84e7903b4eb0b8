import type { Key } from './bytes.js';
import { decodeFile } from './decode-file.js';
import { Entries, type Entry, type Note } from './entries.js';
import { EXPORT_MARK } from './export.js';
import type { FileFormat } from './formats.js';
import { MAX_FILE_BYTES, MAX_YAML_BYTES } from './limits.js';
import { formatOfPairs, isResponse, readExport, readPairs, readResponse } from './list-formats.js';
import { TransferError } from './messages.js';
import { fieldOf, type Node } from './node.js';
import { parseJson } from './parse-json.js';
import { parseYaml } from './parse-yaml.js';
import { checkUnambiguous, readEscaped, readPlain } from './plain-format.js';

export interface ReadOptions {
  /** Of the file. Its extension tells JSON from YAML where the text does not. */
  readonly name?: string;
  /** Default: it is recognized. A file that can be read in two ways is refused. */
  readonly format?: FileFormat | undefined;
  /** Is put before each key. */
  readonly prefix?: Key;
}

export interface ImportFile {
  /** Of its first document. */
  readonly format: FileFormat;
  /** In the order of their keys, each key once. */
  readonly entries: readonly Entry[];
  readonly notes: readonly Note[];
}

/** To be called before a file is loaded. @throws TransferError */
export function checkFileSize(bytes: number): void {
  if (bytes > MAX_FILE_BYTES) throw new TransferError('transfer.fileSize', { max: MAX_FILE_BYTES });
}

/** Reads all keys of a file. @throws TransferError */
export async function readImportFile(bytes: Uint8Array, options: ReadOptions = {}): Promise<ImportFile> {
  checkFileSize(bytes.length);
  const documents = await parse(withoutFence(decodeFile(bytes)), options.name ?? '');
  const entries = new Entries(options.prefix ?? '');
  const [format] = documents.map((document) => {
    const each = options.format ?? formatOf(document);
    readDocument(document, each, entries, options.format !== undefined);
    return each;
  });
  if (format === undefined) throw new TransferError('transfer.empty');
  return { format, entries: entries.sorted(), notes: entries.notes };
}

/** A text that was copied from Markdown can still be between its fences. No JSON or YAML begins like that. */
function withoutFence(text: string): string {
  const [opening] = /^\s*```\w* *(?=\n)/.exec(text) ?? [];
  if (opening === undefined) return text;
  const end = text.trimEnd().length - '```'.length;
  // The lines keep their numbers.
  return text.startsWith('\n```', end - 1) ? opening.replace(/.+/g, '') + text.slice(opening.length, end) : text;
}

async function parse(text: string, name: string): Promise<readonly Node[]> {
  if (/\.json[cl]?$/i.test(name) || /^\s*(?:[[{]|\/\*|\/\/\s)/.test(text)) {
    try {
      return parseJson(text);
    } catch (error) {
      // Only by its name: YAML accepts many mistakes in JSON, with another meaning.
      if (!/\.ya?ml$/i.test(name)) throw error;
    }
  }
  if (text.length > MAX_YAML_BYTES) throw new TransferError('transfer.yamlSize', { max: MAX_YAML_BYTES });
  return parseYaml(text);
}

function formatOf(document: Node): FileFormat {
  if (document.kind === 'list') return formatOfPairs(document.items);
  if (fieldOf(document, EXPORT_MARK) !== undefined) return 'kontiki';
  if (isResponse(document)) return 'etcd';
  if (document.kind === 'map') checkUnambiguous(document);
  return 'plain';
}

function readDocument(document: Node, format: FileFormat, entries: Entries, isChosen: boolean): void {
  if (format === 'kontiki') readExport(document, entries);
  else if (format === 'etcd') readResponse(document, entries, isChosen);
  else if (document.kind === 'list' && format !== 'escaped') readPairs(document.items, entries, format);
  else if (document.kind === 'map' && format === 'plain') readPlain(document, entries);
  else if (document.kind === 'map' && format === 'escaped') readEscaped(document, entries);
  else {
    const expected = format === 'consul' ? '[{"key": "…", "value": "…"}]' : '{"name": "value"} / name: value';
    throw new TransferError('transfer.shape', { line: document.line, expected });
  }
}
