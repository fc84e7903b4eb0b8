import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DeepPartial, rpc } from '@kontiki/proto';
import type { Client } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { verify } from '../src/audit/verify.js';
import { InProcess } from './in-process.js';

type Op = DeepPartial<rpc.RequestOp>;
type Line = { readonly revision?: number; readonly keys?: readonly string[]; readonly deletes?: readonly number[] };

const key = (text: string): Uint8Array => Buffer.from(text);
const put = (name: string): Op => ({ request: { $case: 'requestPut', value: { key: key(name) } } });
const remove = (name: string): Op => ({ request: { $case: 'requestDeleteRange', value: { key: key(name) } } });
const nested = (value: DeepPartial<rpc.TxnRequest>): Op => ({ request: { $case: 'requestTxn', value } });
const isAt = (name: string, value: number): DeepPartial<rpc.Compare> => ({
  key: key(name),
  target: 2,
  targetUnion: { $case: 'modRevision', value },
});

async function linesOf(calls: (client: Client) => Promise<unknown>, ...flags: readonly string[]): Promise<Line[]> {
  const server = await InProcess.create();
  const path = join(server.directory, 'audit.log');
  await server.startAgain([`--audit-log=${path}`, ...flags]);
  const client = server.client();
  try {
    await calls(client).finally(() => client.close());
    await server.stop();
    expect((await verify([path])).broken).toBeUndefined();
    return JSON.parse(`[${readFileSync(path, 'utf8').trim().split('\n').slice(1)}]`);
  } finally {
    await server.dispose();
  }
}

it('records the branches that were taken, and a revision only for a change', async () => {
  const lines = await linesOf(async ({ kv }) => {
    await kv.txn({ compare: [isAt('a', 0)], success: [put('a')] });
    await kv.txn({ compare: [isAt('a', 0)], success: [put('a')] });
    await kv.txn({
      success: [remove('x'), nested({ compare: [isAt('a', 0)], success: [put('b')], failure: [put('c')] })],
    });
    await kv.deleteRange({ key: key('x') });
    await kv.deleteRange({ key: key('a'), rangeEnd: key('z') });
    await kv.txn({ compare: [isAt('a', 9)], success: [nested({ failure: [put('a')] })] });
  });
  expect(lines.map(({ revision }) => revision)).toEqual([2, undefined, 3, undefined, 4, undefined]);
  expect(lines).toMatchObject([
    { outcome: 'changed', succeeded: true, keys: ['write a', 'read a'] },
    { outcome: 'unchanged', succeeded: false, keys: ['read a'] },
    { outcome: 'changed', succeeded: true, nested: [false], keys: ['write c', 'absent x', 'read a'] },
    { outcome: 'unchanged', deleted: 0, keys: ['absent x'] },
    { outcome: 'changed', deleted: 2, keys: ['write [a, z)'] },
    { outcome: 'unchanged', succeeded: false },
  ]);
});

it('lists every written key, in several lines if necessary', async () => {
  const names = Array.from({ length: 128 }, (_, i) => String(i).padEnd(1000, 'k'));
  const lines = await linesOf(({ kv }) =>
    kv.txn({ compare: names.map((name) => isAt(name, 0)), success: names.map(put) }),
  );
  const written = lines.flatMap(({ keys }) => keys!).filter((each) => each.startsWith('write '));
  expect(written).toEqual(names.map((name) => `write ${name}`));
  expect(lines.at(-1)).toMatchObject({ revision: 2, part: lines.length, parts: lines.length });
});

it('tells the deletes of a transaction from its puts, in each of its lines', async () => {
  const names = Array.from({ length: 60 }, (_, i) => String(i).padEnd(1000, 'k'));
  const lines = await linesOf(async ({ kv }) => {
    await kv.txn({ success: names.map(put) });
    await kv.txn({ success: [remove('absent'), ...names.flatMap((name) => [put(`new/${name}`), remove(name)])] });
  });
  const deleted = lines.flatMap(({ keys, deletes = [] }) => deletes.map((at) => keys![at]));
  expect(deleted).toEqual(names.map((name) => `write ${name}`));
});

it('records exactly the writes that were applied while the quota was reached', async () => {
  const stored: number[] = [];
  const lines = await linesOf(async ({ kv }) => {
    await Promise.all(Array.from({ length: 60 }, (_, i) => kv.put({ key: key(`k${i}`), value: new Uint8Array(4000) })));
    const all = await kv.range({ key: key('k'), rangeEnd: key('l'), keysOnly: true });
    if (all.ok) stored.push(...all.response.kvs.map(({ modRevision }) => modRevision));
  }, '--quota-backend-bytes=100000');
  expect(lines.flatMap(({ revision }) => revision ?? []).sort()).toEqual(stored.sort());
});

it('records the keys of locks and of revoked leases, and each revision once', async () => {
  const lines = await linesOf(async ({ lease, lock }) => {
    for (const ID of [1n, 2n]) await lease.leaseGrant({ ID, TTL: 600 });
    await lock.lock({ name: key('door'), lease: 1n });
    for (const ID of [1n, 2n]) await lease.leaseRevoke({ ID });
    await lock.unlock({ key: key('door/1') });
  });
  expect(lines.filter(({ revision }) => revision !== undefined)).toMatchObject([
    { method: 'KV/Txn', revision: 2, keys: expect.arrayContaining(['write door/1']) },
    { method: 'Lease/LeaseRevoke', revision: 3, deleted: 1, keys: ['write (keys of lease 1)', 'write door/1'] },
  ]);
});
