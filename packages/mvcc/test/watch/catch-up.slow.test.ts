/** Watchers that are far behind, on a disk whose reads take an event-loop iteration. */
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { all } from '../../src/range.js';
import { MvccStore } from '../../src/store.js';
import { openMemoryBackend } from '../../src/testing/memory-backend.js';
import type { WatchHubOptions } from '../../src/watch/watch-hub.js';

const iteration = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

async function filled(puts: number, valueBytes: number, watch: WatchHubOptions = {}) {
  const [clock, disk] = [new ManualClock(), new MemoryFileSystem()];
  const backend = await openMemoryBackend({ clock }, disk);
  const store = await MvccStore.open({ backend, clock, watch: { recentMaxEvents: 2000, ...watch } });
  const write = async (count: number): Promise<void> => {
    for (let i = 0; i < count; i++) store.put(`k${i % 100}`, new Uint8Array(valueBytes));
    await backend.commit();
  };
  await write(puts);
  disk.before = ({ kind }) => (kind === 'read' ? iteration() : undefined);
  /** Watches from the first write on, and takes events as soon as there are some. */
  const follow = () => {
    const taken = { events: 0, isInOrder: true };
    const onReadable = (): void => {
      for (let batch = watcher.take(); batch?.kind === 'events'; batch = watcher.take()) {
        for (const { kv } of batch.events) taken.isInOrder &&= kv.modRevision === ++taken.events + 1;
      }
    };
    const watcher = store.watch({ range: all(), startRevision: 2, consumer: { onReadable } });
    return { watcher, taken };
  };
  return { store, write, follow };
}

it.each([
  [20, 1500],
  [1000, 250],
])('catches up with values of %i bytes while each iteration writes %i', async (valueBytes, writes) => {
  const { store, write, follow } = await filled(20 * writes, valueBytes);
  const { watcher, taken } = follow();
  for (let i = 0; i < 50 && !watcher.synced; i++) {
    await write(writes);
    await iteration();
  }
  expect([watcher.synced, taken]).toEqual([true, { events: store.revision - 1, isInOrder: true }]);
});

it('lets the event loop run after about `turnMaxDeliveries` events', async () => {
  const { store, follow } = await filled(8000, 1, { turnMaxDeliveries: 5000, recentMaxEvents: 1 });
  const followers = Array.from({ length: 5 }, follow);
  let most = 0;
  for (let before = 0; followers.some(({ watcher }) => !watcher.synced);) {
    await iteration();
    const events = followers.reduce((sum, { taken }) => sum + taken.events, 0);
    most = Math.max(most, events - before);
    before = events;
  }
  expect(most).toBeLessThan(10_000);
  for (const { taken } of followers) expect(taken).toEqual({ events: store.revision - 1, isInOrder: true });
});
