/*
 * The first frame of every file:
 *
 *   version of the format, 4 bytes | ordinal of the next version when the file was created, 8
 */
import { corruptFile } from '../../errors.js';
import { type Checksum, createFrame, FRAME_HEADER_BYTES, type Frame, HEADER } from './frame.js';
import { putUint32, putUint64, UINT64_BYTES, uint32At, uint64At } from './numbers.js';

const FORMAT_VERSION = 1;

const BODY_BYTES = 4 + UINT64_BYTES;
export const FILE_HEADER_BYTES: number = FRAME_HEADER_BYTES + BODY_BYTES;

export function encodeFileHeader(next: number, checksum: Checksum): Uint8Array {
  const body = new Uint8Array(BODY_BYTES);
  putUint32(body, 0, FORMAT_VERSION);
  putUint64(body, 4, next);
  return createFrame(HEADER, body, checksum);
}

/** @returns the ordinal. Throws `CORRUPT` for another format. */
export function readFileHeader(bytes: Uint8Array, frame: Frame, path: string): number {
  if (frame.kind === HEADER && uint32At(bytes, frame.start) === FORMAT_VERSION) return uint64At(bytes, frame.start + 4);
  throw corruptFile(path, 'is in a format that this version does not read');
}
