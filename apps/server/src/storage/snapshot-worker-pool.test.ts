import type { ReadView } from '@kontiki/mvcc/files';
import { EMPTY } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { createSnapshotBuilder } from './snapshot-worker-pool.js';

const MIB = 2 ** 20;
const VIEW: ReadView = { directory: '/none', segments: [], endOrdinal: 0, rows: [] };

function setUp(spareMebibytes: number) {
  const clock = new ManualClock();
  const memory = { processSpareBytes: spareMebibytes * MIB, poll: () => memory };
  const threads = { running: 0 };
  const build = createSnapshotBuilder(clock, () => {
    threads.running++;
    return {
      isIdle: true,
      stream: async () => ({ sizeBytes: 1, chunks: (async function* () {})(), sha256: () => EMPTY }),
      end: async () => void threads.running--,
    };
  });
  return { clock, memory, threads, open: () => build(VIEW, memory) };
}

it.each([
  [20, 0],
  [70, 2],
  [1000, 4],
])('with %i MiB to spare, %i of six snapshots get a thread, and all are made', async (spare, expected) => {
  const { threads, open } = setUp(spare);
  const snapshots = await Promise.all(Array.from({ length: 6 }, open));
  expect(threads.running).toBe(expected);
  for (const { sizeBytes } of snapshots) expect(sizeBytes).toBeGreaterThan(0);
  for (const snapshot of snapshots) await snapshot.release();
});

it('an idle thread ends when memory becomes short', async () => {
  const { clock, memory, threads, open } = setUp(1000);
  const [first, second] = [await open(), await open()];
  await first.release();
  await clock.advance(10_000);
  expect(threads.running).toBe(2);
  memory.processSpareBytes = -1;
  await second.release();
  expect(threads.running).toBe(1);
  await clock.advance(100);
  expect(threads.running).toBe(0);
});
