import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Watched } from '../store.js';
import { ContinuedWatches } from './continued-watches.js';
import { ALL_KEYS, replay } from './replay.js';

const REVISIONS = 40;

/** Each revision changes two keys. A watch sends `size` changes at a time, and the first one fails after some responses. */
function history(size: number, failure?: { readonly after: number; readonly how: 'error' | 'end' | 'compacted' }) {
  const counts = { opened: 0, closed: 0 };
  const all = Array.from({ length: 2 * REVISIONS }, (_, i) => ({
    key: `k${i % 2}`,
    revision: 2 + (i >> 1),
    kind: 'changed' as const,
    size: 0,
    start: '',
  }));
  async function* watch(_: unknown, first: number): AsyncGenerator<Watched> {
    const failing = counts.opened++ === 0 ? failure : undefined;
    const changes = all.filter(({ revision }) => revision >= first);
    try {
      for (let at = 0; at < changes.length; at += size) {
        if (at / size === failing?.after) {
          if (failing.how === 'error') throw new Error('the connection is lost');
          if (failing.how === 'compacted') yield { changes: [], compacted: first + 1 };
          return;
        }
        yield { changes: changes.slice(at, at + size) };
      }
      yield { changes: [], progress: REVISIONS + 1 };
    } finally {
      counts.closed++;
    }
  }
  const watches = new ContinuedWatches({ watch });
  const read = async (first: number, last: number) => {
    const seen = new Set();
    for await (const change of replay({ watch: (range, from) => watches.watch(range, from) }, ALL_KEYS, {
      first,
      last,
    }))
      seen.add(change);
    expect([...seen]).toEqual(all.filter(({ revision }) => revision >= first && revision <= last));
  };
  return { counts, watches, read };
}

it('yields the changes of any spans, and closes every watch', () => {
  const revision = fc.integer({ min: 2, max: REVISIONS + 1 });
  return fc.assert(
    fc.property(fc.integer({ min: 1, max: 9 }), fc.array(fc.tuple(revision, revision)), async (size, spans) => {
      const { counts, watches, read } = history(size);
      for (const span of spans) await read(Math.min(...span), Math.max(...span));
      await watches.close();
      expect(counts.closed).toBe(counts.opened);
    }),
  );
});

it('opens one watch for spans that follow each other', async () => {
  const { counts, read } = history(3);
  for (let first = 2; first < REVISIONS; first += 4) await read(first, first + 2);
  expect(counts.opened).toBe(1);
});

it.each(['error', 'end', 'compacted'] as const)('replaces a continued watch after its %s', async (how) => {
  const { counts, read } = history(3, { after: 5, how });
  await read(2, 4);
  await read(5, 20);
  await read(21, 30);
  expect(counts.opened).toBe(2);
});
