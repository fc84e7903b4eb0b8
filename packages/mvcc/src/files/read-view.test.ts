import { toLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { openReadView } from '../adapters/file-backend.js';
import type { Backend, BackendContent } from '../backend/backend.js';
import { rowsOf, tablesOf } from '../backend/rows.js';
import { openMemoryBackend } from '../testing/memory-backend.js';

async function listed(content: BackendContent): Promise<string[]> {
  const rows: string[] = [];
  for (const table of [...tablesOf(content)].sort()) {
    for await (const records of rowsOf(content, table)) {
      for (const [key, value] of records) rows.push(`${table} ${toLatin1(key)}=${toLatin1(value)}`);
    }
  }
  return rows;
}

const step = fc.oneof(
  { weight: 6, arbitrary: fc.record({ kind: fc.constant('add' as const), length: fc.nat(3000) }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('drop' as const), which: fc.nat() }) },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant('row' as const),
      table: fc.constantFrom('lease', 'auth'),
      key: fc.uint8Array({ maxLength: 2 }),
      value: fc.option(fc.uint8Array({ maxLength: 50 })),
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('commit' as const) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('defragment' as const) }) },
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

async function take(backend: Backend, kept: number[], steps: readonly Step[]): Promise<void> {
  for (const one of steps) {
    const { next } = backend.history;
    if (one.kind === 'add') {
      backend.history.add(next + 1, 0, one.length % 7 === 0, one.length).fill(next);
      kept.push(next);
    } else if (one.kind === 'drop') {
      if (kept.length > 0) backend.history.drop(kept.splice(one.which % kept.length, 1)[0]!);
    } else if (one.kind === 'row') {
      if (one.value === null) backend.delete(one.table, one.key);
      else backend.put(one.table, one.key, one.value);
    } else if (one.kind === 'commit') await backend.commit();
    else await backend.defragment();
  }
}

it('tells the size of its files that exist only for it', async () => {
  const disk = new MemoryFileSystem();
  const backend = await openMemoryBackend({ clock: new ManualClock(), segmentBytes: 20_000 }, disk);
  const sizeOnDisk = (): number => disk.paths().reduce((sum, path) => sum + disk.contents(path).length, 0);
  for (let i = 0; i < 100; i++) {
    backend.history.add(i + 2, 0, false, 1000).fill(i);
    await backend.commit();
  }
  const { replacedBytes, release } = await backend.readView();
  expect(replacedBytes()).toBe(0);
  for (let i = 0; i < 90; i++) backend.history.drop(i);
  await backend.defragment();
  const [replaced, before] = [replacedBytes(), sizeOnDisk()];
  expect(replaced).toBeGreaterThan(90_000);
  release();
  await new Promise(setImmediate);
  // The index at the end of each file is not counted.
  expect((before - sizeOnDisk()) / replaced).toBeCloseTo(1, 2);
  await backend.close();
});

it('shows the state as of the call, whatever changes meanwhile', async () => {
  await fc.assert(
    fc.asyncProperty(
      fc.array(step, { maxLength: 60 }),
      fc.array(step, { maxLength: 60 }),
      fc.array(step, { maxLength: 60 }),
      async (before, beside, after) => {
        const disk = new MemoryFileSystem();
        const backend = await openMemoryBackend({ clock: new ManualClock(), segmentBytes: 20_000 }, disk);
        const kept: number[] = [];
        await take(backend, kept, before);
        const expected = await listed(backend);
        const viewing = backend.readView();
        await take(backend, kept, beside);
        const { view, release } = await viewing;
        const content = await openReadView(disk, structuredClone(view));
        release();
        await take(backend, kept, after);
        const shown = await listed(content);
        expect(shown).toEqual(expected);
        // A view can be read several times.
        expect(await listed(content)).toEqual(shown);
        await content.close();
        await backend.close();
      },
    ),
    { numRuns: 200 },
  );
});
