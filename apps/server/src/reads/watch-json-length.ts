import type { EventItem } from '@kontiki/mvcc';
import { decodeKeyValue } from '@kontiki/mvcc/internal';
import { toJson } from '@kontiki/proto/json';
import { concat } from '@kontiki/std';

/**
 * Computes the length that a watch response has in JSON, without converting its events. An HTTP chunk begins with its
 * length, so with this the gateway can send a response as one chunk that is never in memory.
 */
export class WatchJsonLength {
  /** Every event adds a comma: the first one's precedes this field. */
  #jsonBytes: number = '"events":[]'.length;

  get bytes(): number {
    return this.#jsonBytes;
  }

  /** Adds the encoded fields before the events. They must include a header. */
  head(fields: readonly Uint8Array[]): void {
    this.#jsonBytes += JSON.stringify(toJson('etcdserverpb.WatchResponse', concat(fields))).length;
  }

  event(event: EventItem): void {
    this.#jsonBytes += ',{"kv":}'.length + entryLength(event.encodedKv);
    if (event.type === 'delete') this.#jsonBytes += '"type":"DELETE",'.length;
    if (event.prevKvBytes !== undefined) this.#jsonBytes += ',"prev_kv":'.length + entryLength(event.encodedPrevKv!);
  }
}

function entryLength(encoded: Uint8Array): number {
  const { key, createRevision, modRevision, version, value, lease } = decodeKeyValue(encoded);
  return (
    '{'.length +
    fieldLength('key', base64Length(key)) +
    fieldLength('create_revision', decimalLength(createRevision)) +
    fieldLength('mod_revision', decimalLength(modRevision)) +
    fieldLength('version', decimalLength(version)) +
    fieldLength('value', base64Length(value)) +
    fieldLength('lease', decimalLength(lease))
  );
}

/** Includes the comma or brace after the field. A field without a value is omitted. */
function fieldLength(name: string, valueLength: number): number {
  return valueLength === 0 ? 0 : '"":"",'.length + name.length + valueLength;
}

function base64Length({ length }: Uint8Array): number {
  return 4 * Math.ceil(length / 3);
}

function decimalLength(value: number | bigint): number {
  return value === 0 || value === 0n ? 0 : String(value).length;
}
