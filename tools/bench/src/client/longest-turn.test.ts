import { once } from 'node:events';
import { createServer, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { grpcFrame } from '../grpc-frame.js';
import { longestTurnMs } from './longest-turn.js';

/** A server whose responses take these times on a mocked clock; it refuses a request for NaN. The work ends with the last one. */
async function probe(delaysMs: number[]): Promise<number> {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => {
    clock.mockRestore();
    server.close();
  });
  const work = new Promise<void>((end) => {
    server.on('stream', (stream: ServerHttp2Stream) => {
      stream.resume();
      const delayMs = delaysMs.shift()!;
      if (Number.isNaN(delayMs)) return stream.respond({ ':status': 200, 'grpc-status': '14' }, { endStream: true });
      nowMs += delayMs;
      if (delaysMs.length === 0) end();
      stream.respond({ ':status': 200 }, { waitForTrailers: true });
      stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }));
      stream.end(grpcFrame(Uint8Array.of(32, 0)));
    });
  });
  await once(server, 'listening');
  return longestTurnMs({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` }, work);
}

it('gives the latency of the slowest get until the work ends', async () => {
  expect(await probe([2, 30, 5])).toBe(30);
});

it('fails if a get fails', async () => {
  await expect(probe([2, Number.NaN, 5])).rejects.toThrow('a get failed');
});
