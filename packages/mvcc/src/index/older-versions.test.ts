import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { appendOlder, CHUNK_LENGTH, type Older, removeNewest, replaceOldest, VersionChunks } from './older-versions.js';

type Step =
  | { readonly kind: 'append'; readonly count: number }
  | { readonly kind: 'remove newest' }
  | { readonly kind: 'replace oldest'; readonly count: number; readonly kept: number };

const steps: fc.Arbitrary<Step> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('append' as const), count: fc.integer({ min: 1, max: 30 }) }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('remove newest' as const) }) },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant('replace oldest' as const),
      count: fc.integer({ min: 1, max: 40 }),
      kept: fc.nat(3),
    }),
  },
);

const valuesOf = (older: Older | undefined): number[] =>
  Array.from({ length: older?.length ?? 0 }, (_, at) => older!.at(at)!);

it('a list in chunks has the same values as an array', async () => {
  let inChunks = 0;
  await fc.assert(
    fc.property(fc.array(steps, { maxLength: 60, size: 'max' }), fc.constantFrom(2, 4, 16, 64), (list, chunkLength) => {
      let older: Older | undefined;
      let model: number[] = [];
      let next = 1;
      for (const step of list) {
        if (step.kind === 'append') {
          for (let i = 0; i < step.count; i++) {
            older = appendOlder(older, next, next + 0.5, chunkLength);
            model.push(next, next + 0.5);
            next++;
          }
        } else if (older !== undefined && step.kind === 'remove newest') {
          older = removeNewest(older);
          model = model.slice(0, -2);
        } else if (older !== undefined && step.kind === 'replace oldest') {
          const length = 2 * Math.min(step.count, model.length / 2);
          const kept = model.slice(0, length).slice(-2 * step.kept || length);
          older = replaceOldest(older, length, kept);
          model = [...kept, ...model.slice(length)];
        }
        if (older instanceof VersionChunks) inChunks++;
        expect(valuesOf(older)).toEqual(model);
        expect(older === undefined).toBe(model.length === 0);
      }
    }),
  );
  expect(inChunks).toBeGreaterThan(100);
});

it('an array that is longer than half a chunk is never made', () => {
  let older: Older | undefined;
  let longest = 0;
  for (let main = 1; main <= 20_000; main++) {
    older = appendOlder(older, main, 0);
    if (Array.isArray(older)) longest = Math.max(longest, older.length);
  }
  expect(longest).toBe(CHUNK_LENGTH / 2);
  expect(older?.length).toBe(40_000);
});

it('lists that grow in turn never allocate together, and no version adds more than a kilobyte', () => {
  const lists = new Array<Older | undefined>(320).fill(undefined);
  const lengths: number[] = [];
  class Counted extends Float64Array {
    constructor(length: number) {
      super(length);
      if (length > 0) lengths.push(this.byteLength);
    }
  }
  vi.stubGlobal('Float64Array', Counted);
  const rounds: number[] = [];
  for (let ordinal = 0; rounds.length < 300;) {
    const before = lengths.length;
    for (const at of lists.keys()) lists[at] = appendOlder(lists[at], ++ordinal, 2 * ordinal);
    rounds.push(lengths.length - before);
  }
  vi.unstubAllGlobals();
  expect(Math.max(...lengths)).toBe(1024);
  // The first chunks replace the nodes of the leaves.
  expect(Math.max(...rounds.slice(33))).toBe(10);
});
