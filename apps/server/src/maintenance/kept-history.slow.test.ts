import { MvccStore, single } from '@kontiki/mvcc';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { fromLatin1, noopLogger, toLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { AutoCompaction } from './auto-compaction.js';
import { KeptHistory } from './kept-history.js';

const MINUTE = 60_000;
const POLICY = { mode: 'periodic', periodMs: 60 * MINUTE } as const;

/** A store with the compaction of a leader. Whole members would take too long to simulate for a month. */
async function start(clock: ManualClock, disk: MemoryFileSystem, minBytes: number) {
  const backend = await clock.until(openMemoryBackend({ clock }, disk));
  const store = await clock.until(MvccStore.open({ backend, clock }));
  const compactions: number[] = [];
  const compact = async (revision: number): Promise<void> => {
    compactions.push(revision);
    await store.compact(revision).done;
  };
  const kept = new KeptHistory(minBytes, POLICY, {
    ...{ clock, store, logger: noopLogger, database: backend },
    quota: { limitBytes: 2 ** 31 },
    trouble: { has: () => false },
    consensus: { isLearner: false, compact: ({ revision }) => compact(revision) },
  });
  const schedule = new AutoCompaction(POLICY, {
    ...{ clock, compact, logger: noopLogger },
    revision: () => store.revision,
    isFull: () => false,
    trim: kept.trim.bind(kept),
  });
  schedule.start();
  return {
    store,
    compactions,
    async pass(minutes: number): Promise<void> {
      for (let passed = 0; passed < minutes; passed += 2) {
        clock.advanceSync(2 * MINUTE);
        await clock.advance(0);
      }
    },
    async stop(): Promise<void> {
      schedule.stop();
      kept.stop();
      await clock.until(store.close().then(() => backend.close()));
    },
  };
}

it('a setting that was changed 30 days and several restarts ago can be compared and restored', async () => {
  const [clock, disk] = [new ManualClock(), new MemoryFileSystem()];
  let member = await start(clock, disk, 64 * 2 ** 20);
  const { revision } = member.store.put('setting', fromLatin1('old'));
  member.store.put('setting', fromLatin1('new'));
  for (let hour = 1; hour <= 30 * 24; hour++) {
    member.store.put(`other/${hour % 7}`, new Uint8Array(1000));
    await member.pass(60);
    if (hour % 100 !== 0) continue;
    await member.stop();
    member = await start(clock, disk, 64 * 2 ** 20);
  }
  const read = (at: number): Uint8Array => member.store.range(single('setting'), { revision: at }).kvs[0]!.value;
  expect([read(revision), read(0)].map((value) => toLatin1(value))).toEqual(['old', 'new']);
  member.store.put('setting', read(revision));
  expect(toLatin1(read(0))).toBe('old');
  await member.stop();
});

it('drops only the oldest history, however large the current keys are', async () => {
  const { store, pass, stop } = await start(new ManualClock(), new MemoryFileSystem(), 100_000);
  for (let i = 0; i < 10; i++) store.put('old', new Uint8Array(100_000));
  const { revision } = store.put('setting', new Uint8Array(10));
  for (let i = 0; i < 100; i++) store.put(i % 2 === 0 ? 'setting' : `large/${i}`, new Uint8Array(i % 2 ? 50_000 : 10));
  await pass(180);
  expect(store.compactedRevision).toBeGreaterThanOrEqual(revision - 2);
  expect(store.compactedRevision).toBeLessThan(revision + 50);
  await stop();
});

it('a busy store keeps its retention, with one compaction in each period', async () => {
  const { store, compactions, pass, stop } = await start(new ManualClock(), new MemoryFileSystem(), 10_000);
  for (let step = 1; step <= 80; step++) {
    if (step === 36) compactions.length = 0;
    for (let i = 0; i < 10; i++) store.put('key', new Uint8Array(1000));
    await pass(6);
    expect(store.compactedRevision).toBeLessThanOrEqual(Math.max(1, store.revision - 100));
  }
  expect(compactions).toEqual([301, 401, 501, 601, 701]);
  await stop();
});
