import { crc32 } from 'node:zlib';
import type { File } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { openMemoryBackend } from '../../testing/memory-backend.js';
import { encodeCommit } from '../format/commit.js';
import { encodeFileHeader } from '../format/file-header.js';
import { FRAME_HEADER_BYTES } from '../format/frame.js';
import { CHUNK_BYTES } from '../format/frame-chunks.js';
import { readLastFile } from './last-file.js';

const checksum = (bytes: Uint8Array): number => crc32(bytes);

function fileOf(bytes: Uint8Array, readSizes: number[] = []): File {
  const read: File['read'] = async (into, position) => {
    readSizes.push(into.buffer.byteLength);
    const part = bytes.subarray(position, position + into.length);
    into.set(part);
    return part.length;
  };
  return { path: '/file', size: async () => bytes.length, read } as File;
}

it('reads a large file through a small buffer, also with a long frame and a torn end', async () => {
  const [clock, disk] = [new ManualClock(), new MemoryFileSystem()];
  const backend = await openMemoryBackend({ clock }, disk);
  for (let main = 1; main <= 80; main++) {
    backend.history.add(main, 0, false, main === 40 ? CHUNK_BYTES + 1 : CHUNK_BYTES / 8).fill(main);
    await backend.commit();
  }
  const bytes = disk.contents(disk.paths().find((path) => path.endsWith('.kvs'))!).slice();
  await backend.close();

  const readSizes: number[] = [];
  expect(await readLastFile(fileOf(bytes, readSizes), checksum)).toMatchObject({ next: 81 });
  expect(await readLastFile(fileOf(bytes.subarray(0, -1), readSizes), checksum)).toMatchObject({ next: 80 });
  expect(Math.max(...readSizes)).toBeLessThan(bytes.length / 4);

  await using reopened = await openMemoryBackend({ clock }, disk);
  for (let ordinal = 1; ordinal <= 80; ordinal++) expect(reopened.history.read(ordinal).at(-1)).toBe(ordinal);
});

it('detects damage of durable bytes by a commit on the boundary of two reads', async () => {
  const head = [encodeFileHeader(1, checksum), encodeCommit(0, [], checksum)];
  for (let gap = CHUNK_BYTES - FRAME_HEADER_BYTES; gap <= CHUNK_BYTES + 2; gap++) {
    const bytes = Buffer.concat([...head, new Uint8Array(gap), encodeCommit(gap, [], checksum)]);
    await expect(readLastFile(fileOf(bytes), checksum)).rejects.toMatchObject({ code: 'CORRUPT' });
  }
});
