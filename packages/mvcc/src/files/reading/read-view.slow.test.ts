import { Deferred, toLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { openReadView } from '../../adapters/file-backend.js';
import type { Backend, BackendContent, VersionCursor } from '../../backend/backend.js';
import { rowsOf, tablesOf } from '../../backend/rows.js';
import { openMemoryBackend } from '../../testing/memory-backend.js';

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
    fc.property(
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

const CHANGES: readonly string[] = ['write', 'datasync', 'rename', 'syncDirectory'];

async function scanned(scan: AsyncIterable<VersionCursor>): Promise<string[]> {
  const versions: string[] = [];
  for await (const run of scan) {
    while (run.next()) {
      versions.push(`${run.ordinal}@${run.main} ${run.tombstone} ${toLatin1(run.bytes.subarray(run.start, run.end))}`);
    }
  }
  return versions;
}

it('a view and a scan show all versions while a commit is stuck at any of its operations', async () => {
  const steps = fc.array(step, { maxLength: 60, size: 'max' });
  const scanOptions = fc.record({
    fromMain: fc.nat(40),
    chunkBytes: fc.constantFrom(1, 30_000, 1 << 20),
    passing: fc.boolean(),
  });
  await fc.assert(
    fc.property(steps, fc.nat(12), steps, steps, scanOptions, async (before, passed, stuck, after, options) => {
      const disk = new MemoryFileSystem();
      const clock = new ManualClock();
      const backend = await openMemoryBackend({ clock, segmentBytes: 20_000, cacheBytes: 0 }, disk);
      const kept: number[] = [];
      const model = new Map<number, string>();
      const started: Promise<void>[] = [];
      const run = async (all: readonly Step[]): Promise<void> => {
        for (const one of all) {
          const { next } = backend.history;
          started.push(take(backend, kept, [one]));
          if (one.kind === 'add') {
            model.set(
              next,
              `${next}@${next + 1} ${one.length % 7 === 0} ${toLatin1(new Uint8Array(one.length).fill(next))}`,
            );
          } else if (one.kind === 'commit' || one.kind === 'defragment') await new Promise(setImmediate);
        }
      };
      const modelFrom = (main: number): string[] => kept.filter((at) => at + 1 >= main).map((at) => model.get(at)!);
      await run(before);
      const space = new Deferred<void>();
      let changes = 0;
      disk.before = ({ kind }) => (CHANGES.includes(kind) && changes++ >= passed ? space.promise : undefined);
      await run(stuck);

      const [all, some] = [modelFrom(0), modelFrom(options.fromMain)];
      const [viewing, early, late] = [backend.readView(), backend.history.scan(options), backend.history.scan(options)];
      await run(after);
      const { view, release } = await viewing;
      const content = await openReadView(disk, structuredClone(view));
      expect(await scanned(early)).toEqual(some);
      expect(await scanned(content.history.scan())).toEqual(all);
      expect(await scanned(content.history.scan(options))).toEqual(some);
      await content.close();

      space.resolve();
      await clock.until(Promise.all([...started, backend.defragment()]));
      const reopened = await openReadView(disk, view);
      expect(await scanned(reopened.history.scan())).toEqual(all);
      expect(await scanned(late)).toEqual(some);
      await reopened.close();
      release();
      await backend.close();
      const restarted = await openMemoryBackend({ clock }, disk);
      expect(await scanned(restarted.history.scan())).toEqual(modelFrom(0));
      await restarted.close();
    }),
    { numRuns: 200 },
  );
});
