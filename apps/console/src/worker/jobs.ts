/* All work whose time grows with the size of a value or a file. It runs in a worker, so the page goes on drawing. */
import {
  containsSecret,
  type Entry,
  type ExportOptions,
  exportKeys,
  type ImportFile,
  type Key,
  type ReadOptions,
  Rights,
  readImportFile,
  type Selected,
  selectedStore,
  toBytes,
} from '@kontiki/transfer';
import { Gateway } from '../api/gateway.js';
import { transferStore } from '../api/transfer-store.js';
import { diffPages } from '../values/differences.js';
import { bytesOfFile } from '../values/file-bytes.js';
import { detectFormat, indentJson, type ShownFormat, type ShownValue, showValue } from '../values/formats.js';
import { merge } from '../values/merge.js';

type Bytes = Uint8Array<ArrayBuffer>;

/** The page receives a message in one task, so long lists are sent in parts. */
const MAX_PART_ENTRIES = 10_000;
const MAX_PART_BYTES = 4 * 2 ** 20;
/** Of the message of a parser, which may quote a line of any length. */
const MAX_PROBLEM_CHARACTERS = 1000;

export interface ExportRequest {
  readonly options: ExportOptions;
  /** Default: all keys with the prefix. */
  readonly selection: readonly Selected[] | undefined;
  readonly token: string | undefined;
  /** Whether the keys of the member are read, without a leader. */
  readonly isOutdated: boolean;
}

export interface Exported {
  readonly count: number;
  readonly revision: number;
}

/** A job takes one input. With `emit` it sends parts ahead of its result. */
export const JOBS = {
  show,
  indent: (text: string): string => indentJson(text),
  merge: ([base, mine, theirs]: readonly [string, string, string]): ReturnType<typeof merge> =>
    merge(base, mine, theirs),
  compare,
  compareChanges,
  yamlProblem,
  readFile,
  writeFile,
} as const;

async function show({ value, format }: { readonly value: Bytes; readonly format: ShownFormat }): Promise<ShownValue> {
  if (format !== 'kubernetes') return { text: showValue(value, format), format };
  try {
    return { text: (await import('../kubernetes/object.js')).describeObject(value), format };
  } catch {
    // Any value may begin like an object.
    return { text: showValue(value, 'hex'), format: 'hex' };
  }
}

/** The differences of several keys in one job. A changed line may be far from the name that marks it as a secret. */
function compareChanges(
  changes: readonly (readonly [key: Key, before: string, after: string])[],
): Promise<readonly { readonly key: Key; readonly pages: readonly string[]; readonly isSecret: boolean }[]> {
  return Promise.all(
    changes.map(async ([key, before, after]) => ({
      key,
      pages: await compare([key, toBytes(before), toBytes(after), false]),
      isSecret: [before, after].some(containsSecret),
    })),
  );
}

/** @returns the pages of `diffPages` */
async function compare([key, older, newer, isJsonAsStored]: readonly [Key, Bytes, Bytes, boolean]): Promise<
  readonly string[]
> {
  const values = [older, newer] as const;
  const formatOf = (value: Bytes): ShownFormat => {
    const format = detectFormat(key, value);
    return format === 'json' && isJsonAsStored ? 'text' : format;
  };
  const [before, after] = await Promise.all(values.map((value) => show({ value, format: formatOf(value) })));
  if (before!.text !== after!.text) return diffPages(before!.text, after!.text);
  // Indented JSON and objects of Kubernetes do not show all bytes, so the values may differ nevertheless.
  return diffPages(showValue(values[0], 'text'), showValue(values[1], 'text'));
}

/** @returns the message of the parser; `undefined` if the text is valid */
async function yamlProblem(text: string): Promise<string | undefined> {
  const { isScalar, LineCounter, parseAllDocuments, visit } = await import('yaml');
  const lineCounter = new LineCounter();
  let problem: string | undefined;
  try {
    // The parser would compare each name of a map with each other one.
    for (const document of parseAllDocuments(text, { uniqueKeys: false, lineCounter })) {
      problem ??= document.errors[0]?.message.slice(0, MAX_PROBLEM_CHARACTERS);
      visit(document, {
        Map(_, { items }) {
          const names = new Set<unknown>();
          for (const key of items.map((item) => item.key).filter(isScalar)) {
            if (names.has(key.value))
              problem ??= `Map keys must be unique at line ${lineCounter.linePos(key.range![0]).line}`;
            names.add(key.value);
          }
        },
      });
    }
    return problem;
  } catch (error) {
    // Nesting that is too deep for the parser.
    return problem ?? (error as Error).message;
  }
}

/** Emits the entries. */
async function readFile(
  { file, options }: { readonly file: Blob; readonly options: ReadOptions },
  emit: (entries: readonly Entry[]) => void,
): Promise<Omit<ImportFile, 'entries'>> {
  const { entries, ...rest } = await readImportFile(await bytesOfFile(file), options);
  let part: Entry[] = [];
  let bytes = 0;
  for (const entry of entries) {
    bytes += entry.key.length + entry.value.length;
    if (part.push(entry) < MAX_PART_ENTRIES && bytes < MAX_PART_BYTES) continue;
    emit(part);
    [part, bytes] = [[], 0];
  }
  emit(part);
  return rest;
}

/** Emits the progress. */
async function writeFile(
  { options, selection, token, isOutdated }: ExportRequest,
  emit: (progress: Exported) => void,
): Promise<Exported & { readonly file: Blob }> {
  const gateway = new Gateway();
  gateway.token = token;
  const store = transferStore(gateway, Rights.ALL, isOutdated);
  const source = selection === undefined ? store : await selectedStore(store, selection);
  // A browser moves blobs to the disk when they take too much memory.
  const parts: Blob[] = [];
  let progress: Exported = { count: 0, revision: 0 };
  for await (const { text, count, revision } of exportKeys(source, options)) {
    parts.push(new Blob([text]));
    progress = { count, revision };
    emit(progress);
  }
  return { ...progress, file: new Blob(parts) };
}
