import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { Trouble } from '../observability/trouble.js';
import { MemoryGuard } from './memory-guard.js';

const MIB = 2 ** 20;

/** With a budget of 1000 MiB, a guard confirms a level in 4 s. */
function setUp(budgetBytes = 1000 * MIB, maxRequestBytes = 1.5 * MIB) {
  const clock = new ManualClock();
  const trouble = new Trouble(noopLogger);
  const seen = { measurements: 0, collections: 0, refusals: 0, clearings: 0 };
  const store = { deletionBytes: 0, revision: 1, compactedRevision: -1, clearCaches: () => void seen.clearings++ };
  let bytes = { own: 0, allocated: 0 };
  const memory = {
    ownBytes: () => ++seen.measurements && bytes.own,
    allocatedBytes: () => bytes.allocated,
    encourageCollection: () => void seen.collections++,
  };
  const onRefused = (): void => void seen.refusals++;
  const ports = { clock, memory, trouble, onRefused, onShortAtStart() {} };
  const guard = new MemoryGuard({ budgetBytes, maxRequestBytes, ...ports });
  const leases = { size: 0 };
  guard.follow(store, leases);
  guard.start();
  /** What is admitted after the process has had so many MiB for some time. */
  const admittedAt = async (own: number, { allocated = own, ms = 5000 } = {}): Promise<string[]> => {
    bytes = { own: own * MIB, allocated: allocated * MIB };
    await clock.advance(ms);
    return (['entry', 'version'] as const).filter((growth) => guard.admits(growth));
  };
  return { guard, store, leases, trouble, seen, admittedAt };
}
const ALL = ['entry', 'version'];

it('refuses new entries first, then new versions, and is in trouble until clearly less is in use', async () => {
  const { admittedAt, trouble, seen } = setUp();
  expect(await admittedAt(899)).toEqual(ALL);
  expect(trouble.kinds).toEqual([]);
  expect(await admittedAt(900)).toEqual(['version']);
  expect(trouble.reasonOf('low_memory')).toContain('delete keys and compact');
  expect(await admittedAt(950)).toEqual([]);
  expect(await admittedAt(860)).toEqual(['version']);
  expect(await admittedAt(849, { ms: 100 })).toEqual(ALL);
  expect([trouble.kinds, seen.refusals]).toEqual([[], 4]);
});

it('accepts 10,000 short updates beyond their level, and as many more as a compaction has reached', async () => {
  const { admittedAt, guard, store, seen } = setUp();
  await admittedAt(900);
  expect(guard.admitsShortUpdates(20_000)).toBe(true);
  await admittedAt(950);
  const refusals = seen.refusals;
  expect(guard.admitsShortUpdates(4000)).toBe(true);
  store.revision = 5;
  expect([6001, 6000, 1].map((count) => guard.admitsShortUpdates(count))).toEqual([false, true, false]);
  store.compactedRevision = 5;
  expect([4001, 4000, 1].map((count) => guard.admitsShortUpdates(count))).toEqual([false, true, false]);
  expect(seen.refusals - refusals).toBe(4);
});

it.each([
  [899, ALL],
  [900, ['version']],
])('a store that opens with %i MiB admits %j before a level is confirmed', async (own, admitted) => {
  const { admittedAt, guard, store } = setUp();
  await admittedAt(own, { ms: 0 });
  store.deletionBytes = 10 * MIB;
  guard.follow(store);
  expect(await admittedAt(own, { ms: 100 })).toEqual(admitted);
});

it('says once that memory is short while the store is not open yet', async () => {
  const [clock, said] = [new ManualClock(), [] as number[]];
  let own = 790 * MIB;
  const memory = { ownBytes: () => own, allocatedBytes: () => own, encourageCollection() {} };
  const ports = { clock, memory, trouble: new Trouble(noopLogger), onRefused() {} };
  new MemoryGuard({ ...ports, budgetBytes: 1000 * MIB, onShortAtStart: (bytes) => said.push(bytes / MIB) }).start();
  await clock.advance(500);
  own = 810 * MIB;
  await clock.advance(500);
  expect(said).toEqual([810]);
});

it('refuses before the level is confirmed if the reserve grows fast at that level', async () => {
  const { admittedAt, store } = setUp();
  store.deletionBytes = 100 * MIB;
  expect(await admittedAt(810, { ms: 200 })).toEqual(ALL);
  store.deletionBytes = 119 * MIB;
  expect(await admittedAt(810, { ms: 200 })).toEqual(ALL);
  store.deletionBytes = 121 * MIB;
  expect(await admittedAt(810, { ms: 200 })).toEqual(['version']);
});

it('after a compaction the refusal ends as soon as growth fits', async () => {
  const { admittedAt, store } = setUp();
  await admittedAt(900);
  store.compactedRevision = 7;
  expect(await admittedAt(900)).toEqual(['version']);
  expect(await admittedAt(890, { ms: 100 })).toEqual(ALL);
  await admittedAt(900);
  expect(await admittedAt(890)).toEqual(['version']);
});

it('without a compaction it ends when growth has fitted for 30 s', async () => {
  const { admittedAt } = setUp();
  expect(await admittedAt(900, { ms: 60_000 })).toEqual(['version']);
  expect(await admittedAt(890, { ms: 29_000 })).toEqual(['version']);
  expect(await admittedAt(890, { ms: 2000 })).toEqual(ALL);
});

it('collects garbage, empties caches and slows clients down before it refuses', async () => {
  const { admittedAt, guard, seen } = setUp();
  await admittedAt(500);
  expect([seen.collections, seen.clearings, guard.pauseMs()]).toEqual([0, 0, 0]);
  await admittedAt(720);
  expect([seen.collections, seen.clearings, guard.pauseMs()]).toEqual([1, 0, 0]);
  await admittedAt(820, { ms: 100 });
  expect([seen.collections, seen.clearings, guard.pauseMs()]).toEqual([2, 1, 0]);
  for (let i = 0; i < 10; i++) {
    expect(await admittedAt(990, { ms: 3000 })).toEqual(ALL);
    expect(guard.pauseMs()).toBeGreaterThan(100);
    await admittedAt(700, { ms: 100 });
  }
});

it('leaves room for a delete of all keys, which is no reason to slow clients down for long', async () => {
  const { admittedAt, guard, store } = setUp();
  store.deletionBytes = 320 * MIB;
  await admittedAt(600, { ms: 1000 });
  expect(guard.pauseMs()).toBeGreaterThan(0);
  expect(await admittedAt(600)).toEqual(['version']);
  expect(guard.pauseMs()).toBe(0);
});

it('counts Node itself, but neither what the allocator keeps for reuse nor buffers that were never written', async () => {
  expect(await setUp().admittedAt(990, { allocated: 300 })).toEqual(ALL);
  expect(await setUp().admittedAt(750, { allocated: 2000 })).toEqual(ALL);
  expect(await setUp().admittedAt(990, { allocated: 630 })).toEqual(['version']);
});

it('leaves room for a list of all leases', async () => {
  const { admittedAt, leases } = setUp();
  leases.size = 1_000_000;
  expect(await admittedAt(830)).toEqual(ALL);
  expect(await admittedAt(840)).toEqual(['version']);
});

it('keeps 20 MiB of a small budget free', async () => {
  const { admittedAt } = setUp(128 * MIB);
  expect(await admittedAt(107)).toEqual(ALL);
  expect(await admittedAt(109)).toEqual([]);
  expect(await admittedAt(100, { ms: 100 })).toEqual(ALL);
});

it('asks for a collection also if most of the memory is free for reuse', async () => {
  const { admittedAt, seen } = setUp();
  await admittedAt(750, { allocated: 100 });
  expect(seen.collections).toBe(1);
});

it('measures once for many requests', () => {
  const { guard, seen } = setUp();
  for (let i = 0; i < 1000; i++) guard.pauseMs();
  expect(seen.measurements).toBe(1);
});

it('asks for collections only while memory grows, or growth is refused', async () => {
  const { admittedAt, seen } = setUp();
  const counts = [];
  for (const own of [500, 870, 875, 750, 770]) counts.push(await admittedAt(own).then(() => seen.collections));
  expect(counts).toEqual([0, 1, 1, 1, 2]);
  await admittedAt(950);
  const before = seen.collections;
  await admittedAt(950, { ms: 40_000 });
  expect(seen.collections - before).toBe(10);
});

it('memory is spare below the level at which garbage is collected, and the room for a delete is not', async () => {
  const { admittedAt, guard, store } = setUp();
  await admittedAt(500);
  expect(guard.spareBytes).toBeCloseTo(200 * MIB);
  store.deletionBytes = 300 * MIB;
  await admittedAt(500);
  expect(guard.spareBytes).toBeLessThan(0);
});

it('near the budget only a few more connections fit, and a refusal names them if they are many', async () => {
  const { admittedAt, guard } = setUp();
  const connections = { open: 0, hasRoom: () => true };
  guard.limitConnections(connections);
  const fits = (open: number): boolean => Object.assign(connections, { open }).hasRoom();
  await admittedAt(930);
  expect([fits(1999), fits(2000), guard.remedy]).toEqual([true, false, 'delete keys and compact']);
  connections.open = 30_000;
  await admittedAt(790);
  // Much of what a connection takes is neither in the heap nor in buffers.
  await admittedAt(810, { allocated: 300 });
  expect([fits(30_499), fits(30_500)]).toEqual([true, false]);
  expect(guard.remedy).toContain('close some of the 30500 client connections');
  await admittedAt(790, { ms: 100 });
  expect(fits(40_000)).toBe(true);
});

it('has stalled connections closed before it refuses, and waits for their memory', async () => {
  const { admittedAt, guard } = setUp();
  const kept = new Set<number>();
  let hasStalled = false;
  guard.onShortage((keep) => kept.add(keep) && hasStalled);
  await admittedAt(890);
  expect(kept.size).toBe(0);
  await admittedAt(900, { ms: 3000 });
  expect([...kept]).toEqual([500]);
  hasStalled = true;
  expect(await admittedAt(900, { ms: 3000 })).toEqual(ALL);
  // Clients that return again and again do not prevent the refusal.
  expect(await admittedAt(900, { ms: 3000 })).toEqual(['version']);
});

it('the more connections are open, the earlier new ones wait', async () => {
  const { guard, admittedAt } = setUp();
  const connections = { open: 0, hasRoom: () => true };
  guard.limitConnections(connections);
  await admittedAt(860);
  expect([3000, 5000].map((open) => Object.assign(connections, { open }).hasRoom())).toEqual([true, false]);
});

it('connections may take the reserve, and deletes are then limited', async () => {
  const { guard, store, admittedAt } = setUp();
  const connections = { open: 3000, hasRoom: () => true };
  guard.limitConnections(connections);
  store.deletionBytes = 300 * MIB;
  await admittedAt(650);
  expect([connections.hasRoom(), guard.maxDeletionBytes]).toEqual([true, Infinity]);
  await admittedAt(750, { ms: 1000 });
  expect(guard.maxDeletionBytes).toBe(Infinity);
  await admittedAt(750);
  expect([connections.hasRoom(), Math.round(guard.maxDeletionBytes / MIB)]).toEqual([true, 100]);
});

it('leaves room for TLS connections to grow', async () => {
  for (const hasTls of [false, true]) {
    const { guard, admittedAt } = setUp();
    const connections = { open: 0, hasRoom: () => true };
    guard.limitConnections(connections, hasTls);
    await admittedAt(500);
    connections.open = 6000;
    await admittedAt(700);
    expect(connections.hasRoom()).toBe(!hasTls);
  }
});

it.each([
  [1.5, 700],
  [12, 620],
  [100, 400],
])('with requests of up to %d MiB, garbage is collected from %d MiB on', async (requestMib, level) => {
  const { admittedAt, seen } = setUp(1000 * MIB, requestMib * MIB);
  await admittedAt(level - 1);
  expect(seen.collections).toBe(0);
  await admittedAt(level + 1);
  expect(seen.collections).toBe(1);
});

it('memory that this thread has not allocated is not left to other threads, since it may be theirs', async () => {
  const { admittedAt, guard } = setUp();
  await admittedAt(750, { allocated: 100 });
  expect(guard.spareBytes).toBeGreaterThan(0);
  expect(guard.processSpareBytes).toBeCloseTo(-50 * MIB);
});
