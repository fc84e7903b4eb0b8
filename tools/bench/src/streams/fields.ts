/** Reads the Protocol Buffers fields that are needed to check a message, without creating objects. */
import { VarintReader } from '@kontiki/std';

const varint = new VarintReader();

/** Reads the varint at `at`; negative if it is invalid or above 53 bits. */
export function numberAt(bytes: Uint8Array, at: number): number {
  return varint.read(bytes, at, bytes.length);
}

/** Returns the end of the varint at `at`; the end of the bytes if it is invalid. */
export function afterNumber(bytes: Uint8Array, at: number): number {
  const end = varint.read64(bytes, at, bytes.length);
  return end < 0 ? bytes.length : end;
}
