/*
 * An index file adds one file to a backup. It is never encrypted and has no secrets: with it a backup is continued,
 * listed, verified and pruned on a machine that has only the public key.
 */
import { damaged } from '../errors.js';
import { sha256Hex } from '../hashes.js';
import { indexName } from './file-names.js';
import { checkFormat, FORMAT } from './format-file.js';
import { fromStoredPoll, type Poll, type StoredPoll, toStoredPoll } from './poll.js';

export interface DataFile {
  readonly name: string;
  readonly bytes: number;
  /** Of the bytes as they are stored. Empty in format 1. */
  readonly sha256: string;
  /** The public keys that it is encrypted for; none if it is not encrypted. */
  readonly recipients: readonly string[];
}

interface Indexed {
  /** The number of the index file; 0 in format 1. */
  readonly sequence: number;
  /** Files of one chain are of one history. It is numbered after its first index file; 0 in format 1. */
  readonly chain: number;
  /** Hexadecimal. */
  readonly clusterId: string;
  readonly file: DataFile;
}

export interface FullSnapshot extends Indexed {
  readonly kind: 'full';
  readonly at: Poll;
  /** The last index file with later changes, which were stored sooner than the snapshot; absent if there is none. */
  readonly overtakenBy?: number;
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

export const MAX_INDEX_BYTES: number = 1 << 20;

const POLL_FIELDS: readonly string[] = ['at', 'from', 'to'];

export function firstPollOf(record: IndexRecord): Poll {
  return record.kind === 'full' ? record.at : record.from;
}

export function lastPollOf(record: IndexRecord): Poll {
  return record.kind === 'full' ? record.at : record.to;
}

export function encodeIndexRecord(record: IndexRecord): Uint8Array {
  const text = JSON.stringify({ format: FORMAT, ...record }, (field, value: unknown) =>
    POLL_FIELDS.includes(field) ? toStoredPoll(value as Poll) : value,
  );
  return Buffer.from(`{"sha256":"${sha256Hex(text)}","record":${text}}\n`);
}

/** @throws BackupError `CORRUPT`; `MISMATCH` for a later format */
export function decodeIndexRecord(sequence: number, bytes: Buffer): IndexRecord {
  const name = indexName(sequence);
  const [, sha256, text] = /^\{"sha256":"([\da-f]{64})","record":(.*)\}\n$/.exec(bytes.toString()) ?? [];
  if (text === undefined || sha256Hex(text) !== sha256) throw damaged(name, 'its checksum is wrong');
  const { format, ...record } = JSON.parse(text, (field, value: unknown) =>
    POLL_FIELDS.includes(field) ? fromStoredPoll(value as StoredPoll) : value,
  ) as IndexRecord & { readonly format: number };
  checkFormat(name, format);
  if (record.sequence !== sequence) throw damaged(name, `it is a copy of ${indexName(record.sequence)}`);
  return record;
}
