import type { ServerResponse } from 'node:http';

/**
 * Sends a body as the socket accepts it, and ends the response. Unlike Node's `pipeline`, it does not keep the last chunk while it waits for
 * the next one, which for many idle streams is much memory.
 * @throws the error of the body; the response is not ended then
 */
export async function pump(body: AsyncIterable<Uint8Array>, response: ServerResponse): Promise<void> {
  const chunks = body[Symbol.asyncIterator]();
  let wake = (): void => {};
  response.on('drain', () => wake()).on('close', () => wake());
  const sendNext = async (): Promise<boolean> => {
    const { done, value } = await chunks.next();
    if (done === true || response.destroyed) return false;
    if (!response.write(value)) await new Promise<void>((resolve) => (wake = resolve));
    return !response.destroyed;
  };
  while (await sendNext());
  if (response.destroyed) await chunks.return?.();
  else response.end();
}
