/*
 * Compares a member's data with a later state of its cluster. Only a difference that no writes and compactions could
 * have caused is a conflict. A key that is missing after a compaction is none, because it may have been deleted.
 */
import type { Backend, MvccStore, VersionCursor } from '@kontiki/mvcc';
import { decodeKeyValue, readMarks } from '@kontiki/mvcc/internal';
import { equals, toLatin1 } from '@kontiki/std';

/** Histories that have diverged differ at their ends, so the member's older values are not read from the disk. */
const RECENT_REVISIONS = 1000;
/** Small chunks, so that requests are served between them. */
const SCAN = { chunkBytes: 128 << 10, passing: true } as const;

interface OwnData {
  readonly store: MvccStore;
  readonly backend: Backend;
}

/**
 * @param own  must not be ahead of `later` at the time of the call, but may be written to afterwards
 * @returns a revision at which the two histories differ; undefined if none was found
 */
export async function findHistoryConflict(
  own: OwnData,
  later: Backend,
  signal: AbortSignal,
): Promise<number | undefined> {
  const { revision } = own.store;
  // Nothing was ever written.
  if (revision === 1) return undefined;
  const { scheduled = 0, finished = 0 } = readMarks(later);
  const compacted = Math.max(scheduled, finished);
  const conflict = await compareRecentVersions(own, later, compacted, signal);
  if (conflict !== undefined || compacted < revision) return conflict;
  return compareKeys(own.store, later, finished, signal);
}

/** Each version must be equal on both sides, unless the side that lacks it has compacted its revision. */
async function compareRecentVersions(
  { store, backend }: OwnData,
  later: Backend,
  compacted: number,
  signal: AbortSignal,
): Promise<number | undefined> {
  const { revision, compactedRevision } = store;
  const fromMain = Math.max(0, revision - RECENT_REVISIONS);
  const ours = versionsOf(backend, fromMain, signal);
  const theirs = versionsOf(later, fromMain, signal);
  try {
    let own = (await ours.next()).value;
    let other = (await theirs.next()).value;
    let newest = Math.max(compacted, other?.main ?? 0);
    while (own !== undefined || (other !== undefined && other.main <= revision)) {
      const order = compareRevisions(own, other);
      if (order === 0 && !equals(bytesOf(own!), bytesOf(other!))) return own!.main;
      if (order < 0 && own!.main > compacted) return own!.main;
      if (order > 0 && other!.main > compactedRevision) return other!.main;
      if (order <= 0) own = (await ours.next()).value;
      if (order >= 0) other = (await theirs.next()).value;
      newest = Math.max(newest, other?.main ?? 0);
    }
    return newest < revision ? revision : undefined;
  } finally {
    await Promise.all([ours.return(undefined), theirs.return(undefined)]);
  }
}

/** Checks the keys that a compaction has left against the member's index. */
async function compareKeys(
  store: MvccStore,
  later: Backend,
  finishedCompaction: number,
  signal: AbortSignal,
): Promise<number | undefined> {
  for await (const version of later.history.scan(SCAN)) {
    while (store.paused !== undefined) await store.paused;
    signal.throwIfAborted();
    const { revision } = store;
    while (version.next()) {
      if (version.tombstone) continue;
      const { key, createRevision } = decodeKeyValue(bytesOf(version));
      // The placeholder of a restore with --bump-revision has no create revision.
      if (createRevision === 0 || createRevision > revision) continue;
      const own = store.modRevision(toLatin1(key));
      if (version.main > revision) {
        // The key has existed without interruption from its creation to this version.
        if (own < createRevision) return revision;
      } else if (own !== version.main && (own === 0 ? revision : own) <= finishedCompaction) {
        // The compaction would have removed this version if the key had changed.
        return revision;
      }
    }
  }
  return undefined;
}

/** Each version is valid until the next one is requested. */
async function* versionsOf(
  backend: Backend,
  fromMain: number,
  signal: AbortSignal,
): AsyncGenerator<VersionCursor, undefined> {
  for await (const cursor of backend.history.scan({ ...SCAN, fromMain })) {
    signal.throwIfAborted();
    while (cursor.next()) yield cursor;
  }
}

/** The end of a history comes after all versions. */
function compareRevisions(a: VersionCursor | undefined, b: VersionCursor | undefined): number {
  if (a === undefined) return 1;
  return b === undefined ? -1 : a.main - b.main || a.sub - b.sub;
}

function bytesOf({ bytes, start, end }: VersionCursor): Uint8Array {
  return bytes.subarray(start, end);
}
