import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sha256 } from '@kontiki/datadir';
import { type FileBackend, openFileBackend } from '@kontiki/mvcc/files';
import { nodeFileSystem, systemClock } from '@kontiki/std/node';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type SnapshotStream, streamSnapshot } from '../../src/storage/snapshot-stream.js';
import { SnapshotWorker } from '../../src/storage/snapshot-worker.js';

/** Threads run what was built. */
const PROGRAM = readFileSync(new URL('../../dist/snapshot-worker-main.cjs', import.meta.url), 'utf8');
const directory = mkdtempSync(join(tmpdir(), 'kontiki-thread-'));
let backend: FileBackend;

beforeAll(async () => {
  backend = await openFileBackend({ fileSystem: nodeFileSystem, directory, clock: systemClock });
  // More than may be under way at a time.
  for (let i = 1; i <= 3000; i++) backend.history.add(i + 1, 0, i % 50 === 0, 4000).fill(i);
  for (let i = 1; i < 500; i++) backend.history.drop(i * 3);
  for (let i = 0; i < 3000; i++) backend.put('lease', Buffer.from(`lease ${i}`), Buffer.from([i & 255]));
});

afterAll(async () => {
  await backend.close();
  rmSync(directory, { recursive: true });
});

async function read({ sizeBytes, chunks, sha256: digest }: Omit<SnapshotStream, 'release'>): Promise<string> {
  const hash = createHash('sha256');
  let bytes = 0;
  for await (const chunk of chunks) {
    hash.update(chunk);
    bytes += chunk.length;
  }
  expect(bytes).toBe(sizeBytes);
  const all = hash.digest('hex');
  expect(Buffer.from(digest()).toString('hex')).toBe(all);
  return all;
}

it('makes the same snapshots as the thread that asks, one after another', async () => {
  const thread = new SnapshotWorker(PROGRAM);
  for (let i = 0; i < 3; i++) {
    const { view, release } = await backend.readView();
    const here = await streamSnapshot(nodeFileSystem, view, sha256());
    const expected = await read(here);
    await here.release();
    expect(await read(await thread.stream(view))).toBe(expected);
    expect(thread.isIdle).toBe(true);
    release();
    backend.put('lease', Buffer.from('one more'), Buffer.from([i]));
  }
  await thread.end();
});

it('is not to be used again when it was left before the end', async () => {
  const thread = new SnapshotWorker(PROGRAM);
  const { view, release } = await backend.readView();
  for await (const chunk of (await thread.stream(view)).chunks) {
    expect(chunk.length).toBeGreaterThan(0);
    break;
  }
  expect(thread.isIdle).toBe(false);
  await thread.end();
  release();
});

it('says what is wrong with the files', async () => {
  const thread = new SnapshotWorker(PROGRAM);
  const { view, release } = await backend.readView();
  await expect(thread.stream({ ...view, directory: `${directory}/gone` })).rejects.toThrow(/ENOENT/);
  await thread.end();
  release();
});
