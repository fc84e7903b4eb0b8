import { encodeKeyValue } from '@kontiki/mvcc/internal';
import { EMPTY } from '@kontiki/std';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LatestVersions } from './latest-versions.js';

const encoder = new TextEncoder();
const version = { createRevision: 2, modRevision: 3, version: 2, value: EMPTY, lease: 0n };
const COLLIDING_KEYS = [
  'k/860msnvzxk2lkl0jehpsmr767zr1drxeb9lxtg4vd1hf53ma4vnrb3r6a2c0qp7szionk68tzn3cu6r2xp0x9ckie4ykpdauhgdopq2ooiz3k179b0',
  'k/s0ld7wwg4p94kl0jehpsmr76v46jfo8extpkh8mlyxhf53ma4vnrb3r6a2c0qp7szi886vsin4yis67vyw4lc7h1sdqo4m7k88177f2ooiz3k179b0',
];

describe('LatestVersions', () => {
  it('tells keys apart that a multiplicative hash of 64 bits confuses', () => {
    const latest = new LatestVersions();
    for (const [i, key] of COLLIDING_KEYS.entries()) {
      latest.set(encodeKeyValue({ ...version, key: encoder.encode(key) }), i);
    }
    expect([...latest.numbers()].sort()).toEqual([0, 1]);
  });

  it('tells keys apart that differ in their length, or in one byte at any position', () => {
    const latest = new LatestVersions();
    const keys = Array.from({ length: 200 }, (_, length) =>
      Array.from({ length: length + 1 }, (_, at) => new Uint8Array(length).fill(255, at, at + 1)),
    ).flat();
    for (const key of [...keys, ...keys]) latest.set(encodeKeyValue({ ...version, key }), 0);
    expect([...latest.numbers()].length).toBe(keys.length);
  });

  it('finds the newest version of each key, for every size of the table', async () => {
    const key = fc.oneof(
      fc.nat({ max: 300 }).map((n) => `key/${n}`),
      fc.string({ maxLength: 3 }),
    );
    const slots = fc.constantFrom(64, 256, 4096);
    await fc.assert(
      fc.property(fc.array(key, { maxLength: 500, size: 'max' }), slots, (keys, maxSlots) => {
        const latest = new LatestVersions(maxSlots);
        const found: number[] = [];
        do {
          for (const [i, each] of keys.entries()) {
            latest.set(encodeKeyValue({ ...version, key: encoder.encode(each) }), i);
          }
          found.push(...latest.numbers());
        } while (latest.next());
        const model = new Map(keys.map((each, i) => [each, i]));
        expect(found.sort((a, b) => a - b)).toEqual([...model.values()].sort((a, b) => a - b));
      }),
      { numRuns: 25 },
    );
  });
});
