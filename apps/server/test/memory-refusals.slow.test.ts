import { LeaseTable } from '@kontiki/lease';
import { MvccStore } from '@kontiki/mvcc';
import { errors, rpc } from '@kontiki/proto';
import { type Client, ok } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { processMemory } from '../src/member/system/process-memory.js';
import { ADMISSION, type MemoryState } from '../src/memory/states.js';
import { InProcess } from './in-process.js';

const MIB = 2 ** 20;
const BUDGET_BYTES = 256 * MIB;
const REFUSED = { code: errors.GrpcCode.ResourceExhausted, details: expect.stringContaining('at its memory budget') };

const bytes = (text: string): Uint8Array => Buffer.from(text);
const key = bytes('key');
const OBJECTS = ['/registry/namespaces/a', '/registry/leases/kube-node-lease/a'].map(bytes);
const large = { key: bytes('large/'), rangeEnd: bytes('large0') };
const value = new Uint8Array(17_000);
const put = { request: { $case: 'requestPut', value: { key, value } } } as const;

let server: InProcess;
let client: Client;
let lease: bigint;
let usedBytes = 0;
let attachedKeys = 0;
let created = 0;

/** Resolves when the member is in that state: `full` by its leases, the others by its measured memory too. */
async function use(state: MemoryState): Promise<void> {
  usedBytes = (state === 'normal' || state === 'full' ? 0.5 : 0.93) * BUDGET_BYTES;
  attachedKeys = state === 'full' || state === 'exhausted' ? 1e8 : 0;
  const admitted = async (name: string): Promise<boolean> => (await client.kv.put({ key: bytes(name), value })).ok;
  const probe = async (): Promise<boolean[]> => [await admitted(`new/${created++}`), await admitted('probe')];
  await expect.poll(probe).toEqual([ADMISSION.growth.includes(state), ADMISSION.update.includes(state)]);
}

beforeAll(async () => {
  vi.spyOn(processMemory, 'ownBytes').mockImplementation(() => usedBytes);
  vi.spyOn(processMemory, 'allocatedBytes').mockImplementation(() => usedBytes);
  vi.spyOn(processMemory, 'encourageCollection').mockImplementation(() => {});
  vi.spyOn(LeaseTable.prototype, 'attachedCount', 'get').mockImplementation(() => attachedKeys);
  server = await InProcess.start([`--memory-budget=${BUDGET_BYTES}`]);
  client = server.client();
  for (let i = 0; i < 24; i++) await ok(client.kv.put({ key: bytes(`large/${i}`), value: new Uint8Array(MIB) }));
  for (const each of [key, bytes('probe'), ...OBJECTS]) await ok(client.kv.put({ key: each }));
  lease = (await ok(client.lease.leaseGrant({ ID: 0n, TTL: 600 }))).ID;
  // Values are read from the files afterwards.
  await ok(client.maintenance.defragment({}));
});

afterAll(async () => {
  vi.restoreAllMocks();
  client?.close();
  await server?.dispose();
});

it('refuses new keys and leases, but not the update of a key', async () => {
  await use('full');
  const create = { request: { $case: 'requestPut', value: { key: bytes('missing') } } } as const;
  await ok(client.kv.txn({ success: [put] }));
  const nested = { request: { $case: 'requestTxn', value: { failure: [create] } } } as const;
  expect(await client.kv.txn({ success: [put, nested] })).toMatchObject(REFUSED);
  expect(await client.lease.leaseGrant({ ID: 0n, TTL: 60 })).toMatchObject(REFUSED);
  // No other member is better off.
  expect((await server.get('/readyz')).status).toBe(200);
});

it('serves large ranges, also in a transaction and at the gateway', async () => {
  await use('critical');
  expect((await ok(client.kv.range(large))).kvs).toHaveLength(24);
  await ok(client.kv.txn({ success: [{ request: { $case: 'requestRange', value: large } }] }));
  const body = JSON.stringify({ key: btoa('large/'), range_end: btoa('large0') });
  const response = await fetch(`http://${server.endpoint}/v3/kv/range`, { method: 'POST', body });
  expect(await response.json()).toMatchObject({ count: '24' });
});

it('refuses a transaction that would copy more values than fit, and applies one that copies fewer', async () => {
  await use('normal');
  const copies = (count: number) =>
    Array.from({ length: count }, (_, i) => ({
      request: { $case: 'requestPut', value: { key: bytes(`large/${i}`), ignoreValue: true } } as const,
    }));
  await ok(client.kv.txn({ success: copies(24) }));
  usedBytes = 0.8 * BUDGET_BYTES;
  const nested = { request: { $case: 'requestTxn', value: { failure: copies(24) } } } as const;
  const refusal = { code: REFUSED.code, details: expect.stringContaining('split the transaction') };
  await expect.poll(() => client.kv.txn({ success: [nested] })).toMatchObject(refusal);
  // Only one branch is taken.
  await ok(client.kv.txn({ success: copies(15), failure: copies(15) }));
});

it('refuses what grows, proposes nothing, and says so', async () => {
  await use('critical');
  const { raftIndex } = await ok(client.maintenance.status({}));
  const unchanged = { key, targetUnion: { $case: 'modRevision', value: 0 }, target: 2 } as const;
  expect(await client.kv.put({ key, value })).toMatchObject(REFUSED);
  expect(await client.kv.put({ key, lease })).toMatchObject(REFUSED);
  expect(await client.kv.put({ key, ignoreValue: true, prevKv: true })).toMatchObject(REFUSED);
  expect(await client.kv.txn({ compare: [unchanged], success: [put] })).toMatchObject(REFUSED);
  expect(await client.kv.txn({ failure: [put] })).toMatchObject(REFUSED);
  expect(await client.lease.leaseGrant({ ID: 0n, TTL: 60 })).toMatchObject(REFUSED);
  expect(await ok(client.maintenance.status({}))).toMatchObject({ raftIndex, errors: ['trouble:low_memory'] });
  const { body } = await server.get('/metrics');
  expect(body).toMatch(/^kontiki_server_memory_refusals_total [1-9]/m);
  expect(Number(/^kontiki_server_memory_budget_bytes (.*)/m.exec(body)?.[1])).toBe(BUDGET_BYTES);
  expect(server.lines).toContainEqual(
    expect.objectContaining({ level: 'error', message: expect.stringContaining('low on memory') }),
  );
});

it.each(['full', 'critical'] as const)('a %s member serves the leases and namespaces of Kubernetes', async (state) => {
  await use(state);
  const { ID } = await ok(client.lease.leaseGrant({ ID: 0n, TTL: 15 }));
  await ok(client.kv.put({ key: bytes(`/registry/masterleases/${state}`), lease: ID }));
  await ok(client.kv.put({ key: bytes(`/registry/leases/kube-system/apiserver-${state}`) }));
  for (const each of OBJECTS) await ok(client.kv.put({ key: each }));
  expect(await client.kv.put({ key: bytes('/registry/namespaces/new') })).toMatchObject(REFUSED);
  expect(await client.kv.put({ key, lease: ID })).toMatchObject(REFUSED);
  await ok(client.lease.leaseRevoke({ ID }));
  expect((await server.get('/health')).status).toBe(200);
});

it('a member that refuses even those fails /health, but stays reachable for deletes', async () => {
  await use('exhausted');
  expect(await client.lease.leaseGrant({ ID: 0n, TTL: 15 })).toMatchObject(REFUSED);
  expect((await server.get('/health')).status).toBe(503);
  for (const path of ['/readyz', '/livez', '/health?serializable=true'])
    expect((await server.get(path)).status).toBe(200);
});

it('serves small reads, renewals, and what frees memory', async () => {
  await use('critical');
  expect((await ok(client.kv.range({ key }))).kvs).toHaveLength(1);
  expect((await ok(client.kv.range({ ...large, limit: 4 }))).kvs).toHaveLength(4);
  expect((await ok(client.kv.range({ ...large, keysOnly: true }))).kvs).toHaveLength(24);
  const body = JSON.stringify({ ID: String(lease) });
  const renewal = await fetch(`http://${server.endpoint}/v3/lease/keepalive`, { method: 'POST', body });
  expect(await renewal.json()).toMatchObject({ result: { TTL: '600' } });
  await ok(client.lease.leaseRevoke({ ID: lease }));
  await ok(client.kv.txn({ success: [{ request: { $case: 'requestDeleteRange', value: { key: bytes('new/0') } } }] }));
  const { header, deleted } = await ok(client.kv.deleteRange({ key }));
  expect(deleted).toBe(1);
  await ok(client.kv.compact({ revision: header!.revision, physical: true }));
});

it('lets Kubernetes begin a compaction', async () => {
  await use('exhausted');
  const announce = (value: string): ReturnType<typeof client.kv.txn> =>
    client.kv.txn({
      success: [{ request: { $case: 'requestPut', value: { key: bytes('compact_rev_key'), value: bytes(value) } } }],
    });
  await ok(announce('12345'));
});

it('refuses a watcher of a very long key, even the first', async () => {
  await use('critical');
  const responses: rpc.WatchResponse[] = [];
  const watching = client.watch((response) => void responses.push(response));
  const long = new Uint8Array(2000).fill(255);
  for (const value of [{ key: long }, { key, rangeEnd: long }])
    watching.send({ requestUnion: { $case: 'createRequest', value } });
  await expect.poll(() => responses).toMatchObject(Array(2).fill({ cancelReason: REFUSED.details }));
  watching.cancel();
});

it('refuses watchers beyond a thousand', async () => {
  await use('critical');
  const responses: rpc.WatchResponse[] = [];
  const watching = client.watch((response) => void responses.push(response));
  for (let i = 0; i < 1001; i++) watching.send({ requestUnion: { $case: 'createRequest', value: { key } } });
  await expect.poll(() => responses.length).toBe(1001);
  watching.cancel();
  expect(responses.filter(({ canceled }) => canceled)).toMatchObject([{ cancelReason: REFUSED.details }]);
});

it('refuses leaked streams of renewals, but not that of another client, nor one after the leak is closed', async () => {
  await use('critical');
  const { path, requestType } = rpc.LeaseDefinition.methods.leaseKeepAlive;
  const request = requestType.encode({ ID: lease }).finish();
  const leaked: { cancel(): void }[] = [];
  const renew = (from: Client): Promise<unknown> =>
    new Promise((resolve) => {
      const stream = from.raw.duplex(path, () => resolve('renewed'));
      leaked.push(stream);
      stream.send(request);
      void stream.ended.then(resolve);
    });
  expect(new Set(await Promise.all(Array.from({ length: 1000 }, () => renew(client))))).toEqual(new Set(['renewed']));
  expect(await renew(client)).toMatchObject(REFUSED);
  const other = server.client();
  onTestFinished(() => other.close());
  expect(await renew(other)).toBe('renewed');
  for (const stream of leaked) stream.cancel();
  await expect.poll(() => renew(client)).toBe('renewed');
});

it('serves everything again when memory is free', async () => {
  await use('critical');
  await use('normal');
  await ok(client.kv.put({ key }));
  await ok(client.lease.leaseGrant({ ID: 0n, TTL: 60 }));
  expect((await ok(client.kv.range(large))).kvs).toHaveLength(24);
});

it('a store too large for its budget is deleted only in parts that fit', async () => {
  await use('normal');
  const range = { key: bytes('many/'), rangeEnd: bytes('many0') };
  for (let i = 0; i < 10; i++) await ok(client.kv.put({ key: bytes(`many/${i}`) }));
  const { count } = await ok(client.kv.range({ key: bytes('\0'), rangeEnd: bytes('\0'), countOnly: true }));
  // A thirty-second of the budget may always be deleted: 8 MiB.
  vi.spyOn(MvccStore.prototype, 'deletionBytes', 'get').mockReturnValue(count * MIB);
  usedBytes = BUDGET_BYTES;
  const deleteAll = { request: { $case: 'requestDeleteRange', value: range } } as const;
  const refusal = { code: REFUSED.code, details: expect.stringContaining('delete 10 keys at once: delete at most 8 ') };
  await expect.poll(() => client.kv.txn({ failure: [deleteAll] })).toMatchObject(refusal);
  expect(await client.kv.deleteRange(range)).toMatchObject(refusal);
  expect((await ok(client.kv.deleteRange({ ...range, rangeEnd: bytes('many/8') }))).deleted).toBe(8);
  expect((await ok(client.kv.deleteRange(range))).deleted).toBe(2);
});
