import type { PauseRead } from '@kontiki/mvcc';
import { describe, expect, it } from 'vitest';
import { RangeMemory } from './range-memory.js';

const MIB = 2 ** 20;
const TOO_LARGE = /more than 104857600 bytes.*in pages/;
const AT_BUDGET = /at its memory budget/;

const create = (hasRoom: boolean): RangeMemory => new RangeMemory({ maxBytes: 100 * MIB, hasRoom: () => hasRoom });

/** A read that has collected so many MiB at each of its pauses, and then waits for `end`. */
function read(memory: RangeMemory, mebibytes: readonly number[], end?: Promise<void>): Promise<string> {
  const collect = async (signal: AbortSignal, pause: PauseRead): Promise<string> => {
    for (const held of mebibytes) {
      await pause(undefined, held * MIB);
      signal.throwIfAborted();
    }
    await end;
    return 'read';
  };
  return memory.run(async () => {}, collect);
}

describe('RangeMemory', () => {
  it('ends a read that outgrows one response', async () => {
    expect(await read(create(true), [50, 100])).toBe('read');
    await expect(read(create(true), [50, 101])).rejects.toThrow(TOO_LARGE);
  });

  it('refuses a large response that does not fit beside the unread ones', () => {
    const memory = new RangeMemory({ maxBytes: 100 * MIB, queuedBytes: () => 99.5 * MIB, hasRoom: () => true });
    expect(() => memory.checkResponse(MIB)).not.toThrow();
    expect(() => memory.checkResponse(2 * MIB)).toThrow(AT_BUDGET);
  });

  it('serves only small reads without room', async () => {
    expect(await read(create(false), [4, 6, 8])).toBe('read');
    await expect(read(create(false), [4, 9])).rejects.toThrow(AT_BUDGET);
  });

  it('counts reads in progress together, and forgets those that have ended or failed', async () => {
    const memory = create(false);
    let end = (): void => {};
    const first = read(memory, [6], new Promise((resolve) => (end = resolve)));
    await expect(read(memory, [6])).rejects.toThrow(AT_BUDGET);
    end();
    expect(await first).toBe('read');
    expect(await read(memory, [8])).toBe('read');
  });

  it('has the same limits for a read that does not pause', () => {
    expect(() => create(true).check(100 * MIB)).not.toThrow();
    expect(() => create(true).check(100 * MIB + 1)).toThrow(TOO_LARGE);
    expect(() => create(false).check(8 * MIB)).not.toThrow();
    expect(() => create(false).check(8 * MIB + 1)).toThrow(AT_BUDGET);
  });

  it('lets a complete response go without room, unless it is too large', () => {
    expect(() => create(false).checkResponse(100 * MIB)).not.toThrow();
    expect(() => create(true).checkResponse(100 * MIB + 1)).toThrow(TOO_LARGE);
  });
});
