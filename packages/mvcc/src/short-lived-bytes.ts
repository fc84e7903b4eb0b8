import type { Allocate } from './codec.js';

const BLOCK_BYTES = 8 * 1024;

let block = new ArrayBuffer(0);
let blockAt = 0;

/** For bytes that are soon garbage. A buffer for each event or key would take half of the time of sending it. */
export const allocateInBlock: Allocate = (length) => {
  if (length > BLOCK_BYTES / 4) return new Uint8Array(length);
  if (blockAt + length > block.byteLength) [block, blockAt] = [new ArrayBuffer(BLOCK_BYTES), 0];
  blockAt += length;
  return new Uint8Array(block, blockAt - length, length);
};
