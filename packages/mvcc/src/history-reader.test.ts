import { ManualClock } from '@kontiki/std/testing';
import { describe, expect, it, vi } from 'vitest';
import { HistoryReader } from './history-reader.js';
import { withDefaults } from './metrics.js';
import { single } from './range.js';
import { restore } from './restore.js';
import { MvccStore } from './store.js';
import { createStoreState } from './store-state.js';
import { openMemoryBackend } from './testing/memory-backend.js';
import type { Op } from './txn/txn.js';

describe('HistoryReader', () => {
  it('scans share a long version that is in memory', async () => {
    const clock = new ManualClock();
    const backend = await openMemoryBackend({ clock });
    (await MvccStore.open({ backend, clock })).put('a', new Uint8Array(500_000));
    const content = createStoreState(backend, await restore(backend), { clock }, withDefaults());
    const buffers = new Set<ArrayBufferLike>();
    for (let i = 0; i < 3; i++) {
      for await (const [change] of new HistoryReader(() => content).scan(2, 2)) buffers.add(change!.encoded.buffer);
    }
    expect(buffers.size).toBe(1);
  });

  it('a watcher of one key reads little but the changes of that key, in all its lives', async () => {
    const clock = new ManualClock();
    const store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock });
    const revisions: number[] = [];
    for (const isPut of [true, true, false, true, false]) {
      revisions.push((isPut ? store.put('a', new Uint8Array(1)) : store.deleteRange(single('a'))).revision);
      for (let i = 0; i < 15_000; i++) store.put('b', new Uint8Array(1));
    }
    const scan = vi.spyOn(HistoryReader.prototype, 'scan');
    const seen: number[] = [];
    for await (const batch of store.watch({ range: single('a'), startRevision: 1 })) {
      if (batch.kind === 'events') seen.push(...batch.events.map(({ kv }) => kv.modRevision));
      if (seen.length >= revisions.length) break;
    }
    expect(seen).toEqual(revisions);
    expect(scan.mock.calls.map(([from]) => from)).toEqual([1, ...revisions.slice(1)]);
    scan.mockRestore();
  });

  it('reads chunks of complete revisions of any size', async () => {
    const clock = new ManualClock();
    const backend = await openMemoryBackend({ clock });
    const store = await MvccStore.open({ backend, clock });
    // Large revisions, and many small ones per chunk.
    const sizes = [1, 499, 500, 1, 1200, 500, 3, ...new Array<number>(700).fill(1), 1000];
    for (const size of sizes) {
      const success = Array.from(
        { length: size },
        (_, i): Op => ({ kind: 'put', key: `k${i}`, value: new Uint8Array(250) }),
      );
      store.txn({ compares: [], success, failure: [] });
    }
    const content = createStoreState(backend, await restore(backend), { clock }, withDefaults());
    const past = new HistoryReader(() => content);
    for (const [from, to] of [
      [2, store.revision],
      [3, 7],
      [6, 6],
      [8, 500],
      [5, 1e6],
      [1, 1],
      [700, 4],
    ] as const) {
      const seen: string[] = [];
      let last = 0;
      for await (const chunk of past.scan(from, to)) {
        expect(chunk.length).toBeGreaterThan(0);
        expect(chunk[0]!.revision.main).toBeGreaterThan(last);
        last = chunk.at(-1)!.revision.main;
        for (const { revision } of chunk) seen.push(`${revision.main}.${revision.sub}`);
      }
      const expected = sizes.flatMap((size, i) =>
        i + 2 >= from && i + 2 <= to ? Array.from({ length: size }, (_, sub) => `${i + 2}.${sub}`) : [],
      );
      expect(seen).toEqual(expected);
    }
  });
});
