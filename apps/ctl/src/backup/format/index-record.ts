/*
 * An index file adds one file to a backup. It is never encrypted and has no secrets: with it a backup is continued,
 * listed, verified and pruned on a machine that has only the public key.
 */
import { damaged } from '../errors.js';
import { decodeJson, encodeJson } from './checksummed-json.js';
import { indexName } from './file-names.js';
import { fromStoredPoll, type Poll, type StoredPoll, toStoredPoll } from './poll.js';

export interface DataFile {
  readonly name: string;
  readonly bytes: number;
  /** Of the bytes as they are stored. Empty in format 1. */
  readonly sha256: string;
  /** The public keys that it is encrypted for; none if it is not encrypted. */
  readonly recipients: readonly string[];
}

/** The times of the snapshots that have last begun a chain for each reason, also in earlier chains. */
export interface Breaks {
  readonly gapMs?: number;
  readonly newHistoryMs?: number;
}

interface Indexed {
  /** The number of the index file; 0 in format 1. */
  readonly sequence: number;
  /** Files of one chain are of one history. It is numbered after its first index file; 0 in format 1. */
  readonly chain: number;
  /** Hexadecimal. */
  readonly clusterId: string;
  readonly file: DataFile;
  readonly breaks?: Breaks | undefined;
  /** Its writer is a service, and was not stopping. */
  readonly isService?: true;
}

export interface FullSnapshot extends Indexed {
  readonly kind: 'full';
  readonly at: Poll;
  /** The last index file with later changes, which were stored sooner than the snapshot; absent if there is none. */
  readonly overtakenBy?: number;
  /** After a gap: the oldest revision in the snapshot's own history of keys, and a time before that. */
  readonly keysSince?: Pick<Poll, 'revision' | 'timeMs'> | undefined;
}

/** A file with the changes and polls after one poll, up to a later one. */
export interface Segment extends Indexed {
  readonly kind: 'changes';
  readonly from: Poll;
  readonly to: Poll;
  /** Of all its polls and `from`. Unless the clock was set back, these are the times of `from` and `to`. */
  readonly earliestMs: number;
  readonly latestMs: number;
  /** Index files of segments whose contents it repeats, and which are removed. */
  readonly replaces: readonly number[];
}

export type IndexRecord = FullSnapshot | Segment;

const POLL_FIELDS: readonly string[] = ['at', 'from', 'to'];

export function firstPollOf(record: IndexRecord): Poll {
  return record.kind === 'full' ? record.at : record.from;
}

export function lastPollOf(record: IndexRecord): Poll {
  return record.kind === 'full' ? record.at : record.to;
}

export function encodeIndexRecord(record: IndexRecord): Uint8Array {
  return encodeJson(record, (field, value) => (POLL_FIELDS.includes(field) ? toStoredPoll(value as Poll) : value));
}

/** @throws BackupError `CORRUPT`; `MISMATCH` for a later format */
export function decodeIndexRecord(sequence: number, bytes: Buffer): IndexRecord {
  const name = indexName(sequence);
  const record = decodeJson<IndexRecord>(name, bytes, (field, value) =>
    POLL_FIELDS.includes(field) ? fromStoredPoll(value as StoredPoll) : value,
  );
  if (record.sequence !== sequence) throw damaged(name, `it is a copy of ${indexName(record.sequence)}`);
  return record;
}
