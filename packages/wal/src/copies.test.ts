import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { checkOneHistory, mayBeCutShort, readWal, Wal, type WalOptions } from './index.js';

function optionsOn(fileSystem: MemoryFileSystem): WalOptions {
  return { fileSystem, directory: '/log', clock: new ManualClock(), head: () => [], segmentBytes: 4000 };
}

async function append(wal: Wal, from: number, to: number): Promise<void> {
  for (let position = from; position < to; position++) {
    await wal.append([{ type: 2, data: new Uint8Array(500).fill(1) }], { sync: true, nextPosition: position + 1 });
  }
}

it('segments with another suffix are not part of the log', async () => {
  const disk = new MemoryFileSystem();
  const options = { ...optionsOn(disk), suffix: '.ours.wal' };
  const wal = await Wal.create(options);
  await append(wal, 0, 10);
  await wal.close();
  expect(disk.paths().map((path) => path.slice(-9))).toEqual(['.ours.wal', '.ours.wal']);
  await expect(readWal(optionsOn(disk))).rejects.toMatchObject({ code: 'WAL_MISSING' });
  disk.alter('/log/0000000000000007-0000000000000000.wal', () => Uint8Array.of(1));
  let count = 0;
  for await (const _ of await readWal(options)) count++;
  expect(count).toBe(10);
});

it('a copy that was put back beside later segments is found, and reserved space alone is no such copy', async () => {
  const disk = new MemoryFileSystem();
  const wal = await Wal.create(optionsOn(disk));
  await append(wal, 0, 3);
  const first = disk.paths()[0]!;
  const copy = disk.contents(first);
  await append(wal, 3, 20);
  await wal.close();
  disk.alter(first, (bytes) => Uint8Array.of(...bytes, ...new Uint8Array(1000)));
  await checkOneHistory(optionsOn(disk));
  disk.alter(first, () => copy);
  await expect(checkOneHistory(optionsOn(disk))).rejects.toMatchObject({ code: 'WAL_CORRUPT', file: first });
});

it('a log may be cut short if its last segment is full or ends within a record', async () => {
  const disk = new MemoryFileSystem();
  const options = optionsOn(disk);
  const wal = await Wal.create(options);
  await append(wal, 0, 10);
  await wal.close();
  const last = disk.paths().at(-1)!;
  expect(await mayBeCutShort(options)).toBe(false);
  disk.alter(last, (bytes) => bytes.slice(0, 700));
  expect(await mayBeCutShort(options)).toBe(true);
  await disk.remove(last);
  expect(await mayBeCutShort(options)).toBe(true);
});
