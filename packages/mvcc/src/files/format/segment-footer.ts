/*
 * The last frame of a complete file: its extents, and as the last 8 bytes the position of the frame itself.
 *
 *   first ordinal, 8 bytes | its main revision, 8 | last ordinal, 8 | position, 8 | bytes, 8 | count, 8       for each extent
 *   epoch, 8 | position of this frame, 8
 */
import { Extent } from './extent.js';
import { type Checksum, createFrame, FOOTER, FRAME_HEADER_BYTES, frameAt } from './frame.js';
import { putUint64, UINT64_BYTES, uint64At } from './numbers.js';

const ENTRY_BYTES = 6 * UINT64_BYTES;

export const FOOTER_POINTER_BYTES: number = UINT64_BYTES;

/**
 * @param epoch  versions that were dropped in earlier epochs are not in the file
 * @param position  of the footer in the file
 */
export function encodeFooter(
  extents: readonly Extent[],
  epoch: number,
  position: number,
  checksum: Checksum,
): Uint8Array {
  const body = new Uint8Array(extents.length * ENTRY_BYTES + UINT64_BYTES + FOOTER_POINTER_BYTES);
  let at = 0;
  for (const extent of extents) {
    putUint64(body, at, extent.ordinal);
    putUint64(body, at + UINT64_BYTES, extent.main);
    putUint64(body, at + 2 * UINT64_BYTES, extent.last);
    putUint64(body, at + 3 * UINT64_BYTES, extent.position);
    putUint64(body, at + 4 * UINT64_BYTES, extent.bytes);
    putUint64(body, at + 5 * UINT64_BYTES, extent.count);
    at += ENTRY_BYTES;
  }
  putUint64(body, at, epoch);
  putUint64(body, at + UINT64_BYTES, position);
  return createFrame(FOOTER, body, checksum);
}

/** @returns undefined if `bytes` are not exactly a valid footer */
export function decodeFooter(
  bytes: Uint8Array,
  checksum: Checksum,
): { readonly extents: Extent[]; readonly epoch: number } | undefined {
  const frame = frameAt(bytes, 0, checksum);
  if (frame?.kind !== FOOTER || frame.end !== bytes.length) return undefined;
  const extents: Extent[] = [];
  const end = frame.end - UINT64_BYTES - FOOTER_POINTER_BYTES;
  for (let at = FRAME_HEADER_BYTES; at < end; at += ENTRY_BYTES) {
    const extent = new Extent(uint64At(bytes, at), uint64At(bytes, at + UINT64_BYTES));
    extent.last = uint64At(bytes, at + 2 * UINT64_BYTES);
    extent.position = uint64At(bytes, at + 3 * UINT64_BYTES);
    extent.bytes = uint64At(bytes, at + 4 * UINT64_BYTES);
    extent.count = uint64At(bytes, at + 5 * UINT64_BYTES);
    extents.push(extent);
  }
  return { extents, epoch: uint64At(bytes, end) };
}
