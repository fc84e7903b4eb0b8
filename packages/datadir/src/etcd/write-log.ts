import type { Entry, HardState } from '@kontiki/raft';
import type { FileSystem } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { Wal } from '@kontiki/wal';
import {
  encodeEntry,
  encodeHardState,
  encodeMetadata,
  encodeSnapshotMark,
  type Metadata,
  type SnapshotMark,
} from '../log/raft-records.js';

/** What the write-ahead log of a member contains when it starts. */
export interface LogContent {
  readonly metadata: Metadata;
  /** The database has everything up to here. */
  readonly snapshot: SnapshotMark;
  /** In order of their indexes; may begin before the snapshot's. */
  readonly entries: readonly Entry[];
  readonly hardState: HardState;
}

/** etcd 3.7 refuses a log without it. */
const BEGINNING = encodeSnapshotMark({ index: 0, term: 0, confState: { voters: [], learners: [] } });

/** Writes the log into an empty directory, durably, as one segment that etcd reads. */
export async function writeLog(
  fileSystem: FileSystem,
  directory: string,
  { metadata, snapshot, entries, hardState }: LogContent,
): Promise<void> {
  const wal = await Wal.create({
    fileSystem,
    directory,
    clock: systemClock,
    lock: false,
    head: () => [encodeMetadata(metadata)],
    initial: [BEGINNING, ...entries.map(encodeEntry), encodeHardState(hardState), encodeSnapshotMark(snapshot)],
  });
  await wal.close();
}
