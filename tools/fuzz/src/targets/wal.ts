import type { Clock } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { type OpenOptions, Wal, WalError } from '@kontiki/wal';
import { refusal, type Target } from '../target.js';

const DIRECTORY = '/wal';
const SEGMENT_BYTES = 4096;
const FILE = `${DIRECTORY}/0000000000000000-0000000000000000.wal`;
const clock: Clock = {
  now: () => 0,
  monotonic: () => 0,
  after: () => ({ cancel() {} }),
  every: () => ({ cancel() {} }),
};
const options = (fileSystem: MemoryFileSystem): OpenOptions => ({
  fileSystem,
  directory: DIRECTORY,
  clock,
  lock: false,
  head: () => [{ type: 1, data: Buffer.from('head') }],
  // Segments are preallocated; with the usual size, that would take most of the time.
  segmentBytes: SEGMENT_BYTES,
});

async function log(lengths: readonly number[]): Promise<Uint8Array> {
  const disk = new MemoryFileSystem();
  const wal = await Wal.create({ ...options(disk), lock: false });
  for (const length of lengths) {
    await wal.append([{ type: 2, data: new Uint8Array(length).fill(length) }], { sync: true, nextPosition: 0 });
  }
  await wal.close();
  return disk.contents(FILE);
}

/** A damaged log. If it opens, it must accept a record and contain it when it is opened again. */
export const wal: Target = {
  name: 'wal',
  seeds: () => Promise.all([log([]), log([5]), log([1, 600, 0, 7]), log([100, 100, 100, 100])]),
  async run(bytes) {
    const disk = new MemoryFileSystem();
    disk.alter(FILE, () => Uint8Array.from(bytes));
    try {
      const before = await read(disk, Buffer.from('more'));
      const after = await read(disk, undefined);
      if (after !== before + 1) throw new Error(`${before} records and one more are ${after}`);
    } catch (error) {
      refusal(error, WalError);
    }
  },
};

/** @returns the number of records */
async function read(disk: MemoryFileSystem, more: Uint8Array | undefined): Promise<number> {
  const { wal: opened, records } = await Wal.open({ ...options(disk), lock: false });
  let count = 0;
  try {
    for await (const _ of records) count++;
    if (more !== undefined) await opened.append([{ type: 2, data: more }], { sync: true, nextPosition: 0 });
  } finally {
    await opened.close();
  }
  return count;
}
