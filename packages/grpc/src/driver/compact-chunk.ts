/** Over TLS, Node returns each read in a buffer of 64 KiB, which a short message would keep in memory. */
export function compactChunk(chunk: Buffer): Buffer {
  return 4 * chunk.length < chunk.buffer.byteLength ? Buffer.from(new Uint8Array(chunk).buffer) : chunk;
}
