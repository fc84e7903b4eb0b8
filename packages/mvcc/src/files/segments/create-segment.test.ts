import { fromLatin1, toLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import type { FileBackend } from '../../adapters/file-backend.js';
import { openMemoryBackend } from '../../testing/memory-backend.js';

const ROWS = 3500;

/** Its time passes with every look, so that every time slice is over at once. */
class BusyClock extends ManualClock {
  #looks = 0;

  override monotonic(): number {
    return super.monotonic() + 10 * this.#looks++;
  }
}

const clock = new BusyClock();
const open = (disk: MemoryFileSystem): Promise<FileBackend> => openMemoryBackend({ clock, segmentBytes: 1000 }, disk);
const rowKey = (i: number): Uint8Array => fromLatin1(`row ${i}`);
const files = (disk: MemoryFileSystem): string[] => disk.paths().filter((path) => path.endsWith('.kvs'));

async function filled(disk: MemoryFileSystem): Promise<FileBackend> {
  const backend = await open(disk);
  for (let i = 0; i < ROWS; i++) backend.put('t', rowKey(i), fromLatin1('first'));
  await clock.until(backend.commit());
  return backend;
}

it('very many rows are written to a new segment in slices, as of its beginning', async () => {
  const disk = new MemoryFileSystem();
  const backend = await filled(disk);
  let isDone = false;
  const done = backend.defragment().then(() => {
    isDone = true;
  });
  let turns = 0;
  for (; !isDone; turns++) {
    backend.put('t', rowKey(turns), fromLatin1('second'));
    await clock.until(new Promise<void>((resolve) => clock.after(1, resolve)));
  }
  await done;
  expect(turns).toBeGreaterThan(3);
  await clock.until(backend.close());
  const again = await open(disk);
  for (let i = 0; i < ROWS; i++) {
    expect(toLatin1(again.get('t', rowKey(i))!)).toBe(i < turns ? 'second' : 'first');
  }
  await clock.until(again.close());
});

it('a segment that begins with very many rows is not replaced by the next commits, also after it was opened', async () => {
  const disk = new MemoryFileSystem();
  let backend = await filled(disk);
  await clock.until(backend.defragment());
  const before = files(disk);
  for (let restarts = 0; restarts < 3; restarts++) {
    for (let i = 0; i < 5; i++) {
      backend.put('t', rowKey(i), fromLatin1('second'));
      await clock.until(backend.commit());
    }
    expect(files(disk)).toEqual(before);
    await clock.until(backend.close());
    backend = await open(disk);
  }
  await clock.until(backend.close());
});
