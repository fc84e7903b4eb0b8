import { decodeText, encodeText, fromBytes, type Key, parseKey, showKey, toBytes } from '../../api/bytes.js';
import { MAX_WRITES, type Write } from '../../api/key-store.js';
import type { KeyValue } from '../../api/range-response.js';

/** Of keys and values in one transaction. Servers accept requests of 1.5 MiB, unless `--max-request-bytes` says otherwise. */
const MAX_WRITE_BYTES = 1_000_000;

export interface Entry {
  readonly key: Key;
  readonly value: Uint8Array<ArrayBuffer>;
}

/** A line of the file for one key: `"name": "text"`, or `{"base64": "…"}` for a value that is not UTF-8. */
export function exportLine({ key, value }: Entry): string {
  const text = decodeText(value);
  return `${JSON.stringify(showKey(key))}: ${JSON.stringify(text ?? { base64: btoa(fromBytes(value)) })}`;
}

/** The file: a JSON object from keys to values. */
export function exportFile(lines: readonly string[]): string {
  return lines.length === 0 ? '{}\n' : `{\n  ${lines.join(',\n  ')}\n}\n`;
}

/** Reads a file of {@link exportFile}. @throws Error that names the key that cannot be read */
export function parseImport(text: string): readonly Entry[] {
  const file: unknown = JSON.parse(text);
  if (typeof file !== 'object' || file === null || Array.isArray(file)) throw new Error('expected {"key": "value", …}');
  return Object.entries(file).map(([name, value]: [string, unknown]) => {
    if (name === '') throw new Error('a key must not be empty');
    if (typeof value === 'string') return { key: parseKey(name), value: encodeText(value) };
    const base64 = (value as { readonly base64?: unknown } | null)?.base64;
    try {
      if (typeof base64 === 'string') return { key: parseKey(name), value: toBytes(atob(base64)) };
    } catch {
      // Reported below.
    }
    throw new Error(`${name}: expected a text or {"base64": "…"}`);
  });
}

export interface ImportPlan {
  readonly created: readonly Entry[];
  readonly changed: readonly Entry[];
  readonly unchanged: number;
  /** They fail if one of the keys changes before. */
  readonly writes: readonly Write[];
}

/** What an import would do. @param current  the existing ones of the keys */
export function planImport(entries: readonly Entry[], current: ReadonlyMap<Key, KeyValue>): ImportPlan {
  const created = entries.filter(({ key }) => !current.has(key));
  const changed = entries.filter(({ key, value }) => {
    const kv = current.get(key);
    return kv !== undefined && !isEqual(kv.value, value);
  });
  return {
    created,
    changed,
    unchanged: entries.length - created.length - changed.length,
    writes: [...created, ...changed].map(({ key, value }) => ({
      type: 'put',
      key,
      value,
      expected: current.get(key)?.modRevision ?? 0,
    })),
  };
}

/** The writes in groups, each of which servers accept as one transaction. */
export function batchesOf(writes: readonly Write[]): readonly (readonly Write[])[] {
  const batches: Write[][] = [];
  let bytes = Number.POSITIVE_INFINITY;
  for (const write of writes) {
    // The condition names the key, too.
    const size = 2 * write.key.length + (write.type === 'put' ? write.value.length : 0);
    bytes += size;
    if (bytes > MAX_WRITE_BYTES || batches.at(-1)!.length === MAX_WRITES) {
      batches.push([]);
      bytes = size;
    }
    batches.at(-1)!.push(write);
  }
  return batches;
}

function isEqual(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}
