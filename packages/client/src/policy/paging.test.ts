import { compare } from '@kontiki/std';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { WireRange } from '../values/key.js';
import type { Sort } from '../wire/range-request.js';
import { type PageRequest, Paging } from './paging.js';

interface Stored {
  readonly key: Uint8Array;
  readonly modRevision: number;
  readonly createRevision: number;
}

const ALL: WireRange = { key: Uint8Array.of(0), end: Uint8Array.of(0) };

/** Keys of one or two bytes; many share a revision. */
const store: fc.Arbitrary<readonly Stored[]> = fc.uniqueArray(
  fc.record({
    key: fc.uint8Array({ minLength: 1, maxLength: 2 }),
    modRevision: fc.integer({ min: 5, max: 9 }),
    createRevision: fc.integer({ min: 2, max: 5 }),
  }),
  { selector: ({ key }) => key.join(), maxLength: 30 },
);

const revisionOf = (kv: Stored, by: string): number => (by === 'mod' ? kv.modRevision : kv.createRevision);

/** A range as the server answers it. Keys of one revision come in any order, another one each time. */
function range(all: readonly Stored[], request: PageRequest, [by, order]: Sort, whim: number): readonly Stored[] {
  const { span, minModRevision = 0, maxModRevision = 99, minCreateRevision = 0, maxCreateRevision = 99 } = request;
  const { end = span.key } = span;
  const isOpen = end.length === 1 && end[0] === 0;
  const direction = order === 'asc' ? 1 : -1;
  return all
    .filter(({ key }) => compare(key, span.key) >= 0 && (isOpen || compare(key, end) < 0))
    .filter(({ modRevision }) => modRevision >= minModRevision && modRevision <= maxModRevision)
    .filter(({ createRevision }) => createRevision >= minCreateRevision && createRevision <= maxCreateRevision)
    .sort((a, b) => ((a.key[0]! * whim) % 7) - ((b.key[0]! * whim) % 7))
    .sort((a, b) => direction * (by === 'key' ? compare(a.key, b.key) : revisionOf(a, by) - revisionOf(b, by)));
}

describe('a list in pages', () => {
  const sort = fc.tuple(fc.constantFrom('key', 'mod', 'create'), fc.constantFrom('asc', 'desc')) as fc.Arbitrary<Sort>;
  const limit = fc.option(fc.integer({ min: 1, max: 40 }), { nil: undefined });

  it('contains every key once, in order, up to the limit', async () => {
    await fc.assert(
      fc.property(store, sort, limit, fc.integer({ min: 1, max: 7 }), fc.nat(9), (all, by, most, pageSize, whim) => {
        const paging = new Paging(ALL, { sort: by, limit: most }, pageSize);
        const got: Stored[] = [];
        let pages = 0;
        for (let request = paging.next(); request !== undefined; request = paging.next()) {
          const found = range(all, request, by, whim + pages++);
          const answer = found.slice(0, request.limit);
          got.push(...paging.received(answer, ({ key }) => key, found.length > answer.length));
        }
        expect(new Set(got).size).toBe(got.length);
        expect(got.length).toBe(Math.min(all.length, most ?? all.length));
        const whole = range(all, { span: ALL, limit: 0 }, by, 0);
        const place = (kv: Stored): unknown => (by[0] === 'key' ? kv.key.join() : revisionOf(kv, by[0]));
        expect(got.map(place)).toEqual(whole.slice(0, got.length).map(place));
        expect(pages).toBeLessThanOrEqual(Math.ceil(got.length / pageSize) + 1);
      }),
    );
  });

  it('sorted by version or value has one page, and accepts no page size', () => {
    expect(new Paging(ALL, { sort: ['value', 'asc'] }, undefined).next()).toMatchObject({ limit: 0 });
    expect(() => new Paging(ALL, { sort: ['value', 'asc'] }, 10)).toThrow('comes in one piece');
  });
});
