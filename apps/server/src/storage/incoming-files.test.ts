import { databasesUpTo, sha256 } from '@kontiki/datadir';
import { type CopiedPart, openFileBackend, type ReadView, streamCopy } from '@kontiki/mvcc/files';
import { COPY_FORMAT } from '@kontiki/mvcc/internal';
import { Deferred, noopLogger } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { beforeEach, expect, it } from 'vitest';
import { IncomingFiles, KEEP_MS } from './incoming-files.js';

const offer = { format: COPY_FORMAT, sizeBytes: 400_000 };

let source: MemoryFileSystem;
let view: ReadView;
let disk: MemoryFileSystem;
let clock: ManualClock;
let incoming: IncomingFiles;

beforeEach(async () => {
  [source, disk, clock] = [new MemoryFileSystem(), new MemoryFileSystem(), new ManualClock()];
  const backend = await openFileBackend({ fileSystem: source, directory: '/db', clock, segmentBytes: 50_000 });
  for (let i = 0; i < 40; i++) {
    backend.history.add(i + 2, 0, false, 10_000).fill(i);
    await backend.commit();
  }
  ({ view } = await backend.readView());
  await disk.makeDirectory('/snap');
  const removeDatabase = async (directory: string): Promise<void> => {
    for (const path of disk.paths()) if (path.startsWith(`${directory}/`)) await disk.remove(path);
  };
  incoming = new IncomingFiles({
    fileSystem: disk,
    directory: '/snap',
    removeDatabase,
    sha256,
    clock,
    logger: noopLogger,
  });
});

/** @param halfway  called in the middle of the files */
function receive(parts: readonly CopiedPart[] | undefined, halfway?: () => Promise<void>): Promise<number> {
  async function* body(): AsyncGenerator<Uint8Array> {
    let count = 0;
    for await (const chunk of streamCopy(view, { fileSystem: source, clock, createHash: sha256, parts: parts! })) {
      if (++count === 9) await halfway?.();
      yield chunk;
    }
  }
  return incoming.receive(body(), async () => {});
}

async function interrupt(): Promise<void> {
  await expect(receive(await incoming.accept(offer), () => Promise.reject(new Error('cut')))).rejects.toThrow('cut');
  expect(disk.paths()).not.toEqual([]);
}

it('a newer transfer ends one that hangs, and continues its files', async () => {
  const hanging = new Deferred<void>();
  const first = receive(await incoming.accept(offer), () => {
    hanging.resolve();
    return new Promise(() => {});
  });
  const ended = expect(first).rejects.toThrow('a newer snapshot');
  await hanging.promise;
  const parts = await incoming.accept(offer);
  await ended;
  expect(parts).toHaveLength(3);
  expect(await receive(parts)).toBeGreaterThan(400_000);
});

it('the parts count as space, and go when the files do not fit or have another format', async () => {
  await interrupt();
  disk.capacityBytes = 420_000;
  expect(await incoming.accept(offer)).toHaveLength(3);
  expect(await incoming.accept({ ...offer, sizeBytes: 430_000 })).toBeUndefined();
  expect(disk.paths()).toEqual([]);
  await interrupt();
  expect(await incoming.accept({ ...offer, format: COPY_FORMAT + 1 })).toBeUndefined();
  expect(disk.paths()).toEqual([]);
});

it('the parts go when no attempt follows, and when the member stops; a start takes them for unfinished', async () => {
  await interrupt();
  expect((await databasesUpTo(disk, '/snap', 0)).unfinished).toEqual(['/snap/kontiki-db.received.tmp']);
  await clock.advance(KEEP_MS);
  await expect.poll(() => disk.paths()).toEqual([]);
  await interrupt();
  await incoming.stop();
  expect(disk.paths()).toEqual([]);
  await expect(incoming.accept(offer)).rejects.toThrow('stops');
});

it('nothing is continued after a failed fsync, even if the files cannot be removed at once', async () => {
  const failing = async (): Promise<void> => {
    disk.before = ({ kind }) => {
      if (kind === 'datasync' || kind === 'remove') throw new Error('EIO');
    };
  };
  await expect(receive(await incoming.accept(offer), failing)).rejects.toThrow('EIO');
  disk.before = () => {};
  expect(await incoming.accept(offer)).toEqual([]);
});
