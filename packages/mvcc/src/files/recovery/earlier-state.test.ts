import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { type CanReplay, type FileBackend, openFileBackend } from '../../adapters/file-backend.js';

const KEY = Uint8Array.of(1);
const from =
  (first: number): CanReplay =>
  (rows) =>
    rows.get('meta', KEY)![0]! >= first;

function open(fileSystem: MemoryFileSystem, canReplay?: CanReplay): Promise<FileBackend> {
  const options = { fileSystem, directory: '/db', clock: new ManualClock(), segmentBytes: 600 };
  return openFileBackend({ ...options, ...(canReplay && { canReplay }) });
}

async function write(backend: FileBackend, first: number, last: number): Promise<void> {
  for (let step = first; step <= last; step++) {
    backend.history.add(step + 1, 0, false, 100).fill(65);
    backend.put('meta', KEY, Uint8Array.of(step));
    await backend.commit({ sync: true });
  }
}

it('a copy that was put back over later files opens with its own state, if the caller can replay from there', async () => {
  const disk = new MemoryFileSystem();
  const backend = await open(disk);
  await write(backend, 1, 6);
  const copy = disk.paths().map((path) => [path, disk.contents(path)] as const);
  await write(backend, 7, 20);
  await backend.saveIndexCache(backend.history.next, [Uint8Array.of(1)]);
  await backend.close();
  for (const [path, bytes] of copy) disk.alter(path, () => bytes);
  for (const canReplay of [undefined, from(7)]) {
    await expect(open(disk, canReplay)).rejects.toMatchObject({ code: 'CORRUPT' });
  }
  const again = await open(disk, from(6));
  expect([again.get('meta', KEY)![0], again.history.next]).toEqual([6, 7]);
  expect(await again.loadIndexCache(() => {})).toBeUndefined();
  await write(again, 7, 20);
  await again.close();
  await (await open(disk)).close();
});
