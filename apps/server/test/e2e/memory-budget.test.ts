import { Client, ok, ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { sharesOf } from '../../src/memory/shares.js';

const VALUE_BYTES = 128 * 1024;
const bytes = (text: string): Uint8Array => Buffer.from(text);

it('a member with the smallest budget serves a range that is larger than its memory for responses, and its pages', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki', flags: ['--memory-budget=192MiB'] });
  onTestFinished(() => server.dispose());
  const client = new Client(server.endpoint);
  onTestFinished(() => client.close());
  const keys = Math.ceil((1.5 * sharesOf(192 * 2 ** 20).responses) / VALUE_BYTES);
  for (let i = 0; i < keys; i++) {
    // A member that has not collected its garbage yet may refuse for a moment.
    const put = () => client.kv.put({ key: bytes(`k/${i}`), value: new Uint8Array(VALUE_BYTES) });
    await expect.poll(put).toMatchObject({ ok: true });
  }

  const all = { key: bytes('k/'), rangeEnd: bytes('k0') };
  expect((await ok(client.kv.range(all))).kvs).toHaveLength(keys);
  const { responses } = await ok(client.kv.txn({ success: [{ request: { $case: 'requestRange', value: all } }] }));
  expect(responses).toMatchObject([{ response: { value: { count: keys } } }]);

  let read = 0;
  for (let key = all.key, more = true; more; ) {
    const page = await ok(client.kv.range({ ...all, key, limit: 16 }));
    read += page.kvs.length;
    key = Buffer.concat([page.kvs.at(-1)!.key, bytes('\0')]);
    more = page.more;
  }
  expect(read).toBe(keys);
  expect((await ok(client.kv.range({ ...all, keysOnly: true }))).kvs).toHaveLength(keys);
  await expect.poll(() => client.kv.put({ key: bytes('after') })).toMatchObject({ ok: true });
});
