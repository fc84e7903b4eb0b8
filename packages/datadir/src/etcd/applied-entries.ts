import { etcdserver } from '@kontiki/proto';
import type { ConfState } from '@kontiki/raft';
import { EMPTY } from '@kontiki/std';
import type { WalRecord } from '@kontiki/wal';
import type { RecoveredRaftLog } from '../log/raft-log.js';
import { decodeEntry, ENTRY, encodeEntry } from '../log/raft-records.js';
import { concernsMembers } from './read-members.js';
import { v2WriteOf } from './v2-data.js';

/** The smallest member keeps so much between two of its own snapshots. etcd may keep gigabytes. */
const MAX_BYTES = 8 * 2 ** 20;

/** Limits the memory for the entries of etcd's log that its database has applied. */
export class AppliedEntries {
  readonly #appliedIndex: number;
  #bytes = 0;

  constructor(appliedIndex: number) {
    this.#appliedIndex = appliedIndex;
  }

  /** Beyond the limit, an applied entry loses its data unless it is about members. A log with such entries must be {@link cut}. */
  thin(record: WalRecord): WalRecord {
    if (record.type !== ENTRY) return record;
    const entry = decodeEntry(record.data);
    if (entry.index > this.#appliedIndex) return record;
    this.#bytes += record.data.length;
    if (this.#bytes <= MAX_BYTES || concernsMembers(entry)) return record;
    // The database does not have v2 writes, so the conversion must still find them here.
    const write = v2WriteOf(entry);
    const data = write === undefined ? EMPTY : etcdserver.Request.encode({ ...write, Val: '', PrevValue: '' }).finish();
    return encodeEntry({ ...entry, data });
  }

  /**
   * The log without entries that may have lost their data: it begins with a snapshot at the applied index.
   * @param confState  as of that index
   */
  cut(log: RecoveredRaftLog, confState: ConfState): RecoveredRaftLog {
    const count = this.#appliedIndex - (log.snapshot?.index ?? 0);
    if (this.#bytes <= MAX_BYTES || count <= 0) return log;
    const { index, term } = log.entries[count - 1]!;
    return { ...log, snapshot: { index, term, confState }, entries: log.entries.slice(count) };
  }
}
