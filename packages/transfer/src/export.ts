import { endOfPrefix, fromUtf8, type Key } from './bytes.js';
import { nameOf } from './entries.js';
import { formatKeys, type Pair, quoted } from './format-keys.js';
import { EXPORT_MARK, EXPORT_VERSION, type ExportFormat } from './formats.js';
import { MAX_FILE_BYTES, MAX_KEYS, MAX_TEXT_BYTES } from './limits.js';
import { TransferError } from './messages.js';
import type { Store, StoredKey, StoredPage } from './store.js';

/** Pages grow and shrink towards this size: values can have a few bytes or a megabyte. */
const PAGE_BYTES = 2 * 2 ** 20;
const FIRST_PAGE_KEYS = 16;
const MAX_PAGE_KEYS = 2048;

export interface ExportOptions {
  /** Default: all keys. */
  readonly prefix?: Key;
  /** Default: the one at which the first keys are read. */
  readonly revision?: number | undefined;
  /** Default: `kontiki`, which holds every key. */
  readonly format?: ExportFormat | undefined;
  /** Whether the keys are written without the prefix. */
  readonly relative?: boolean | undefined;
}

/** A part of the file. */
export interface ExportChunk {
  readonly text: string;
  /** That of all keys in the file. */
  readonly revision: number;
  /** Of the keys so far. */
  readonly count: number;
}

/**
 * Yields a file with the keys of one revision. The next keys are read when the caller asks for them.
 *
 * The format `kontiki` has a line for each key. If its export fails, it is not valid JSON, so it cannot be taken for a
 * complete one. Of the other formats only the last chunk has text.
 *
 * @throws TransferError if the format cannot hold the keys
 */
export async function* exportKeys(
  store: Pick<Store, 'range'>,
  { prefix = '', revision = 0, format = 'kontiki', relative = false }: ExportOptions = {},
): AsyncGenerator<ExportChunk, void, undefined> {
  const all = pagesOf(store, prefix, revision);
  const pages = relative && prefix.endsWith('/') ? withoutFolderKey(all, prefix) : all;
  if (format === 'kontiki') return yield* listed(pages, prefix, relative);
  const pairs: Pair[] = [];
  let bytes = 0;
  for await (const page of pages) {
    for (const kv of page.kvs) {
      pairs.push(kv);
      bytes += kv.value.length;
    }
    if (pairs.length > MAX_KEYS || bytes > (format === 'json' ? MAX_FILE_BYTES : MAX_TEXT_BYTES))
      throw new TransferError('transfer.export.size', { format });
    const text = page.hasMore ? '' : await formatKeys(pairs, { format, prefix, relative });
    yield { text, revision: page.revision, count: pairs.length };
  }
}

/** Each page has the revision of its keys. */
async function* pagesOf(store: Pick<Store, 'range'>, prefix: Key, revision: number): AsyncGenerator<StoredPage> {
  const end = endOfPrefix(prefix);
  let limit = FIRST_PAGE_KEYS;
  let page = await store.range(prefix || '\0', end, { revision, limit });
  const stated = revision || page.revision;
  for (;;) {
    yield { ...page, revision: stated };
    if (!page.hasMore) return;
    const bytes = page.kvs.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
    limit = Math.min(Math.ceil((limit * PAGE_BYTES) / bytes), 2 * limit, MAX_PAGE_KEYS);
    page = await store.range(`${page.kvs.at(-1)!.key}\0`, end, { revision: stated, limit });
  }
}

/** Consul has an empty key for each folder. That of the exported folder has no relative name, and holds no data. */
async function* withoutFolderKey(pages: AsyncIterable<StoredPage>, folder: Key): AsyncGenerator<StoredPage> {
  for await (const page of pages) {
    const kvs = page.kvs.filter(({ key, value }) => key !== folder || value !== '');
    if (kvs.length > 0 || !page.hasMore) yield { ...page, kvs };
  }
}

async function* listed(
  pages: AsyncIterable<StoredPage>,
  prefix: Key,
  relative: boolean,
): AsyncGenerator<ExportChunk, void> {
  let count = 0;
  for await (const { kvs, hasMore, revision } of pages) {
    const stated = field('prefix', relative ? '' : prefix);
    let text =
      count > 0
        ? ''
        : `{\n  "${EXPORT_MARK}": ${EXPORT_VERSION},\n  "revision": ${revision},\n  ${stated},\n  "keys": [`;
    for (const kv of kvs) {
      const key = relative ? kv.key.slice(prefix.length) : kv.key;
      if (key === '') throw new TransferError('transfer.export.prefix', { key: nameOf(kv.key) });
      text += `${count++ === 0 ? '' : ','}\n    ${lineOf({ ...kv, key })}`;
    }
    yield { text: hasMore ? text : `${text}\n  ]\n}\n`, revision, count };
  }
}

function lineOf({ key, value, lease }: StoredKey): string {
  return `{${field('key', key)}, ${field('value', value)}${lease === '' ? '' : `, "lease": "${lease}"`}}`;
}

/** `"name": "text"`, or `"nameBase64": "…"` for bytes that are not UTF-8. */
function field(name: string, bytes: string): string {
  const text = fromUtf8(bytes);
  return text === undefined ? `"${name}Base64": "${btoa(bytes)}"` : `"${name}": ${quoted(text)}`;
}
