import type { ServerResponse } from 'node:http';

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
export async function pump(body: AsyncIterable<Uint8Array> | Uint8Array, response: ServerResponse): Promise<void> {
  const chunks = body instanceof Uint8Array ? [body].values() : body[Symbol.asyncIterator]();
  let wake = (): void => {};
  response.on('drain', () => wake()).on('close', () => wake());
  const sendNext = async (): Promise<boolean> => {
    const { done, value } = await chunks.next();
    if (done === true || response.destroyed) return false;
    if (needsSlices(response, value.length)) {
      for (let at = 0; at < value.length && !response.destroyed; at += TLS_SLICE_BYTES) {
        await new Promise<void>((resolve) => {
          wake = resolve;
          response.write(value.subarray(at, at + TLS_SLICE_BYTES), () => resolve());
        });
      }
    } else if (!response.write(value)) await new Promise<void>((resolve) => (wake = resolve));
    return !response.destroyed;
  };
  while (await sendNext());
  if (response.destroyed) await chunks.return?.();
  else response.end();
}
