/*
 * Versions that compaction has dropped, until their segment is rewritten without them:
 *
 *   epoch, 8 bytes | the first ordinal, and the difference to each next one, as varints
 *
 * Every commit with drops has a new epoch. A rewritten segment has the epoch before which all drops are carried out in it.
 *
 * A commit with drops also has the index epoch, 8 bytes: cached indexes of earlier epochs are not valid. Earlier releases write none. Then it
 * is the epoch of the drops, since such a release drops versions that an index needs.
 */
import { writeVarint } from '@kontiki/std';
import { type Checksum, createFrame, DROPS, type Frame, INDEX_EPOCH } from './frame.js';
import { putUint64, UINT64_BYTES, uint64At, VARINT_MAX_BYTES, VarintCursor } from './numbers.js';

export interface DroppedVersions {
  readonly epoch: number;
  readonly ordinals: readonly number[];
}

export function encodeDrops({ epoch, ordinals }: DroppedVersions, checksum: Checksum): Uint8Array {
  const body = new Uint8Array(UINT64_BYTES + ordinals.length * VARINT_MAX_BYTES);
  putUint64(body, 0, epoch);
  let at = UINT64_BYTES;
  let before = 0;
  for (const ordinal of Float64Array.from(ordinals).sort()) {
    at = writeVarint(body, at, ordinal - before);
    before = ordinal;
  }
  return createFrame(DROPS, body.subarray(0, at), checksum);
}

export function encodeIndexEpoch(epoch: number, checksum: Checksum): Uint8Array {
  const body = new Uint8Array(UINT64_BYTES);
  putUint64(body, 0, epoch);
  return createFrame(INDEX_EPOCH, body, checksum);
}

export function decodeIndexEpoch(bytes: Uint8Array, { start }: Frame): number {
  return uint64At(bytes, start);
}

export function decodeDrops(bytes: Uint8Array, { start, end }: Frame): DroppedVersions {
  const reader = new VarintCursor(bytes, start + UINT64_BYTES);
  const ordinals: number[] = [];
  let ordinal = 0;
  while (reader.at < end) {
    ordinal += reader.next();
    ordinals.push(ordinal);
  }
  return { epoch: uint64At(bytes, start), ordinals };
}
