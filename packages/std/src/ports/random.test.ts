import { describe, expect, it } from 'vitest';
import { AssertionError } from '../checks/assert.js';
import { SeededRandom } from './random.js';

/** The generator's definition with big integers, as an independent reference. */
function* xoshiro(seed: number): Generator<number> {
  const mask = 0xffff_ffffn;
  const multiply = (a: bigint, b: bigint): bigint => (a * b) & mask;
  const rotate = (x: bigint, k: bigint): bigint => ((x << k) | (x >> (32n - k))) & mask;
  let state = BigInt(seed >>> 0);
  const s: bigint[] = [];
  for (let i = 0; i < 4; i++) {
    state = (state + 0x9e37_79b9n) & mask;
    let z = state;
    z = multiply(z ^ (z >> 16n), 0x85eb_ca6bn);
    z = multiply(z ^ (z >> 13n), 0xc2b2_ae35n);
    s.push(z ^ (z >> 16n));
  }
  // The state must never be all zero, since it would remain so.
  s[3]! |= 1n;
  for (;;) {
    yield Number(multiply(rotate(multiply(s[1]!, 5n), 7n), 9n));
    const shifted = (s[1]! << 9n) & mask;
    s[2]! ^= s[0]!;
    s[3]! ^= s[1]!;
    s[1]! ^= s[2]!;
    s[0]! ^= s[3]!;
    s[2]! ^= shifted;
    s[3] = rotate(s[3]!, 11n);
  }
}

const WORD = 2 ** 32;
const take = (random: SeededRandom, count: number, below: number): number[] =>
  Array.from({ length: count }, () => random.int(below));

describe('SeededRandom', () => {
  it('is xoshiro128** with the given seed', () => {
    for (const seed of [0, 1, 42, 0xffff_ffff, -1, 0x9e37_79b9]) {
      const twin = xoshiro(seed);
      const values = take(new SeededRandom(seed), 200, WORD);
      expect(values).toEqual(values.map(() => twin.next().value));
    }
  });

  it('returns these numbers for seed 42 in all versions, since failures are reported by their seed', () => {
    expect(take(new SeededRandom(42), 8, 1000)).toEqual([924, 897, 282, 142, 180, 290, 186, 688]);
  });

  it('is uniform for ranges that do not divide 2^32', () => {
    // Without rejection, the lower third of 3 · 2^30 would be twice as frequent as the rest.
    for (const below of [2, 7, 100, 3 * 2 ** 30]) {
      const random = new SeededRandom(below);
      const bins = Math.min(below, 6);
      const counts = new Array<number>(bins).fill(0);
      const draws = 60_000;
      const values = take(random, draws, below);
      expect(values.every((value) => Number.isInteger(value) && value >= 0 && value < below)).toBe(true);
      for (const value of values) counts[Math.floor((value / below) * bins)]!++;
      const even = (bin: number): number =>
        (draws * (Math.ceil(((bin + 1) * below) / bins) - Math.ceil((bin * below) / bins))) / below;
      const chiSquare = counts.reduce((sum, count, bin) => sum + (count - even(bin)) ** 2 / even(bin), 0);
      // The limit for a probability of one in a thousand with five degrees of freedom; the seed is fixed, so the result
      // is always the same.
      expect(chiSquare).toBeLessThan(20.5);
    }
  });

  it('accepts limits from 1 to 2^32', () => {
    const random = new SeededRandom(1);
    expect(take(random, 5, 1)).toEqual([0, 0, 0, 0, 0]);
    expect(Math.max(...take(random, 100, WORD))).toBeGreaterThan(2 ** 31);
    for (const below of [0, -1, 1.5, Number.NaN, WORD + 1]) expect(() => random.int(below)).toThrow(AssertionError);
  });

  it('combines two numbers to 64 bits, the first one as the upper half', () => {
    const random = new SeededRandom(3);
    const [high, low] = take(new SeededRandom(3), 2, WORD);
    expect(random.bits64()).toBe((BigInt(high!) << 32n) | BigInt(low!));
  });

  it('splits off an independent sequence', () => {
    const one = new SeededRandom(5);
    const other = new SeededRandom(5);
    const split = one.split();
    other.split();
    const mine = take(split, 50, WORD);
    expect(take(one, 50, WORD)).toEqual(take(other, 50, WORD));
    expect(mine).not.toEqual(take(new SeededRandom(5), 50, WORD));
    expect(mine).toEqual(take(new SeededRandom(5).split(), 50, WORD));
    expect(mine).not.toEqual(take(one.split(), 50, WORD));
  });
});
