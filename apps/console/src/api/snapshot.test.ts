import { expect, it } from 'vitest';
import { Gateway } from './gateway.js';
import { readSnapshot } from './snapshot.js';

const CHECKSUM = '#'.repeat(32);
const MESSAGES = [{ remaining_bytes: '2', blob: btoa('\xff\0') }, { blob: btoa('ab') }, { blob: btoa(CHECKSUM) }];

function read(
  messages: readonly object[],
  range = new Response('{}'),
  mayBeStale = false,
): Promise<Blob[] | undefined> {
  const body = messages.map((result) => `${JSON.stringify({ result })}\n`).join('');
  const gateway = new Gateway(async (url) => (String(url).endsWith('kv/range') ? range : new Response(body)));
  return readSnapshot(gateway, new AbortController().signal, () => {}, { mayBeStale });
}

it('has the bytes of the database and its checksum', async () => {
  const file = new Uint8Array(await new Blob(await read(MESSAGES)).arrayBuffer());
  expect(String.fromCharCode(...file)).toBe(`\xff\0ab${CHECKSUM}`);
});

it.each([0, 1, 2])('gives no file if the response ends after %i messages', async (count) => {
  await expect(read(MESSAGES.slice(0, count))).rejects.toThrow('the snapshot has ended');
});

it('gives a file without a quorum only if it may be stale', async () => {
  const refusal = new Response(JSON.stringify({ code: 14, message: 'etcdserver: no leader' }), { status: 503 });
  await expect(read(MESSAGES, refusal)).rejects.toThrow('no leader');
  expect(await read(MESSAGES, refusal, true)).toHaveLength(1);
});
