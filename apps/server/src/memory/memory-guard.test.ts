import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it, vi } from 'vitest';
import { Trouble } from '../observability/trouble.js';
import { NO_DATA } from './estimate.js';
import { MemoryGuard } from './memory-guard.js';

const MIB = 2 ** 20;

function setUp(hasTls = false, budgetBytes = 1000 * MIB) {
  const [clock, trouble] = [new ManualClock(), new Trouble(noopLogger)];
  const [ownBytes, warn, closeInactive] = [vi.fn(() => 0), vi.fn(), vi.fn()];
  const memory = { ownBytes, allocatedBytes: ownBytes, encourageCollection: vi.fn() };
  const guard = new MemoryGuard({
    ...{ budgetBytes, maxRequestBytes: MIB, clock, memory, trouble, logger: { ...noopLogger, warn } },
    charges: () => ({ fileBytes: 0, kernelBytes: 0 }),
    onRefused() {},
  });
  guard.start();
  const connections = { open: 0, hasRoom: () => true };
  guard.limitConnections(connections, hasTls, closeInactive);
  const fits = (open: number): boolean => Object.assign(connections, { open }).hasRoom();
  const use = (mebibytes: number): Promise<void> => {
    ownBytes.mockReturnValue(mebibytes * MIB);
    return clock.advance(10_000);
  };
  return { guard, trouble, memory, warn, closeInactive, fits, use };
}

it('performs the actions of the policy', async () => {
  const { guard, trouble, memory, closeInactive, use } = setUp();
  const clearCaches = vi.fn();
  guard.follow({ estimate: () => NO_DATA, clearCaches });
  await use(990);
  for (const action of [clearCaches, closeInactive, memory.encourageCollection]) expect(action).toHaveBeenCalled();
  expect(trouble.kinds).toEqual(['low_memory']);
  await use(100);
  expect(trouble.kinds).toEqual([]);
});

it('refuses by the data of this moment, and does not measure for each request', () => {
  const { guard, trouble, memory } = setUp();
  const data = { ...NO_DATA };
  guard.follow({ estimate: () => data, clearCaches() {} });
  memory.ownBytes.mockClear();
  guard.poll();
  data.liveBytes = 1000 * MIB;
  expect([guard.admits('growth'), guard.admits('update')]).toEqual([false, true]);
  expect(memory.ownBytes).not.toHaveBeenCalled();
  guard.recordRefusal();
  expect(trouble.reasonOf('low_memory')).toContain('--emergency-compaction-retention');
});

it('warns once if memory is short before the store is open', async () => {
  const { warn, use } = setUp();
  await use(500);
  expect(warn).not.toHaveBeenCalled();
  await use(900);
  expect(warn).toHaveBeenCalledOnce();
});

it('near the budget only some connections fit, and a refusal names them if they are many', async () => {
  const { guard, fits, use } = setUp();
  await use(930);
  expect([fits(100), guard.recordRefusal(), fits(30_000)]).toEqual([
    true,
    'delete keys and compact to a revision after the deletes',
    false,
  ]);
  expect(guard.recordRefusal()).toContain('close some of the 30000 client connections');
  await use(500);
  expect(fits(40_000)).toBe(true);
});

it.each([false, true])('leaves room for connections to grow if they have TLS: %s', async (hasTls) => {
  const { fits, use } = setUp(hasTls);
  await use(700);
  expect(fits(6000)).toBe(!hasTls);
});

/** A hot cache that takes all that it may. */
function followGreedyCache(guard: MemoryGuard) {
  const cached = { hotCacheBytes: 0, limitHotCache: (bytes: number) => void (cached.hotCacheBytes = bytes) };
  guard.follow({ estimate: () => NO_DATA, clearCaches() {}, cached });
  return cached;
}

it.each(['member', 'machine'])('the hot cache is given back while the %s is short of memory', async (which) => {
  const { guard, memory, use } = setUp();
  const machine = { usedBytes: 0, totalBytes: 8000 * MIB };
  Object.assign(memory, { machineUse: () => machine });
  const cached = followGreedyCache(guard);
  await use(100);
  expect(cached.hotCacheBytes).toBeGreaterThan(0);
  expect(memory.encourageCollection).not.toHaveBeenCalled();
  if (which === 'machine') machine.usedBytes = 7600 * MIB;
  await use(which === 'member' ? 750 : 100);
  expect(cached.hotCacheBytes).toBe(0);
  expect(memory.encourageCollection).toHaveBeenCalled();
  machine.usedBytes = 0;
  await use(100);
  expect(cached.hotCacheBytes).toBeGreaterThan(0);
});

it('a small member has no hot cache', async () => {
  const { guard, use } = setUp(false, 256 * MIB);
  const cached = followGreedyCache(guard);
  await use(50);
  expect(cached.hotCacheBytes).toBe(0);
});
