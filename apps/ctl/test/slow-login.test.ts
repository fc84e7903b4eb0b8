import { once } from 'node:events';
import { createServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { runInProcess } from './in-process.js';

/** A server that answers every call with an empty message, after a delay or never. */
async function endpointOfServer(delayMs?: number): Promise<string> {
  const server = createServer((request, response) => {
    request.resume();
    if (delayMs === undefined) return;
    response.setHeader('content-type', 'application/grpc');
    response.addTrailers({ 'grpc-status': '0' });
    setTimeout(() => response.end(Buffer.alloc(5)), delayMs);
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

it.each([
  ['login', '--user=ann:secret', '--dial-timeout', '--command-timeout'],
  ['call', '--consistency=l', '--command-timeout', '--dial-timeout'],
])('the hint for a slow %s names the flag that helps', async (_, extra, flag, other) => {
  const get = (endpoint: string, limit: string) =>
    runInProcess(['get', 'a', `--endpoints=${endpoint}`, extra, `${other}=1m`, `${flag}=${limit}`], { columns: 80 });
  const { stderr } = await get(await endpointOfServer(), '50ms');
  expect(stderr.match(/--\w+-timeout/g)).toEqual([flag]);
  expect(await get(await endpointOfServer(100), '1m')).toMatchObject({ code: 0 });
});
