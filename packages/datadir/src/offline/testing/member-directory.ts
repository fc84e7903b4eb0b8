import type { Member } from '@kontiki/cluster';
import { MvccStore } from '@kontiki/mvcc';
import { openFileBackend } from '@kontiki/mvcc/files';
import { nodeFileSystem } from '@kontiki/std/node';
import { ManualClock } from '@kontiki/std/testing';
import { bootstrap } from '../../log/open-log.js';
import { MembersTable } from '../../tables/members.js';
import { MetaTable } from '../../tables/meta.js';

const member: Member = {
  id: 0x8e9e05c52164694dn,
  name: 'default',
  peerUrls: ['http://localhost:2380'],
  clientUrls: [],
  isLearner: false,
};

/** Writes the data directory of a Kontiki that has founded a cluster of its own and was stopped after `fill`. */
export async function writeMemberDirectory<T>(path: string, fill: (store: MvccStore) => Promise<T>): Promise<T> {
  const clock = new ManualClock();
  const { wal } = await bootstrap({
    fileSystem: nodeFileSystem,
    walDirectory: `${path}/member/wal`,
    founding: async () => ({ memberId: member.id, clusterId: 1n, members: [member] }),
    wal: { clock },
    maxSegments: 0,
  });
  await wal.close();
  const backend = await openFileBackend({
    fileSystem: nodeFileSystem,
    directory: `${path}/member/snap/kontiki-db`,
    clock,
  });
  const members = new MembersTable(backend);
  members.saveMember(member);
  members.saveClusterVersion('3.7.0');
  const meta = new MetaTable(backend);
  meta.saveApplied({ index: 1, term: 1 });
  meta.saveConfState({ voters: [member.id], learners: [] });
  const store = await MvccStore.open({ backend, clock, compactionPauseMs: 0 });
  const result = await fill(store);
  await store.close();
  await backend.close();
  return result;
}
