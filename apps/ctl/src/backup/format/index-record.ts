/*
 * An index file adds one file to a backup. It is never encrypted and has no secrets: with it a backup is continued,
 * listed, verified and pruned on a machine that has only the public key.
 */
import { damaged } from '../errors.js';
import { sha256Hex } from '../hashes.js';
import { indexName } from './file-names.js';
import { checkFormat, FORMAT } from './format-file.js';

/** A moment at which the whole state of the cluster was looked at, also what is outside of the history of keys. */
export interface Check {
  /** Counts the checks of a chain. Several can have the same revision. */
  readonly number: number;
  readonly revision: number;
  readonly timeMs: number;
  /** Fingerprint of all keys. */
  readonly keys: string;
  /** Fingerprint of users, roles, and whether authentication is on. */
  readonly users: string;
  /** The raft log had committed this entry, and the revision includes its effect. */
  readonly raftIndex: number;
  /** Processes of members that were part of the cluster at this check or shortly before. */
  readonly witnesses: readonly string[];
  /** No process is known to have run since the previous check, so the cluster may have been restored in between. */
  readonly isUnwitnessed?: true;
}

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
  readonly at: Check;
  /** The last index file with later changes, which were stored sooner than the snapshot; absent if there is none. */
  readonly overtakenBy?: number;
}

/** A file with the changes and checks after one check, up to a later one. */
export interface Segment extends Indexed {
  readonly kind: 'changes';
  readonly from: Check;
  readonly to: Check;
  /** Of all its checks and `from`. Unless the clock was set back, these are the times of `from` and `to`. */
  readonly earliestMs: number;
  readonly latestMs: number;
  /** Index files of segments whose contents it repeats, and which are removed. */
  readonly replaces: readonly number[];
}

export type IndexRecord = FullSnapshot | Segment;

export const MAX_INDEX_BYTES: number = 1 << 20;

export function lastCheckOf(record: IndexRecord): Check {
  return record.kind === 'full' ? record.at : record.to;
}

export function encodeIndexRecord(record: IndexRecord): Uint8Array {
  const text = JSON.stringify({ format: FORMAT, ...record });
  return Buffer.from(`{"sha256":"${sha256Hex(text)}","record":${text}}\n`);
}

/** @throws BackupError `CORRUPT`; `MISMATCH` for a later format */
export function decodeIndexRecord(sequence: number, bytes: Buffer): IndexRecord {
  const name = indexName(sequence);
  const [, sha256, text] = /^\{"sha256":"([\da-f]{64})","record":(.*)\}\n$/.exec(bytes.toString()) ?? [];
  if (text === undefined || sha256Hex(text) !== sha256) throw damaged(name, 'its checksum is wrong');
  const { format, ...record } = JSON.parse(text) as IndexRecord & { readonly format: number };
  checkFormat(name, format);
  if (record.sequence !== sequence) throw damaged(name, `it is a copy of ${indexName(record.sequence)}`);
  return record;
}
