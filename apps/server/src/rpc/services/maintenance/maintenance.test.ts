import { Deferred, EMPTY, noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { Quota } from '../../../apply/quota.js';
import type { ServingStatus } from '../health.js';
import { type MaintenanceOptions, maintenanceService } from './maintenance.js';

function setUp(hasSpareMemory = false, more: Partial<MaintenanceOptions> = {}) {
  const clock = new ManualClock();
  const open = { snapshots: 0, hashes: 0 };
  const hashed = new Deferred<void>();
  const hash = async (): Promise<object> => {
    open.hashes++;
    await hashed.promise;
    return {};
  };
  const member = {
    consensus: { term: () => 1, revision: () => 1 },
    membership: { clusterVersion: '3.7.0' },
    auth: { enabled: false },
    store: { hash },
    database: { hash, sizeBytes: () => 0, defragment: hash },
    quota: new Quota(undefined, () => 0),
    snapshots: {
      async export() {
        open.snapshots++;
        const chunks = [new Uint8Array(10)];
        return { sizeBytes: 10, chunks, sha256: () => EMPTY, release: async () => void open.snapshots-- };
      },
    },
  };
  const options = {
    clock,
    logger: noopLogger,
    limits: () => [],
    maxSnapshots: 2,
    hasSpareMemory: () => hasSpareMemory,
  };
  const { handlers } = maintenanceService(member as never, {
    ...options,
    ...more,
    scheduler: { run: (_, read) => read(async () => {}) },
  });
  const call = (name: string, ...args: object[]) => (handlers[name] as (...all: object[]) => Promise<void>)(...args);
  /** A client that reads nothing until `read` is called. */
  const snapshot = () => {
    const reading = new Deferred<void>();
    const client = {
      cancelled: false,
      error: undefined as unknown,
      messages: 0,
      writeWith: () => ++client.messages === 0,
      drained: () => reading.promise,
      stream: { end: (error: unknown) => Object.assign(client, { error, cancelled: true }) },
      read: () => reading.resolve(),
    };
    void call('snapshot', client);
    return client;
  };
  return { clock, open, hashed, call, snapshot };
}

it('snapshots beyond the limit wait, and open nothing', async () => {
  const { clock, open, snapshot } = setUp();
  const clients = Array.from({ length: 5 }, snapshot);
  await clock.advance(1);
  expect(open.snapshots).toBe(2);
  clients[2]!.cancelled = true;
  for (const client of clients) client.read();
  await expect.poll(() => [open.snapshots, ...clients.map(({ messages }) => messages)]).toEqual([0, 2, 2, 0, 2, 2]);
});

it('with spare memory four times as many snapshots run', async () => {
  const { clock, open, snapshot } = setUp(true);
  for (let i = 0; i < 10; i++) snapshot();
  await clock.advance(1);
  expect(open.snapshots).toBe(8);
});

it('a client that reads nothing loses its snapshot only if others wait', async () => {
  const { clock, snapshot } = setUp();
  const stalled = [snapshot(), snapshot()];
  await clock.advance(1);
  await clock.advance(300_000);
  expect(stalled.map(({ error }) => error)).toEqual([undefined, undefined]);
  const next = snapshot();
  next.read();
  await clock.advance(30_000);
  expect(stalled[0]!.error).toMatchObject({ code: 14 });
  await expect.poll(() => next.messages).toBe(2);
});

it('two hashes are computed at a time', async () => {
  const { clock, open, hashed, call } = setUp();
  const calls = ['hash', 'hashKV', 'hash', 'hashKV', 'hashKV'].map((name) => call(name, { revision: 0 }, {}));
  await clock.advance(1);
  expect(open.hashes).toBe(2);
  hashed.resolve();
  await Promise.all(calls);
  expect(open.hashes).toBe(5);
});

it('a defragmentation leaves the member in service while it waits for a compaction', async () => {
  const [status, compacted] = [{ isServing: true } as ServingStatus, new Deferred<void>()];
  const { clock, call } = setUp(false, { status, compacted: () => compacted.promise });
  void call('defragment');
  await clock.advance(1);
  expect(status.isServing).toBe(true);
  compacted.resolve();
  await expect.poll(() => status.isServing).toBe(false);
});
