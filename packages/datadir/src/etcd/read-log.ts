import { equals, type FileSystem } from '@kontiki/std';
import { readWal, type WalRecord } from '@kontiki/wal';
import { RaftLogError, type RecoveredRaftLog, recoverRaftLog } from '../log/raft-log.js';
import {
  checkRecord,
  decodeEntry,
  decodeHardState,
  decodeSnapshotMark,
  ENTRY,
  METADATA,
  SNAPSHOT,
  STATE,
} from '../log/raft-records.js';

type MapRecord = (record: WalRecord) => WalRecord;

/** The size from which on etcd starts the next segment of its log. */
export const ETCD_SEGMENT_BYTES = 64_000_000;

/**
 * Reads the write-ahead log of a stopped etcd member as etcd does on a restart, and changes no file. An incomplete write at the end is ignored,
 * as etcd would truncate it.
 *
 * Memory holds the entries after the last snapshot, as in etcd.
 *
 * @param map  applied to each of these records
 * @throws WalError if the log is missing or corrupt; RaftLogError if entries are missing
 */
export async function readEtcdLog(
  fileSystem: FileSystem,
  directory: string,
  map?: MapRecord,
): Promise<RecoveredRaftLog> {
  return recoverEtcdLog(await readWal({ fileSystem, directory, check: checkRecord }), map);
}

/** @param records  are iterated twice */
export async function recoverEtcdLog(records: AsyncIterable<WalRecord>, map?: MapRecord): Promise<RecoveredRaftLog> {
  return recoverRaftLog(sinceSnapshot(records, await lastSnapshotIndex(records), map));
}

/**
 * Index of the snapshot from which etcd restarts; 0 if there is none. A mark above the commit index does not count: the member stopped while it
 * received that snapshot from its leader.
 */
async function lastSnapshotIndex(records: AsyncIterable<WalRecord>): Promise<number> {
  const marks: number[] = [];
  let commit = 0;
  for await (const { type, data } of records) {
    if (type === SNAPSHOT) marks.push(decodeSnapshotMark(data).index);
    else if (type === STATE) commit = decodeHardState(data).commit;
  }
  return marks.findLast((index) => index <= commit) ?? 0;
}

/** The records that count after a restart from the snapshot at `index`: its own entry is included, to tell where the snapshot came from. */
export async function* sinceSnapshot(
  records: AsyncIterable<WalRecord>,
  index: number,
  map?: MapRecord,
): AsyncGenerator<WalRecord> {
  let metadata: Uint8Array | undefined;
  for await (const record of records) {
    const { type, data } = record;
    if (type === METADATA) {
      if (metadata !== undefined && !equals(metadata, data)) {
        throw new RaftLogError('the segments of the log belong to different members');
      }
      metadata = data;
    }
    if (type === SNAPSHOT && decodeSnapshotMark(data).index !== index) continue;
    if (type === ENTRY && decodeEntry(data).index < index) continue;
    yield map?.(record) ?? record;
  }
}
