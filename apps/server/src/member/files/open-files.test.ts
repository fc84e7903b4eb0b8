import {
  appliedIn,
  type DataDir,
  databaseDirOf,
  findDatabase,
  MetaTable,
  type RecoveredRaftLog,
  removeDatabaseDir,
} from '@kontiki/datadir';
import { findFileBackend } from '@kontiki/mvcc/internal';
import { noopLogger, toLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import type { MemberDependencies } from '../context/dependencies.js';
import { openDatabase } from './open-files.js';

const SNAP = '/data/member/snap';
const OLD = `${SNAP}/kontiki-db`;
const RECEIVED = databaseDirOf(SNAP, 10);
/** Starts after the snapshot at index 10. */
const LOG: RecoveredRaftLog = {
  metadata: { nodeId: 1n, clusterId: 2n },
  snapshot: { index: 10, term: 1, confState: { voters: [1n], learners: [] } },
  entries: [{ index: 11, term: 1, kind: 'normal', data: new Uint8Array(0) }],
};

function worldOn(disk: MemoryFileSystem): MemberDependencies {
  const removeFiles = async (directory: string): Promise<void> => {
    for (const path of disk.paths()) if (path.startsWith(`${directory}/`)) await disk.remove(path);
  };
  return {
    fileSystem: disk,
    findBackend: (directory: string) =>
      findFileBackend({ fileSystem: disk, directory, clock: new ManualClock(), segmentBytes: 300 }),
    removeDatabase: (directory: string) => removeDatabaseDir(disk, directory, removeFiles),
    logger: () => noopLogger,
  } as unknown as MemberDependencies;
}

/** A member that has just installed a snapshot, with both databases. Each has several files. */
async function twoDatabases(): Promise<MemoryFileSystem> {
  const disk = new MemoryFileSystem();
  const world = worldOn(disk);
  for (const [path, applied] of [
    [OLD, 5],
    [RECEIVED, 10],
  ] as const) {
    const backend = await (await world.findBackend(path, () => {})).open();
    for (let index = 1; index <= applied; index++) {
      backend.history.add(index + 1, 0, false, 100).fill(65);
      new MetaTable(backend).saveApplied({ index, term: 1 });
      await backend.commit({ sync: true });
    }
    await backend.close();
  }
  return disk;
}

async function open(disk: MemoryFileSystem): ReturnType<typeof openDatabase> {
  const world = worldOn(disk);
  const dataDir = { snap: SNAP, wal: '/data/member/wal' } as DataDir;
  return openDatabase(world, dataDir, await findDatabase(world, dataDir, LOG, () => {}));
}
const photograph = (disk: MemoryFileSystem): string[] =>
  disk.paths().map((path) => `${path} ${toLatin1(disk.contents(path))}`);

it('a superseded database with any missing files does not prevent a start', async () => {
  const names = (await twoDatabases()).paths().filter((path) => path.startsWith(`${OLD}/`));
  expect(names.length).toBeGreaterThan(2);
  for (let removed = 0; removed < 2 ** names.length; removed++) {
    const disk = await twoDatabases();
    for (const [i, path] of names.entries()) if ((removed & (1 << i)) !== 0) await disk.remove(path);
    const { backend, path } = await open(disk);
    expect([path, appliedIn(backend).index]).toEqual([RECEIVED, 10]);
    expect(disk.paths().filter((path) => !path.startsWith(`${RECEIVED}/`))).toEqual([]);
    await backend.close();
  }
});

it('a missing file of the database in use is an error, and nothing is changed', async () => {
  const names = (await twoDatabases()).paths().filter((path) => path.startsWith(`${RECEIVED}/`));
  for (const name of names) {
    const disk = await twoDatabases();
    await disk.remove(name);
    const before = photograph(disk);
    await expect(open(disk)).rejects.toMatchObject({ name: 'DataDirError', message: expect.stringContaining(SNAP) });
    expect(photograph(disk)).toEqual(before);
  }
});
