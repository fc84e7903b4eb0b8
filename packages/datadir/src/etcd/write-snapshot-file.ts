import type { PersistedMembership } from '@kontiki/cluster';
import { raft, snap } from '@kontiki/proto';
import { crc32c, type FileSystem } from '@kontiki/std';
import { type SnapshotMark, toConfState } from '../log/raft-records.js';
import { encodeV2Store } from './v2-store.js';

/**
 * Writes the `.snap` file of a snapshot, durably. etcd needs one for the last snapshot its log names. It holds the membership; the keys are
 * in the database beside it.
 */
export async function writeSnapshotFile(
  fileSystem: FileSystem,
  directory: string,
  { index, term, confState }: SnapshotMark,
  membership: PersistedMembership,
): Promise<void> {
  const metadata = { index, term, confState: toConfState(confState) };
  const data = raft.Snapshot.encode({ data: encodeV2Store(membership), metadata }).finish();
  const file = await fileSystem.open(`${directory}/${snapshotFileName(metadata)}`, 'create');
  try {
    await file.write([snap.snapshot.encode({ crc: crc32c(data), data }).finish()], 0);
    await file.datasync();
  } finally {
    await file.close();
  }
}

export function snapshotFileName({ term, index }: Pick<SnapshotMark, 'term' | 'index'>): string {
  const hex = (value: number): string => value.toString(16).padStart(16, '0');
  return `${hex(term)}-${hex(index)}.snap`;
}
