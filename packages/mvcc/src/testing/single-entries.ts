import { VarintReader } from '@kontiki/std';
import type { EncodedRangeResult, PackedRangeResult } from '../types.js';

/** Unpacks the entries of a result. */
export function singleEntries(result: PackedRangeResult): EncodedRangeResult {
  const kvs = result.kvs.flatMap((one) => (one instanceof Uint8Array ? [one] : [...entriesOf(one.fields)]));
  return { ...result, kvs };
}

function* entriesOf(fields: Uint8Array): Generator<Uint8Array> {
  const varint = new VarintReader();
  for (let at = 0; at < fields.length;) {
    if (fields[at++] !== 0x12) throw new Error(`not field 2 of a message, at byte ${at - 1}`);
    const length = varint.read(fields, at, fields.length);
    if (length < 0) throw new Error(`no length at byte ${at}`);
    at = varint.end;
    yield fields.subarray(at, at + length);
    at += length;
  }
}
