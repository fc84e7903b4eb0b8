import { Deferred } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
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

it('removes replaced files before it is closed', async () => {
  const disk = new MemoryFileSystem();
  const backend = await openMemoryBackend({ clock: new ManualClock() }, disk);
  for (let ordinal = 1; ordinal <= 100; ordinal++) backend.history.add(ordinal + 1, 0, false, 1_000);
  await backend.commit();
  for (let ordinal = 1; ordinal <= 50; ordinal++) backend.history.drop(ordinal);
  const removed = new Deferred<void>();
  disk.before = ({ kind }) => (kind === 'remove' ? removed.promise : undefined);
  await backend.defragment();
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
