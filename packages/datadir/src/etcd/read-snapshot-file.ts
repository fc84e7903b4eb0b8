import { raft, snap } from '@kontiki/proto';
import { crc32c, type FileSystem } from '@kontiki/std';
import type { RecoveredRaftLog } from '../log/raft-log.js';
import type { MembersHistory } from './read-members.js';
import { snapshotFileName } from './write-snapshot-file.js';

/**
 * Reads what the log and the `.snap` file of its last snapshot say about the members. That file may be missing or corrupt: etcd 3.7 does not read
 * it, and earlier ones pass over it.
 */
export async function readMembersHistory(
  fileSystem: FileSystem,
  directory: string,
  { snapshot, entries }: RecoveredRaftLog,
): Promise<MembersHistory> {
  if (snapshot === undefined) return { confState: { voters: [], learners: [] }, entries };
  const file = await readSnapshotFile(fileSystem, `${directory}/${snapshotFileName(snapshot)}`);
  // etcd 3.4 wrote the configuration only into the file.
  const confState = [snapshot.confState, file?.metadata?.confState].find((one) => one?.voters.length);
  return { confState, v2Store: file?.data, entries };
}

/** @returns `undefined` if the file is missing or corrupt */
export async function readSnapshotFile(fileSystem: FileSystem, path: string): Promise<raft.Snapshot | undefined> {
  if (!(await fileSystem.exists(path))) return undefined;
  const file = await fileSystem.open(path, 'read');
  let bytes: Uint8Array;
  try {
    bytes = new Uint8Array(await file.size());
    await file.read(bytes, 0);
  } finally {
    await file.close();
  }
  try {
    const { crc, data } = snap.snapshot.decode(bytes);
    return data.length > 0 && crc32c(data) === crc ? raft.Snapshot.decode(data) : undefined;
  } catch {
    // As corrupt as a file with a wrong checksum.
    return undefined;
  }
}
