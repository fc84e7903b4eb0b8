/**
 * Like `target.set(source, at)`, for memory that is shared but used by one thread at a time. `set` copies that in atomic steps, byte by byte
 * if source and target are not aligned.
 */
export function copyShared(source: Uint8Array, target: Uint8Array, at: number): void {
  if (source.length > 0) Buffer.from(target.buffer, target.byteOffset + at, source.length).fill(source);
}
