/*
 * The checksum of etcd's HashKV: a CRC-32C of the bucket's name and of every stored (revision key, value) up to a revision, except for
 * those that compaction removes. So the result does not depend on the progress of a compaction:
 *
 * - Versions above the requested revision are not included.
 * - All versions above the compacted revision are included.
 * - Of the others, those are included that the requested revision still shows: the newest version of every key that exists then. If no key
 *   exists then, those that the compaction leaves. Here, a key that the write of the requested revision has deleted and put again does not
 *   exist, since etcd stops at its tombstone.
 * - A tombstone at the compacted revision is never included: some versions of etcd remove it and some do not.
 */
import { crc32c, fromLatin1, toLatin1 } from '@kontiki/std';
import type { Backend, VersionCursor } from './backend/backend.js';
import { readFields } from './codec.js';
import { HistoryChecksum } from './history-checksum.js';
import type { KeyIndex } from './index/key-index.js';
import { all } from './range.js';
import type { TimeSlicer } from './time-slicer.js';
import type { Key } from './types.js';

/** The name of etcd's bucket of versions. */
const BUCKET = 'key';

/** Versions processed between two checks of the time slice. */
const STRIDE = 64;
/** The checksums of a chunk are verified in one step. */
const CHUNK_BYTES = 256 * 1024;

export interface HistoryHash {
  /** CRC-32C. */
  readonly hash: number;
  /** The compacted revision when it was computed; -1 if there was none. Only hashes with the same one are comparable. */
  readonly compactRevision: number;
  /** The last revision in the hash. */
  readonly hashRevision: number;
}

export interface HashJob {
  readonly backend: Backend;
  /** Must not be compacted until the hash is computed. */
  readonly index: KeyIndex;
  /** Must not be below `compactedRevision`. */
  readonly revision: number;
  readonly compactedRevision: number;
  /** The hash is computed by a compaction at `revision`. Then etcd counts a tombstone of that revision as an existing key. */
  readonly compacting: boolean;
  readonly slices: TimeSlicer;
  /** Called after every pause. May throw to abort. */
  readonly check: () => void;
}

export async function hashHistory(job: HashJob): Promise<HistoryHash> {
  const { backend, index, revision, compactedRevision, slices } = job;
  const isShown = await hasKeys(job);
  const shownAt = isShown ? revision : compactedRevision;
  const checksum = new HistoryChecksum(crc32c(fromLatin1(BUCKET)));
  let processed = 0;
  scan: for await (const versions of backend.history.scan({ chunkBytes: CHUNK_BYTES, passing: true })) {
    while (versions.next()) {
      if (versions.main > revision) break scan;
      if (isIncluded(index, versions, shownAt, compactedRevision)) checksum.add(versions);
      if (++processed % STRIDE !== 0 || !slices.isExpired) continue;
      await slices.yield();
      job.check();
    }
  }
  return { hash: checksum.flush(), compactRevision: compactedRevision, hashRevision: revision };
}

/** Whether a member with the same history that has not made this compaction yet computes the same hash. */
export async function isSameBeforeCompaction(job: HashJob): Promise<boolean> {
  return (await hasKeys({ ...job, compacting: true })) === (await hasKeys({ ...job, compacting: false }));
}

/** Whether etcd finds an existing key at the requested revision. For a key with a tombstone of that revision it stops there. */
async function hasKeys({ backend, index, revision, compacting, slices, check }: HashJob): Promise<boolean> {
  const existing = index.count(all(), revision);
  // No more than one request has put, however many keys it has deleted.
  const recreated = new Set<Key>();
  let processed = 0;
  for await (const versions of backend.history.scan({ fromMain: revision, chunkBytes: 1, passing: true })) {
    while (versions.next()) {
      if (versions.main > revision) return existing > recreated.size;
      if (!versions.tombstone) continue;
      if (compacting) return true;
      if (index.at(keyOf(versions), revision) !== undefined) recreated.add(keyOf(versions));
      if (++processed % STRIDE !== 0 || !slices.isExpired) continue;
      await slices.yield();
      check();
    }
  }
  return existing > recreated.size;
}

function isIncluded(index: KeyIndex, version: VersionCursor, shownAt: number, compactedRevision: number): boolean {
  if (version.main > compactedRevision) return true;
  if (version.tombstone) return false;
  return index.at(keyOf(version), shownAt)?.ordinal === version.ordinal;
}

function keyOf({ bytes, start, end }: VersionCursor): Key {
  const { keyStart, keyEnd } = readFields(bytes, start, end);
  return toLatin1(bytes, keyStart, keyEnd);
}
