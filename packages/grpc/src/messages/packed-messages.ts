import { PREFIX_BYTES, writePrefix } from './message.js';

/*
 * Short messages that wait are copied into common blocks, each after its prefix. An array of its own would take a few
 * hundred bytes more for each, which no limit counts, and a view could keep a large buffer in memory.
 */

const MAX_BLOCK_BYTES = 16 * 1024;
/** A list has one view of each of these blocks, from its beginning to the end of its last message. */
const blocks = new WeakSet<ArrayBufferLike>();

/** Whether {@link packMessage} or {@link packFramed} has created this element of a list. */
export function isPacked(part: Uint8Array): boolean {
  // A message that was read from a block can be queued elsewhere. It begins after its prefix.
  return part.byteOffset === 0 && blocks.has(part.buffer);
}

/** Appends a copy of the concatenated parts, which have `length` bytes, after a prefix. */
export function packMessage(list: Uint8Array[], parts: readonly Uint8Array[], length: number): void {
  const packed = extend(list, PREFIX_BYTES + length);
  let at = writePrefix(packed, packed.length - PREFIX_BYTES - length, length);
  for (const part of parts) {
    packed.set(part, at);
    at += part.length;
  }
}

/** Appends a copy of messages that have their prefixes already. */
export function packFramed(list: Uint8Array[], messages: Uint8Array): void {
  const packed = extend(list, messages.length);
  packed.set(messages, packed.length - messages.length);
}

/** @returns the last element of the list, which ends with `bytes` new bytes */
function extend(list: Uint8Array[], bytes: number): Uint8Array {
  const last = list.at(-1);
  let blockBytes = bytes;
  if (last !== undefined && isPacked(last)) {
    const { buffer, length } = last;
    if (length + bytes <= buffer.byteLength) return (list[list.length - 1] = new Uint8Array(buffer, 0, length + bytes));
    // Blocks grow with the list, so that a short one wastes little.
    blockBytes = Math.max(bytes, Math.min(4 * buffer.byteLength, MAX_BLOCK_BYTES));
  }
  const { buffer } = Buffer.allocUnsafeSlow(blockBytes);
  blocks.add(buffer);
  const packed = new Uint8Array(buffer, 0, bytes);
  list.push(packed);
  return packed;
}
