import { largeRange } from '../loads/large-keys.js';

/** The keys of `fillLarge`, as fields of a JSON request. */
export const JSON_RANGE: Readonly<Record<'key' | 'range_end', string>> = {
  key: Buffer.from(largeRange().key).toString('base64'),
  range_end: Buffer.from(largeRange().rangeEnd).toString('base64'),
};

/** @param method  such as `kv/put` @throws Error unless it succeeds */
export async function post(url: string, method: string, request: object): Promise<Response> {
  const response = await fetch(`${url}/v3/${method}`, { method: 'POST', body: JSON.stringify(request) });
  if (!response.ok) throw new Error(`${method}: ${await response.text()}`);
  return response;
}

/** Like `post`. @returns the body, which is not parsed */
export async function call(url: string, method: string, request: object): Promise<Buffer> {
  return Buffer.from(await (await post(url, method, request)).arrayBuffer());
}
