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
  /** What is admitted a moment after the process has reached so many MiB. */
  const admittedAt = async (resident: number, allocated = resident): Promise<string[]> => {
    bytes = { resident: resident * MIB, allocated: allocated * MIB };
    await clock.advance(100);
    return (['range', 'growth'] as const).filter((work) => guard.admits(work));
  };
  return { guard, clock, seen, admittedAt };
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

  it('measures once for many requests, and not while there are none', async () => {
    const { guard, clock, seen } = setUp();
    for (let i = 0; i < 1000; i++) guard.admits('growth');
    await clock.advance(60_000);
    expect(seen.measurements).toBe(1);
  });

  it('asks for collections before it refuses, with pauses between them', async () => {
    const { admittedAt, clock, seen } = setUp();
    await admittedAt(500);
    expect(seen.collections).toBe(0);
    for (let i = 0; i < 3; i++) await admittedAt(750);
    expect(seen).toMatchObject({ collections: 1, refusals: 0 });
    await clock.advance(10_000);
    await admittedAt(750);
    expect(seen.collections).toBe(2);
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
