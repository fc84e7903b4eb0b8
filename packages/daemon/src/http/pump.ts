import type { ServerResponse } from 'node:http';
import type { Writable } from 'node:stream';
import { type LineBody, LineChunks } from './line-chunks.js';

/** A TLS socket keeps a buffer for its longest write until it is closed. This fits the one that it has in any case. */
export const TLS_SLICE_BYTES = 16_000;

/** Whether a body of this length must be written in slices, which {@link pump} does. */
export function needsSlices(response: ServerResponse, bytes: number): boolean {
  return bytes > TLS_SLICE_BYTES && 'encrypted' in response.req.socket;
}

/**
 * Sends a body as the socket accepts it, and ends the response. Unlike Node's `pipeline`, it does not keep the last chunk while it waits for
 * the next one, which for many idle streams is much memory.
 * @throws the error of the body; the response is not ended then
 */
export async function pump(
  body: AsyncIterable<Uint8Array> | LineBody | Uint8Array,
  response: ServerResponse,
): Promise<void> {
  const chunks = body instanceof Uint8Array ? [body].values() : body[Symbol.asyncIterator]();
  // HTTP/1.0 has no chunks.
  const lines = 'lineBytes' in body && response.req.httpVersion === '1.1' ? new LineChunks(body) : undefined;
  const output: Writable = lines === undefined ? response : response.req.socket;
  let wake = (): void => {};
  const onWritable = (): void => wake();
  const written = (to: Writable, bytes: Uint8Array): Promise<void> =>
    new Promise((resolve) => {
      wake = resolve;
      to.write(bytes, () => resolve());
    });
  const nextBytes = async (): Promise<Uint8Array | undefined> => {
    const { done, value } = await chunks.next();
    return done === true ? undefined : (lines?.encode(value) ?? value);
  };
  const sendNext = async (): Promise<boolean> => {
    const bytes = await nextBytes();
    if (bytes === undefined || output.destroyed) return false;
    if (needsSlices(response, bytes.length)) {
      for (let at = 0; at < bytes.length && !output.destroyed; at += TLS_SLICE_BYTES) {
        await written(output, bytes.subarray(at, at + TLS_SLICE_BYTES));
      }
    } else if (!output.write(bytes)) await new Promise<void>((resolve) => (wake = resolve));
    return !output.destroyed;
  };
  response.on('close', onWritable);
  // The socket is ours once the headers are written, which follow the responses to earlier requests.
  if (lines !== undefined) await written(response, new Uint8Array(0));
  output.on('drain', onWritable);
  try {
    while (await sendNext());
  } finally {
    output.off('drain', onWritable);
  }
  if (output.destroyed) await chunks.return?.();
  else response.end();
}
