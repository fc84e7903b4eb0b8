/*
 * HashKV of a stored history in bounded memory: a CRC-32C over the name of the table, then over revision and value of each version that is
 * included. Up to the requested revision these are, independent of the progress of a compaction:
 *
 * - above the compacted revision, all versions;
 * - at or below it, the versions that are current at the requested revision. If no key exists at that revision, those that the compaction keeps.
 */

import type { Records } from '@kontiki/mvcc';
import { decodeRevision, HISTORY_TABLE, isTombstone } from '@kontiki/mvcc/internal';
import { crc32c, fromLatin1 } from '@kontiki/std';
import { OfflineError } from '../errors.js';
import type { Phase } from '../progress.js';
import { LatestVersions } from './latest-versions.js';
import { OrdinalSet } from './ordinal-set.js';

/** The fields of the server's HashKV response. */
export interface HashKvResult {
  /** CRC-32C. */
  readonly hash: number;
  readonly hashRevision: number;
  /** -1 if nothing was compacted. Hashes are comparable only if this is equal. */
  readonly compactRevision: number;
}

/** All versions of all keys. `scan` may be called several times. */
export interface StoredHistory {
  /** -1 if nothing was compacted. */
  readonly compactedRevision: number;
  /** Rows of etcd's `key` bucket: revision and KeyValue. */
  scan(phase: Phase): AsyncIterable<Records>;
}

/** Numbers in {@link LatestVersions}. From `FIRST_ORDINAL` on: the position of a version at or below the compacted revision. */
const DELETED = 0;
const EXISTS = 1;
const FIRST_ORDINAL = 2;

/**
 * @param revision  0 for the latest
 * @throws OfflineError `OFFLINE_REVISION`
 */
export async function hashHistory(history: StoredHistory, revision: number): Promise<HashKvResult> {
  const { compactedRevision } = history;
  if (revision > 0 && revision < compactedRevision) {
    throw new OfflineError('OFFLINE_REVISION', 'mvcc: required revision has been compacted');
  }
  const upTo = revision === 0 ? Number.POSITIVE_INFINITY : revision;
  let shown: OrdinalSet | undefined;
  if (compactedRevision >= 0) {
    shown = await findShown(history, upTo);
    shown ??= await findShown(history, compactedRevision);
  }
  let hash = crc32c(fromLatin1(HISTORY_TABLE));
  // An empty store is at revision 1.
  let latest = Math.max(1, compactedRevision);
  let ordinal = 0;
  for await (const records of history.scan('hash')) {
    for (const [key, value] of records) {
      const { main } = decodeRevision(key);
      latest = Math.max(latest, main);
      if (main > upTo) continue;
      const counts = main > compactedRevision || (!isTombstone(key) && shown?.has(ordinal) === true);
      if (counts) hash = crc32c(value, crc32c(key, hash));
      ordinal++;
    }
  }
  if (revision > latest) throw new OfflineError('OFFLINE_REVISION', 'mvcc: required revision is a future revision');
  return { hash, hashRevision: revision === 0 ? latest : revision, compactRevision: compactedRevision };
}

/** The versions up to the compacted revision that are current at `revision`. Undefined if no key exists at that revision. */
async function findShown(history: StoredHistory, revision: number): Promise<OrdinalSet | undefined> {
  const keys = new LatestVersions();
  const shown = new OrdinalSet();
  let isAnyShown = false;
  do {
    let ordinal = 0;
    scan: for await (const records of history.scan('check')) {
      for (const [key, value] of records) {
        const { main } = decodeRevision(key);
        if (main > revision) break scan;
        const isCompacted = main <= history.compactedRevision;
        keys.set(value, isTombstone(key) ? DELETED : isCompacted ? FIRST_ORDINAL + ordinal : EXISTS);
        ordinal++;
      }
    }
    for (const state of keys.numbers()) {
      if (state !== DELETED) isAnyShown = true;
      if (state >= FIRST_ORDINAL) shown.add(state - FIRST_ORDINAL);
    }
  } while (keys.next());
  return isAnyShown ? shown : undefined;
}
