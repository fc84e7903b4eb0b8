import type { Client } from '@kontiki/client';
import { expect, it, vi } from 'vitest';
import { type Ran, runInProcess } from './in-process.js';
import { useMemoryClusters } from './memory-cluster.js';

/** Ends only by a failure. */
const mirror = (flags: string): Promise<Ran> =>
  runInProcess(`make-mirror ${flags}`.split(' '), { sleep: () => new Promise(() => {}) });

async function fill(client: Client, keys: readonly string[]): Promise<void> {
  for (const key of keys) await client.put(key, key);
}

async function keysOf(endpoint: string): Promise<string[]> {
  const { stdout } = await runInProcess(['get', '', '--prefix', '--keys-only', `--endpoints=${endpoint}`]);
  return stdout.split('\n').filter(Boolean);
}

const becomes = (keys: readonly string[]): Promise<void> =>
  vi.waitFor(async () => expect(await keysOf('other:2379')).toEqual(keys), { timeout: 20_000 });

it.each([
  ['delete', ['copy/b', 'copy/d', 'outside']],
  ['keep', ['copy/a', 'copy/b', 'copy/c', 'copy/d', 'copy/e', 'outside']],
])('refuses a destination with other keys before it writes, until it is told to %s them', async (choice, keys) => {
  const { client, other } = useMemoryClusters();
  await fill(client, ['app/b', 'app/d']);
  const before = ['copy/a', 'copy/b', 'copy/c', 'copy/e', 'outside'];
  await fill(other, before);
  const flags = 'other:2379 --prefix app/ --dest-prefix copy/';
  const { code, stderr } = await mirror(flags);
  expect([code, await keysOf('other:2379')]).toEqual([1, before]);
  expect(stderr).toMatch(/3 keys.*"copy\/a".*--other-keys=delete.*--other-keys=keep/);
  void mirror(`${flags} --other-keys=${choice}`);
  await becomes(keys);
});

it('compares several pages, and deletes more keys than fit into a transaction', async () => {
  const { client, other } = useMemoryClusters();
  const keys = Array.from({ length: 2100 }, (_, i) => `k${1000 + i}`);
  const kept = keys.filter((_, i) => i % 2 === 0);
  await Promise.all([fill(client, kept), fill(other, keys)]);
  void mirror('other:2379 --other-keys=delete --max-txn-ops=0');
  await becomes(kept);
});

it('starts again on a copy that has no other keys', async () => {
  const { client, other } = useMemoryClusters();
  await Promise.all([fill(client, ['a', 'b']), fill(other, ['a'])]);
  void mirror('other:2379');
  await becomes(['a', 'b']);
});

it('with --rev, refuses only keys that the changes from that revision on do not explain', async () => {
  const { client, other } = useMemoryClusters();
  await fill(client, ['early', 'late']);
  await client.delete('early');
  const { revision } = await client.put('new', '');
  await client.delete('late');
  await fill(other, ['early', 'late', 'new']);
  expect((await mirror(`other:2379 --rev=${revision}`)).stderr).toMatch(/1 key .*"early"/);
  void mirror(`other:2379 --rev=${revision - 1}`);
  await becomes(['new']);
});

it.each([
  ['--no-dest-prefix --other-keys=delete', 'source'],
  ['--dest-prefix=b/ --other-keys=yes', 'delete or keep'],
])('deletes nothing in its own cluster with %s', async (flags, reason) => {
  const { client } = useMemoryClusters();
  await fill(client, ['app/a', 'b/b']);
  expect(await mirror(`memory:2379 --prefix app/ ${flags}`)).toMatchObject({
    code: 128,
    stderr: expect.stringContaining(reason),
  });
  expect(await keysOf('memory:2379')).toEqual(['app/a', 'b/b']);
});

it('copies keys in transactions, which get smaller when the destination refuses them', async () => {
  const { client, other } = useMemoryClusters();
  const keys = Array.from({ length: 1100 }, (_, i) => `k${1000 + i}`);
  await fill(client, keys);
  void mirror('other:2379 --max-txn-ops=0');
  await becomes(keys);
  // Halves of a page of 1,000 keys, until they are within the limit of 128.
  expect((await other.put('end', '')).revision).toBe(1 + 9 + 1);
});

it('copies large values in transactions of a bounded size', async () => {
  const { client, other } = useMemoryClusters();
  const sizes = { a: 100_000, b: 100_000, c: 100_000, d: 1_500_000, e: 1 };
  for (const [key, size] of Object.entries(sizes)) await client.put(key, 'v'.repeat(size));
  void mirror('other:2379');
  await becomes(Object.keys(sizes));
  const copies = await Promise.all(Object.keys(sizes).map((key) => other.get(key)));
  expect(copies.map((kv) => [kv!.modRevision, kv!.value.length])).toEqual(
    Object.values(sizes).map((size, i) => [[2, 2, 3, 4, 5][i], size]),
  );
});
