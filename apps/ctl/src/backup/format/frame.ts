/*
 * A file of changes is a sequence of frames. Numbers are big-endian:
 *
 *   length of the body, 4 bytes | CRC-32C of the length and the body, 4 bytes | body: kind, 1 byte, then the rest
 */
import { crc32c } from '@kontiki/std';
import { damaged } from '../errors.js';
import type { Extent } from '../storage/scratch.js';

const LENGTH_BYTES = 4;
const HEAD_BYTES = 8;
const CHUNK_BYTES = 1 << 20;

export interface Frame {
  readonly kind: number;
  /** Without the kind. Its memory is not reused. */
  readonly body: Uint8Array;
}

/** Length of a frame with a body of this length, without the kind. */
export function frameBytes(bodyBytes: number): number {
  return HEAD_BYTES + 1 + bodyBytes;
}

export function encodeFrame(kind: number, body: Uint8Array): Uint8Array {
  const frame = new Uint8Array(frameBytes(body.length));
  const view = new DataView(frame.buffer);
  view.setUint32(0, 1 + body.length);
  frame[HEAD_BYTES] = kind;
  frame.set(body, HEAD_BYTES + 1);
  view.setUint32(LENGTH_BYTES, checksum(frame, 0, frame.length));
  return frame;
}

/** @returns undefined unless a whole and sound frame begins at this offset */
export function decodeFrame(bytes: Uint8Array, at = 0): Frame | undefined {
  if (at + frameBytes(0) > bytes.length) return undefined;
  const end = at + HEAD_BYTES + uint32(bytes, at);
  if (end === at + HEAD_BYTES || end > bytes.length) return undefined;
  if (checksum(bytes, at, end) !== uint32(bytes, at + LENGTH_BYTES)) return undefined;
  return { kind: bytes[at + HEAD_BYTES]!, body: bytes.subarray(at + HEAD_BYTES + 1, end) };
}

/**
 * Reads the frames of a file in order.
 * @param mayBeTorn  its writer may have ended inside the last frame
 * @throws BackupError `CORRUPT` at the first incomplete or damaged frame
 */
export async function* readFrames(
  name: string,
  { file, start, end }: Extent,
  mayBeTorn = false,
): AsyncGenerator<Frame, void, undefined> {
  /** What was read and not returned yet. */
  let chunk = new Uint8Array(0);
  for (let at = start; at < end;) {
    const load = async (bytes: number): Promise<void> => {
      if (chunk.length >= Math.min(bytes, end - at)) return;
      chunk = new Uint8Array(Math.min(end - at, Math.max(bytes, CHUNK_BYTES)));
      await file.read(chunk, at);
    };
    await load(HEAD_BYTES);
    const bytes = HEAD_BYTES + uint32(chunk, 0);
    await load(bytes);
    const frame = decodeFrame(chunk);
    if (frame === undefined) {
      if (mayBeTorn) await load(end - at);
      if (mayBeTorn && isTorn(chunk)) return;
      throw damaged(name, `the frame at byte ${at - start} is cut short or has a wrong checksum`);
    }
    yield frame;
    chunk = chunk.subarray(bytes);
    at += bytes;
  }
}

/** Whether the rest of a file is an unfinished write, and not a frame whose length or contents are damaged. */
function isTorn(rest: Uint8Array): boolean {
  if (rest.length <= HEAD_BYTES || rest.every((byte) => byte === 0)) return true;
  if (HEAD_BYTES + uint32(rest, 0) <= rest.length) return false;
  for (let at = 1; at < rest.length; at++) if (decodeFrame(rest, at) !== undefined) return false;
  const resized = new Uint8Array(rest);
  new DataView(resized.buffer).setUint32(0, rest.length - HEAD_BYTES);
  return decodeFrame(resized) === undefined;
}

function uint32(bytes: Uint8Array, at: number): number {
  return ((bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!) >>> 0;
}

function checksum(bytes: Uint8Array, start: number, end: number): number {
  return crc32c(bytes, crc32c(bytes, 0, start, start + LENGTH_BYTES), start + HEAD_BYTES, end);
}
