import { kv, rpc } from '@kontiki/proto';
import { compare, fromLatin1 } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Candidates } from './candidates.js';

const entryOf = (lease: number, createRevision: number, isCandidate = true): kv.KeyValue =>
  kv.KeyValue.fromPartial({
    key: new TextEncoder().encode(`n/${lease.toString(16)}`),
    lease: isCandidate ? BigInt(lease) : 0n,
    createRevision,
    version: 1,
  });

function setUp(entries: readonly kv.KeyValue[]) {
  const seen = { keys: 0 };
  const ask = async (_method: unknown, { key, limit, maxCreateRevision, sortOrder }: rpc.RangeRequest) => {
    const sign = !sortOrder ? 0 : sortOrder === rpc.RangeRequest_SortOrder.ASCEND ? 1 : -1;
    const found = entries
      .filter((each) => compare(each.key, key) >= 0 && each.createRevision <= (maxCreateRevision || Infinity))
      .sort((a, b) => sign * (a.createRevision - b.createRevision) || compare(a.key, b.key));
    seen.keys += Math.min(limit, found.length);
    return { header: { revision: 1 }, kvs: found.slice(0, limit), more: found.length > limit };
  };
  return { seen, candidates: new Candidates({ ask } as never, fromLatin1('n')) };
}

it('finds the leader and the place of each key like a sorted list of all candidates', () => {
  const entry = fc.tuple(fc.integer({ min: 1, max: 999 }), fc.integer({ min: 1, max: 9 }), fc.boolean());
  const drawn = fc.uniqueArray(entry, { selector: ([lease]) => lease, maxLength: 60, size: 'max' });
  return fc.assert(
    fc.property(drawn, async (fields) => {
      const entries = fields.map((each) => entryOf(...each));
      const { candidates } = setUp(entries);
      const queue = entries
        .filter(({ lease }) => lease !== 0n)
        .sort((a, b) => a.createRevision - b.createRevision || compare(a.key, b.key));
      expect((await candidates.leader()).kv).toBe(queue[0]);
      for (const own of entries) {
        const { exists, ahead } = await candidates.placeOf(own);
        expect([exists, ahead]).toEqual([queue.includes(own), queue[queue.indexOf(own) - 1]?.key]);
      }
    }),
  );
});

it('reads only a few keys of a long queue', async () => {
  const queue = Array.from({ length: 2500 }, (_, i) => entryOf(i + 1, i + 1));
  const { candidates, seen } = setUp(queue);
  expect((await candidates.placeOf(queue[2000]!)).ahead).toEqual(queue[1999]!.key);
  expect((await candidates.placeOf(entryOf(9999, 2000))).exists).toBe(false);
  expect((await candidates.leader()).kv).toBe(queue[0]);
  expect(seen.keys).toBeLessThan(30);
});

it('finds candidates among more other keys than a page has', async () => {
  const [first, second] = [entryOf(0xffff, 1200), entryOf(0x10000, 3000)];
  const { candidates } = setUp([
    first,
    second,
    ...Array.from({ length: 2500 }, (_, i) => entryOf(i + 1, i + 1, false)),
  ]);
  expect((await candidates.placeOf(second)).ahead).toEqual(first.key);
  expect((await candidates.leader()).kv).toBe(first);
});
