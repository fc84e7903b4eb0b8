import type { MessageSource } from '@kontiki/grpc';
import { all, MvccStore } from '@kontiki/mvcc';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { errors } from '@kontiki/proto';
import { measureResponse } from '@kontiki/rules';
import { Deferred, EMPTY, noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it, vi } from 'vitest';
import type { UnaryCall } from './calls.js';
import { PlanSender } from './plan-sender.js';
import { RangeScheduler } from './range-scheduler.js';

/** A large range whose client has read its first bytes. Its values are overwritten afterwards. */
async function stalledRange(isShort = false, valueBytes = 100, isBlocked = false) {
  const clock = new ManualClock();
  const store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock });
  store.put('a', new Uint8Array(valueBytes).fill(1));
  const warn = vi.fn();
  const scheduler = new RangeScheduler({ clock, nextIteration: (callback) => void clock.after(0, callback) });
  const sender = new PlanSender({
    scheduler,
    clock,
    logger: { ...noopLogger, warn },
    maxWholeBytes: 0,
    isSpaceShort: () => isShort,
    isMemberBlocked: () => isBlocked,
  });
  const ended = new Deferred<void>();
  const fail = vi.fn(() => ended.resolve());
  let source!: MessageSource;
  const respondFrom = (response: MessageSource): Promise<void> => {
    source = response;
    return ended.promise;
  };
  const read = store.planned.range(all());
  const reader = store.planned.reader(read.revision);
  const measurement = measureResponse(
    { kind: 'range', revision: 2, read },
    { reader, header: EMPTY, maxWholeBytes: 0 },
  );
  sender.respond({ respondFrom, fail } as Partial<UnaryCall> as UnaryCall, { reader, measurement, revision: 2 });
  await clock.until(source.read(new Uint8Array(20)));
  store.put('a', EMPTY);
  const compact = () => {
    const done = vi.fn();
    void store.compact(store.revision).done.then(done);
    return done;
  };
  const pass = async (seconds: number): Promise<void> => {
    for (let i = 0; i < seconds; i++) await clock.advance(1000);
  };
  return { clock, store, sender, source, ended, fail, warn, compact, pass };
}

it('a client may pause for any time while no compaction waits', async () => {
  const { fail, pass } = await stalledRange();
  await pass(600);
  expect(fail).not.toHaveBeenCalled();
});

it('a compaction waits for a response, which stays that of its revision', async () => {
  const { clock, source, ended, compact, pass } = await stalledRange();
  const done = compact();
  await pass(29);
  const next = new Uint8Array(50);
  await clock.until(source.read(next));
  expect(next).toEqual(new Uint8Array(50).fill(1));
  expect(done).not.toHaveBeenCalled();
  ended.resolve();
  await expect.poll(() => pass(1).then(() => done.mock.calls.length)).toBe(1);
});

it('after 30 s the compaction goes on, the call fails as unavailable, and the log says so', async () => {
  const { clock, source, fail, warn, compact, pass } = await stalledRange();
  const done = compact();
  await pass(31);
  expect(fail.mock.calls).toMatchObject([[{ code: errors.GrpcCode.Unavailable }]]);
  expect(warn).toHaveBeenCalledOnce();
  await expect.poll(() => pass(1).then(() => done.mock.calls.length)).toBe(1);
  await expect(clock.until(source.read(new Uint8Array(1)))).rejects.toThrow('released');
});

it.each(['somebody waits for the compaction', 'space is short'])(
  'while %s, it goes on within the timeout of etcdctl',
  async (cause) => {
    const { store, sender, fail, compact, pass } = await stalledRange(cause === 'space is short');
    await pass(5);
    expect(fail).not.toHaveBeenCalled();
    const done = compact();
    if (cause !== 'space is short') void sender.holds.awaitCompaction(store.compacted());
    await pass(4);
    expect(fail.mock.calls).toMatchObject([[{ code: errors.GrpcCode.Unavailable }]]);
    await expect.poll(() => pass(1).then(() => done.mock.calls.length)).toBe(1);
  },
);

it.each([
  ['reads steadily keeps', 200_000, 0],
  ['takes a few bytes now and then loses', 10, 1],
])('a client that %s its response during an urgent compaction', async (_, bytesPerSecond, failures) => {
  const { clock, source, fail, compact, pass } = await stalledRange(true, 10_000_000);
  compact();
  for (let second = 0; second < 45 && fail.mock.calls.length === 0; second++) {
    await clock.until(source.read(new Uint8Array(bytesPerSecond)));
    await pass(1);
  }
  expect(fail).toHaveBeenCalledTimes(failures);
});

it('a steady client keeps its response although the socket takes it in large steps', async () => {
  const { clock, source, fail, compact, pass } = await stalledRange(true, 10_000_000);
  compact();
  for (let step = 0; step < 3; step++) {
    await clock.until(source.read(new Uint8Array(1_500_000)));
    await pass(12);
    expect(fail).not.toHaveBeenCalled();
  }
});

it('a member that refuses writes ends even a steady response, but only if a compaction waits for it', async () => {
  const { clock, source, fail, compact, pass } = await stalledRange(true, 10_000_000, true);
  await pass(10);
  expect(fail).not.toHaveBeenCalled();
  const done = compact();
  for (let second = 0; second < 10 && fail.mock.calls.length === 0; second++) {
    await clock.until(source.read(new Uint8Array(200_000)));
    await pass(1);
  }
  expect(fail.mock.calls).toMatchObject([[{ code: errors.GrpcCode.Unavailable }]]);
  await expect.poll(() => pass(1).then(() => done.mock.calls.length)).toBe(1);
});
