import { equal } from 'node:assert/strict';
import { on, once } from 'node:events';
import { WebSocket } from 'ws';
import { fillLarge, largeKey } from '../../loads/large-keys.js';
import { call, JSON_RANGE, post } from '../json-gateway.js';
import { atOnce, inTurn, occurrences, type Part, partOfPairs, timed } from '../part.js';

const WATCH = { create_request: { ...JSON_RANGE, start_revision: 1 } };
const LANES = 4;
const KEYS_PER_CALL = 25;
const LEASE = { ID: 1, TTL: 3600 };

/** Reads until a text has occurred so many times. The text may span two chunks. */
async function readUntil(chunks: AsyncIterable<Uint8Array>, text: string, count: number): Promise<void> {
  let [seen, rest] = [0, Buffer.alloc(0)];
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([rest, chunk]);
    seen += occurrences(text, bytes);
    if (seen >= count) break;
    rest = bytes.subarray(1 - text.length);
  }
  equal(seen, count);
}

async function* overWebSocket(url: string, method: string, requests: readonly object[]): AsyncGenerator<Buffer> {
  const socket = new WebSocket(`${url.replace('http', 'ws')}/v3/${method}`, { maxPayload: 0 });
  try {
    await once(socket, 'open');
    for (const request of requests) socket.send(JSON.stringify(request));
    for await (const [message] of on(socket, 'message', { signal: AbortSignal.timeout(60_000) })) yield message;
  } finally {
    socket.terminate();
  }
}

export const http: Part = partOfPairs({
  name: 'http',
  title: 'JSON gateway',
  unit: 'keys',
  sizes: [100, 50_000],
  runs: [9, 3],
  async pairs({ size, start }) {
    const [ours, theirs] = [await start('kontiki'), await start('etcd')];
    for (const { client, url } of [ours, theirs]) {
      await fillLarge(client, size);
      await call(url, 'lease/grant', LEASE);
    }
    const calls = LANES * Math.ceil(size / KEYS_PER_CALL / LANES);
    const repeat = (url: string, method: string, request: object, field: string): Promise<unknown> =>
      atOnce(LANES, () =>
        inTurn(calls / LANES, async () => equal(occurrences(field, await call(url, method, request)), 1)),
      );
    const put = { key: btoa('key'), value: btoa('value') };
    const jobs: Readonly<Record<string, (url: string) => Promise<unknown>>> = {
      range: async (url) => equal(occurrences('"value"', await call(url, 'kv/range', JSON_RANGE)), size),
      watch: async (url) => readUntil((await post(url, 'watch', WATCH)).body!, '"value"', size),
      'WebSocket watch': (url) => readUntil(overWebSocket(url, 'watch', [WATCH]), '"value"', size),
      'WebSocket renewals': (url) =>
        readUntil(overWebSocket(url, 'lease/keepalive', Array(calls).fill({ ID: LEASE.ID })), '"TTL"', calls),
      gets: (url) => repeat(url, 'kv/range', { key: Buffer.from(largeKey(0)).toString('base64') }, '"value"'),
      transactions: (url) => repeat(url, 'kv/txn', { success: [{ request_put: put }] }, '"succeeded"'),
    };
    return Object.entries(jobs).map(([name, job]) => ({
      name,
      versus: 'etcd',
      ours: () => timed(() => job(ours.url)),
      theirs: () => timed(() => job(theirs.url)),
    }));
  },
});
