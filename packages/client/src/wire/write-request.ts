import type { BinaryWriter } from '@kontiki/proto';
import { DeleteRangeRequestTag, PutRequestTag } from '@kontiki/proto/tags';
import type { Key, KeyPrefix, WireRange } from '../values/key.js';

/** The fields of a PutRequest except the key. */
export interface PutFields {
  /** `undefined`: keep the current value. */
  readonly value: Uint8Array | string | undefined;
  /** `keep`: keep the current lease. 0: none. */
  readonly lease: bigint | 'keep';
  readonly prevKv: boolean;
}

export function writePut(writer: BinaryWriter, scope: KeyPrefix, key: Key, { value, lease, prevKv }: PutFields): void {
  scope.write(writer, PutRequestTag.key, key);
  if (typeof value === 'string') writer.tag(PutRequestTag.value).string(value);
  else if (value !== undefined) writer.tag(PutRequestTag.value).bytes(value);
  if (typeof lease === 'bigint' && lease !== 0n) writer.tag(PutRequestTag.lease).int64(lease);
  if (prevKv) writer.tag(PutRequestTag.prevKv).bool(true);
  if (value === undefined) writer.tag(PutRequestTag.ignoreValue).bool(true);
  if (lease === 'keep') writer.tag(PutRequestTag.ignoreLease).bool(true);
}

export function writeDelete(writer: BinaryWriter, { key, end }: WireRange, prevKv: boolean): void {
  writer.tag(DeleteRangeRequestTag.key).bytes(key);
  if (end !== undefined) writer.tag(DeleteRangeRequestTag.rangeEnd).bytes(end);
  if (prevKv) writer.tag(DeleteRangeRequestTag.prevKv).bool(true);
}
