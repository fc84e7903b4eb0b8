import { findFileBackend } from '@kontiki/mvcc/internal';
import type { Entry } from '@kontiki/raft';
import { noopLogger } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { MetaTable } from '../tables/meta.js';
import { type FoundMember, findMember } from './find-member.js';

const confState = { voters: [1n], learners: [] };
const entries = Array.from(
  { length: 20 },
  (_, i): Entry => ({ index: i + 1, term: 2, kind: 'normal', data: new Uint8Array(1000).fill(i) }),
);

it.each([0, 2, 15, 20])('of a long log, only the entries after the applied index %i are loaded', async (applied) => {
  const [fileSystem, clock] = [new MemoryFileSystem(), new ManualClock()];
  await fileSystem.makeDirectory('/snap');
  const find = (maxEntryBytes: number): Promise<FoundMember> =>
    findMember(
      {
        fileSystem,
        logger: () => noopLogger,
        findBackend: (directory) => findFileBackend({ fileSystem, directory, clock }),
      },
      { snap: '/snap', wal: '/wal' },
      {
        fileSystem,
        founding: async () => ({ memberId: 1n, clusterId: 2n, members: [] }),
        wal: { clock },
        maxSegments: 1,
        maxEntryBytes,
        fail: () => {},
      },
    );
  const written = await find(Infinity);
  await written.raftLog.append({ entries, hardState: { term: 2, vote: 1n, commit: 10 }, mustSync: true });
  const backend = await written.databases.inUse.found.open();
  if (applied > 0) {
    new MetaTable(backend).saveApplied({ index: applied, term: 2 });
    new MetaTable(backend).saveConfState(confState);
  }
  await Promise.all([backend.close(), written.wal.close()]);

  // The second start finds the mark that the first one wrote.
  for (const maxEntryBytes of [5000, Infinity]) {
    const { log, databases, wal, alignLog } = await find(maxEntryBytes);
    expect(log.entries.map((entry) => ({ ...entry, data: new Uint8Array(entry.data) }))).toEqual(
      entries.slice(applied),
    );
    expect(log.snapshot?.index ?? 0).toBe(applied);
    expect(log.hardState).toEqual({ term: 2, vote: 1n, commit: Math.max(10, applied) });
    await alignLog();
    await Promise.all([databases.inUse.found.close(), wal.close()]);
  }
});
