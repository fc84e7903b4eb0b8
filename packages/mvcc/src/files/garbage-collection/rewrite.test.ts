import { Deferred } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Backend } from '../../backend/backend.js';
import { openMemoryBackend } from '../../testing/memory-backend.js';

const VERSIONS = 1_000;
/** Mostly some KiB; a few are larger than a memory page. */
const lengthOf = (ordinal: number): number => (ordinal % 97 === 0 ? 80_000 : (ordinal * 7919) % 9_000);
const isDropped = (ordinal: number): boolean => ordinal % 3 === 0;
const contentOf = (ordinal: number): Buffer => Buffer.alloc(lengthOf(ordinal), `${ordinal} `);

function expectAll({ history }: Backend): void {
  for (let ordinal = 1; ordinal <= VERSIONS; ordinal++) {
    if (!isDropped(ordinal)) expect(Buffer.from(history.read(ordinal)).equals(contentOf(ordinal))).toBe(true);
  }
}

it('preserves all other versions, over many memory pages', async () => {
  const disk = new MemoryFileSystem();
  const options = { clock: new ManualClock() };
  const backend = await openMemoryBackend(options, disk);
  for (let ordinal = 1; ordinal <= VERSIONS; ordinal++) {
    backend.history.add(ordinal + 1, 0, false, lengthOf(ordinal)).set(contentOf(ordinal));
  }
  await backend.commit();
  for (let ordinal = 1; ordinal <= VERSIONS; ordinal++) if (isDropped(ordinal)) backend.history.drop(ordinal);
  const before = backend.sizeBytes();
  await backend.defragment();
  expect(backend.sizeBytes()).toBeLessThan(0.8 * before);
  expectAll(backend);
  await backend.close();
  const reopened = await openMemoryBackend(options, disk);
  expectAll(reopened);
  await reopened.close();
});

it('leaves no dropped version and no replaced row in any file, however few they are', async () => {
  const step = fc.tuple(fc.constantFrom('add', 'add', 'drop', 'row', 'reopen', 'defragment'), fc.nat(20_000));
  await fc.assert(
    fc.asyncProperty(fc.array(step, { maxLength: 40, size: 'max' }), async (steps) => {
      const disk = new MemoryFileSystem();
      const options = { clock: new ManualClock(), segmentBytes: 50_000 };
      let backend = await openMemoryBackend(options, disk);
      const live = new Map<number | 'row', string>();
      const gone: string[] = [];
      const forget = (name: number | 'row'): void => {
        if (live.has(name)) gone.push(live.get(name)!);
        live.delete(name);
      };
      for (const [i, [kind, size]] of [...steps, ['defragment', 0] as const].entries()) {
        const text = `<secret ${i}>`;
        if (kind === 'add') {
          live.set(backend.history.next, text);
          backend.history.add(i + 2, 0, false, text.length + size).set(Buffer.from(text.padEnd(text.length + size)));
        } else if (kind === 'drop') {
          const ordinal = [...live.keys()][size % live.size];
          if (typeof ordinal !== 'number') continue;
          backend.history.drop(ordinal);
          forget(ordinal);
        } else if (kind === 'row') {
          forget('row');
          live.set('row', text);
          backend.put('users', Buffer.from('root'), Buffer.from(text));
          await backend.commit();
        } else if (kind === 'reopen') {
          await backend.close();
          backend = await openMemoryBackend(options, disk);
        } else {
          await options.clock.until(backend.defragment());
          const files = disk.paths().map((path) => Buffer.from(disk.contents(path)));
          expect(gone.filter((each) => files.some((file) => file.includes(each)))).toEqual([]);
        }
      }
      for (const [ordinal, text] of live)
        if (ordinal !== 'row') expect(String(Buffer.from(backend.history.read(ordinal)))).toContain(text);
      await backend.close();
    }),
    { numRuns: 50 },
  );
});

it('removes replaced files before it is closed', async () => {
  const disk = new MemoryFileSystem();
  const backend = await openMemoryBackend({ clock: new ManualClock() }, disk);
  for (let ordinal = 1; ordinal <= 100; ordinal++) backend.history.add(ordinal + 1, 0, false, 1_000);
  await backend.commit();
  for (let ordinal = 1; ordinal <= 50; ordinal++) backend.history.drop(ordinal);
  const removed = new Deferred<void>();
  const removing = new Deferred<void>();
  disk.before = ({ kind }) => {
    if (kind !== 'remove') return undefined;
    removing.resolve();
    return removed.promise;
  };
  void backend.defragment();
  await removing.promise;
  let isClosed = false;
  const closed = backend.close().then(() => (isClosed = true));
  for (let turns = 0; turns < 20; turns++) await new Promise((resolve) => setImmediate(resolve));
  expect(isClosed).toBe(false);
  removed.resolve();
  await closed;
});

it('forgets no version that is dropped at any step of a rewrite', async () => {
  const disk = new MemoryFileSystem();
  const options = { clock: new ManualClock() };
  const backend = await openMemoryBackend(options, disk);
  const left = new Set<number>();
  for (let ordinal = 1; ordinal <= 100_000; ordinal++) {
    backend.history.add(ordinal + 1, 0, false, 10);
    left.add(ordinal);
  }
  await backend.commit();
  let next = 1;
  const drop = (count: number): void => {
    for (const end = next + 2 * count; next < end && left.delete(next); next += 2) backend.history.drop(next);
  };
  drop(10_000);
  disk.before = ({ kind }) => void (kind === 'rename' || kind === 'datasync' ? drop(4_200) : drop(10));
  await backend.defragment();
  disk.before = () => undefined;
  expect(next).toBeLessThan(100_000);
  const scanned = async ({ history }: Backend): Promise<number[]> => {
    const ordinals: number[] = [];
    for await (const run of history.scan()) while (run.next()) ordinals.push(run.ordinal);
    return ordinals;
  };
  expect(await scanned(backend)).toEqual([...left]);
  await backend.close();
  const reopened = await openMemoryBackend(options, disk);
  expect(await scanned(reopened)).toEqual([...left]);
  await reopened.close();
});

it('keeps the versions of the commit that completes a segment, however long the next segment takes', async () => {
  const disk = new MemoryFileSystem();
  const options = { clock: new ManualClock(), segmentBytes: 4096 };
  const backend = await openMemoryBackend(options, disk);
  const { history } = backend;
  for (let ordinal = 1; ordinal <= 30; ordinal++) history.add(ordinal + 1, 0, false, 100);
  await backend.commit();
  for (let ordinal = 1; ordinal <= 30; ordinal++) history.drop(ordinal);
  history.add(32, 0, false, 1000);
  // Fills the segment, and starts the timer after which garbage is collected.
  await backend.commit();
  history.add(33, 0, false, 10).fill(2);
  const created = new Deferred<void>();
  disk.before = ({ kind, path }) => (kind === 'datasync' && path.includes('00000002') ? created.promise : undefined);
  const committed = backend.commit();
  for (let step = 0; step < 50; step++) await options.clock.advance(20);
  created.resolve();
  await committed;
  for (let step = 0; step < 50; step++) await options.clock.advance(20);
  expect(backend.sizeBytes()).toBeLessThan(4096);
  await backend.close();
  const reopened = await openMemoryBackend(options, disk);
  expect([...reopened.history.read(32)]).toEqual(Array(10).fill(2));
  await reopened.close();
});
