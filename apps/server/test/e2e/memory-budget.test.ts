import { readFileSync } from 'node:fs';
import { Client, ok, ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { sharesOf } from '../../src/memory/shares.js';

const VALUE_BYTES = 128 * 1024;
const bytes = (text: string): Uint8Array => Buffer.from(text);

it('a member with the smallest budget serves a range that is larger than its memory for responses, and its pages', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki', flags: ['--memory-budget=128MiB'] });
  onTestFinished(() => server.dispose());
  const client = new Client(server.endpoint);
  onTestFinished(() => client.close());
  const keys = Math.ceil((1.5 * sharesOf(128 * 2 ** 20).responses) / VALUE_BYTES);
  for (let i = 0; i < keys; i++) {
    await ok(client.kv.put({ key: bytes(`k/${i}`), value: new Uint8Array(VALUE_BYTES) }));
  }

  const all = { key: bytes('k/'), rangeEnd: bytes('k0') };
  expect((await ok(client.kv.range(all))).kvs).toHaveLength(keys);
  const { responses } = await ok(client.kv.txn({ success: [{ request: { $case: 'requestRange', value: all } }] }));
  expect(responses).toMatchObject([{ response: { value: { count: keys } } }]);

  let read = 0;
  for (let key = all.key, more = true; more;) {
    const page = await ok(client.kv.range({ ...all, key, limit: 16 }));
    read += page.kvs.length;
    key = Buffer.concat([page.kvs.at(-1)!.key, bytes('\0')]);
    more = page.more;
  }
  expect(read).toBe(keys);
  expect((await ok(client.kv.range({ ...all, keysOnly: true }))).kvs).toHaveLength(keys);
  await ok(client.kv.put({ key: bytes('after') }));
});

it.runIf(process.platform === 'linux')(
  'a member that is filled until it refuses can delete all keys within its budget, also in a replay, and recovers',
  async () => {
    const flags = ['--memory-budget=128MiB', '--max-txn-ops=1000'];
    const server = await ServerProcess.start({ kind: 'kontiki', flags });
    onTestFinished(() => server.dispose());
    let peakMebibytes = 0;
    const measuring = setInterval(() => {
      try {
        const [, kibibytes = 0] = /RssAnon:\s*(\d+)/.exec(readFileSync(`/proc/${server.pid}/status`, 'utf8')) ?? [];
        peakMebibytes = Math.max(peakMebibytes, Number(kibibytes) / 1024);
      } catch {
        // It is being restarted.
      }
    }, 10);
    onTestFinished(() => clearInterval(measuring));
    let client = new Client(server.endpoint);
    onTestFinished(() => client.close());
    let keys = 0;
    const create = () => {
      const put = (i: number) =>
        ({ $case: 'requestPut', value: { key: bytes(`k/${keys + i}/`.padEnd(60, 'x')) } }) as const;
      return client.kv.txn({ success: Array.from({ length: 1000 }, (_, i) => ({ request: put(i) })) });
    };
    while ((await create()).ok && keys < 2_000_000) keys += 1000;
    expect(keys).toBeGreaterThan(80_000);
    expect((await ok(client.maintenance.status({}))).errors).toEqual(['trouble:low_memory']);

    const all = { key: bytes('k/'), rangeEnd: bytes('k0') };
    const { deleted, header } = await ok(client.kv.deleteRange(all));
    expect(deleted).toBe(keys);
    await server.kill();
    await server.startAgain();
    client.close();
    client = new Client(server.endpoint);
    const { header: later } = await ok(client.kv.deleteRange(all));
    expect(later!.revision).toBe(header!.revision);
    await ok(client.kv.compact({ revision: header!.revision, physical: true }));
    await expect.poll(create).toMatchObject({ ok: true });
    expect(peakMebibytes).toBeLessThan(128);
  },
);
