import { Deferred } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import type { VersionCursor } from '../../backend/backend.js';
import { openMemoryBackend } from '../../testing/memory-backend.js';

async function ordinalsOf(scan: AsyncIterable<VersionCursor>): Promise<number[]> {
  const ordinals: number[] = [];
  for await (const run of scan) while (run.next()) ordinals.push(run.ordinal);
  return ordinals;
}

it('shows no later version of the same extent while the next commit is being written', async () => {
  const disk = new MemoryFileSystem();
  const backend = await openMemoryBackend({ clock: new ManualClock() }, disk);
  const written = new Deferred<void>();
  let later: Promise<void> | undefined;
  disk.before = ({ kind }) => {
    if (kind !== 'write') return;
    if (later !== undefined) return written.promise;
    // In the same extent as the first.
    backend.history.add(3, 0, false, 10);
    later = backend.commit();
  };
  backend.history.add(2, 0, false, 10);
  const scan = backend.history.scan();
  await backend.commit();
  expect(await ordinalsOf(scan)).toEqual([1]);
  written.resolve();
  await later;
  expect(await ordinalsOf(backend.history.scan())).toEqual([1, 2]);
  await backend.close();
});

it('skips few dropped versions in one step', async () => {
  const backend = await openMemoryBackend({ clock: new ManualClock() });
  for (let ordinal = 1; ordinal <= 50_000; ordinal++) backend.history.add(ordinal + 1, 0, false, 10);
  for (let ordinal = 1; ordinal < 50_000; ordinal++) backend.history.drop(ordinal);
  let steps = 0;
  for await (const _ of backend.history.scan()) steps++;
  expect(steps).toBeGreaterThanOrEqual(10);
  expect(await ordinalsOf(backend.history.scan())).toEqual([50_000]);
  await backend.close();
});
