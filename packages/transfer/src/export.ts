import { endOfPrefix, fromUtf8, type Key } from './bytes.js';
import type { Store, StoredKey } from './store.js';

/** The first name in an export. Its value is the version of the format. */
export const EXPORT_MARK = 'kontiki-export';
export const EXPORT_VERSION = 1;

/** Pages grow and shrink towards this size: values can have a few bytes or a megabyte. */
const PAGE_BYTES = 2 * 2 ** 20;
const FIRST_PAGE_KEYS = 16;
const MAX_PAGE_KEYS = 2048;

export interface ExportOptions {
  /** Default: all keys. */
  readonly prefix?: Key;
  /** Default: the one at which the first keys are read. */
  readonly revision?: number | undefined;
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
 * Yields a JSON file with the keys of one revision, a line for each. The next keys are read when the caller asks for them.
 * A file whose export has failed is not valid JSON, so it cannot be taken for a complete one.
 */
export async function* exportKeys(
  store: Pick<Store, 'range'>,
  { prefix = '', revision = 0 }: ExportOptions = {},
): AsyncGenerator<ExportChunk, void, undefined> {
  const end = endOfPrefix(prefix);
  let limit = FIRST_PAGE_KEYS;
  let page = await store.range(prefix || '\0', end, { revision, limit });
  const stated = revision || page.revision;
  let text = `{\n  "${EXPORT_MARK}": ${EXPORT_VERSION},\n  "revision": ${stated},\n  ${field('prefix', prefix)},\n  "keys": [`;
  let count = 0;
  for (;;) {
    for (const kv of page.kvs) text += `${count++ === 0 ? '' : ','}\n    ${lineOf(kv)}`;
    if (!page.hasMore) return yield { text: `${text}\n  ]\n}\n`, revision: stated, count };
    yield { text, revision: stated, count };
    limit = Math.min(Math.ceil((limit * PAGE_BYTES) / text.length), 2 * limit, MAX_PAGE_KEYS);
    text = '';
    page = await store.range(`${page.kvs.at(-1)!.key}\0`, end, { revision: stated, limit });
  }
}

function lineOf({ key, value, lease }: StoredKey): string {
  return `{${field('key', key)}, ${field('value', value)}${lease === '' ? '' : `, "lease": "${lease}"`}}`;
}

/** Control characters that JSON leaves as they are, and that terminals and editors act on. */
const UNSAFE = /[\x7f-\x9f\u2028\u2029\ufeff]/g;

/** `"name": "text"`, or `"nameBase64": "…"` for bytes that are not UTF-8. */
function field(name: string, bytes: string): string {
  const text = fromUtf8(bytes);
  if (text === undefined) return `"${name}Base64": "${btoa(bytes)}"`;
  const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `"${name}": ${JSON.stringify(text).replace(UNSAFE, escaped)}`;
}
