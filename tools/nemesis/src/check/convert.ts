import type { kv } from '@kontiki/proto';
import { fromLatin1, toLatin1 } from '@kontiki/std';
import type { Change, Entry } from './store.js';

/** Keys and values of a run are ASCII, so latin1 does not lose anything. */
export function bytes(text: string): Uint8Array {
  return fromLatin1(text);
}

export function entryOf(stored: kv.KeyValue): readonly [string, Entry] {
  const { createRevision, modRevision, version, lease } = stored;
  return [toLatin1(stored.key), { value: toLatin1(stored.value), createRevision, modRevision, version, lease }];
}

export function changeOf(event: kv.Event): Change {
  if (event.kv === undefined) throw new Error('an event without a key');
  const [key, entry] = entryOf(event.kv);
  return event.type === 1 ? { type: 'delete', key, modRevision: entry.modRevision } : { type: 'put', key, entry };
}

/** The range of one key, or of a prefix whose last character is below 0xff. */
export function rangeOf(prefix: string, single: boolean): { readonly key: Uint8Array; readonly rangeEnd: Uint8Array } {
  if (prefix === '') return { key: bytes('\0'), rangeEnd: bytes('\0') };
  const end = prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);
  return { key: bytes(prefix), rangeEnd: bytes(single ? '' : end) };
}
