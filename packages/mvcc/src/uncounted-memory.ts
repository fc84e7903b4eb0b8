/** V8 marks the whole heap after every 64 MB of new buffers. It does not count shared ones. */
const Memory: new (bytes: number) => ArrayBufferLike =
  typeof SharedArrayBuffer === 'undefined' ? ArrayBuffer : SharedArrayBuffer;

/** @returns zeroed memory that causes no garbage collection: for data that stays long */
export function uncountedMemory(bytes: number): ArrayBufferLike {
  return new Memory(bytes);
}
