import { readUint32 } from '@kontiki/std';
import { FRAME_HEADER_BYTES, FrameType, writeFrameHeader } from '../frames/frame.js';
import type { Output } from '../frames/output.js';
import { PREFIX_BYTES } from './message.js';

/** The length of the message whose prefix is at `at`, with that prefix. */
export function prefixedLength(bytes: Uint8Array, at: number): number {
  return PREFIX_BYTES + readUint32(bytes, at + 1);
}

/**
 * Copies short messages from a batch to the output, each into its own DATA frame. It stops before a message that is
 * longer than `maxMessageBytes` or goes beyond `limit`, and when the output block is full.
 *
 * @param start  the offset of a message's prefix in `batch`
 * @returns the offset after the copied messages; `start` if there are none
 */
export function writeBatchFrames(
  output: Output,
  streamId: number,
  batch: Uint8Array,
  start: number,
  limit: number,
  maxMessageBytes: number,
): number {
  let end = start;
  let headerBytes = 0;
  while (end + PREFIX_BYTES <= limit) {
    const length = prefixedLength(batch, end);
    if (length > maxMessageBytes || end + length > limit) break;
    const neededBytes = headerBytes + FRAME_HEADER_BYTES + end + length - start;
    if (end === start) output.reserve(neededBytes);
    else if (output.at + neededBytes > output.block.length) break;
    headerBytes += FRAME_HEADER_BYTES;
    end += length;
  }
  if (end === start) return start;
  // The messages are copied together and then moved apart, because a copy of each would allocate a view of each.
  const { block } = output;
  let { at } = output;
  let from = at + headerBytes;
  block.set(end - start === batch.length ? batch : batch.subarray(start, end), from);
  while (at < from) {
    const length = prefixedLength(block, from);
    at = writeFrameHeader(block, at, length, FrameType.Data, 0, streamId);
    if (at < from) block.copyWithin(at, from, from + length);
    at += length;
    from += length;
  }
  output.at = at;
  return end;
}
