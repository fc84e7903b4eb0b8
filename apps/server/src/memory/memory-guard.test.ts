import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { describe, expect, it } from 'vitest';
import { MemoryGuard } from './memory-guard.js';

const MIB = 2 ** 20;

/** A guard with a budget of 1000 MiB. */
function setUp() {
  const clock = new ManualClock();
  const seen = { measurements: 0, collections: 0, refusals: 0, warnings: 0 };
  let bytes = { resident: 0, allocated: 0 };
  const guard = new MemoryGuard({
    budgetBytes: 1000 * MIB,
    clock,
    memory: {
      residentBytes() {
        seen.measurements++;
        return bytes.resident;
      },
      allocatedBytes: () => bytes.allocated,
      encourageCollection: () => void seen.collections++,
    },
    logger: { ...noopLogger, warn: () => void seen.warnings++ },
    onRefused: () => void seen.refusals++,
  });
  const use = (resident: number, allocated = resident): Promise<void> => {
    bytes = { resident: resident * MIB, allocated: allocated * MIB };
    return clock.advance(100);
  };
  /** What is admitted a moment after the process has reached so many MiB. */
  const admittedAt = async (resident: number, allocated = resident): Promise<string[]> => {
    await use(resident, allocated);
    return (['range', 'growth'] as const).filter((work) => guard.admits(work));
  };
  return { guard, clock, seen, use, admittedAt };
}

describe('MemoryGuard', () => {
  it('refuses ranges first, then growth, and admits both again', async () => {
    const { admittedAt, seen } = setUp();
    expect(await admittedAt(100)).toEqual(['range', 'growth']);
    expect(await admittedAt(799)).toEqual(['range', 'growth']);
    expect(await admittedAt(800)).toEqual(['growth']);
    expect(await admittedAt(899)).toEqual(['growth']);
    expect(await admittedAt(900)).toEqual([]);
    expect(await admittedAt(500)).toEqual(['range', 'growth']);
    expect(seen.refusals).toBe(4);
  });

  it('counts neither what the allocator keeps for reuse, nor buffers that were never written', async () => {
    const { admittedAt } = setUp();
    expect(await admittedAt(990, 300)).toEqual(['range', 'growth']);
    expect(await admittedAt(750, 2000)).toEqual(['range', 'growth']);
  });

  it('counts Node itself beside what is allocated', async () => {
    expect(await setUp().admittedAt(990, 890)).toEqual([]);
  });

  it('measures once for many requests', async () => {
    const { guard, seen } = setUp();
    for (let i = 0; i < 1000; i++) guard.admits('growth');
    expect(seen.measurements).toBe(1);
  });

  it('asks for collections before it refuses, with pauses between them', async () => {
    const { admittedAt, clock, seen } = setUp();
    await admittedAt(500);
    expect(seen.collections).toBe(0);
    for (const resident of [720, 740, 760]) await admittedAt(resident);
    expect(seen).toMatchObject({ collections: 1, refusals: 0 });
    await clock.advance(10_000);
    await admittedAt(780);
    expect(seen.collections).toBe(2);
  });

  it('asks for collections without any request, but only while memory grows', async () => {
    const { guard, clock, seen, use } = setUp();
    const timer = guard.start();
    const collectionsAt = async (resident: number): Promise<number> => {
      await use(resident);
      await clock.advance(60_000);
      return seen.collections;
    };
    const counts = [];
    for (const resident of [500, 850, 855, 750, 770]) counts.push(await collectionsAt(resident));
    expect(counts).toEqual([0, 1, 1, 1, 2]);
    timer.cancel();
    expect(await collectionsAt(990)).toBe(2);
  });

  it('goes on asking for collections while it refuses', async () => {
    const { admittedAt, clock, seen } = setUp();
    for (let i = 0; i < 3; i++) await clock.advance(10_000).then(() => admittedAt(950));
    expect(seen.collections).toBe(3);
  });

  it('warns once for many refusals, and again if they last', async () => {
    const { admittedAt, clock, seen } = setUp();
    for (let i = 0; i < 10; i++) await admittedAt(950);
    expect(seen).toMatchObject({ warnings: 1, refusals: 20 });
    await clock.advance(60_000);
    await admittedAt(950);
    expect(seen.warnings).toBe(2);
  });
});
