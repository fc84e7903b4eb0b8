/* Reads the changes of a range, newest first. A watch only goes forwards, so the history is replayed in windows. */
import type { KeyChange, KeyRange } from '../store.js';
import { CompactedError, type History, type ReplayOptions, type RevisionSpan, replay } from './replay.js';

/** The changes of one revision within a range. */
export interface ChangedRevision {
  readonly revision: number;
  readonly counts: Record<KeyChange['kind'], number>;
  /** The first `maxKeys` of them. */
  readonly changes: KeyChange[];
}

export interface HistoryOptions extends ReplayOptions {
  /** The revision to begin with. */
  readonly newest: number;
  /** Further changes of a revision are only counted. */
  readonly maxKeys: number;
  readonly hasOnlyDeletes?: boolean;
}

/** Each window is larger than the one before, so recent changes come at once, and old ones take few watches. */
const FIRST_WINDOW_REVISIONS = 64;
const WINDOW_GROWTH = 8;
/** A window with more changes keeps the newer ones. The others are replayed again when their turn comes. */
const MAX_HELD_CHANGES = 20_000;

/**
 * Yields the revisions that have changed a range, newest first, in bounded memory. The keys can be read as they were
 * before each of them, unless a compaction follows.
 *
 * @returns the revision at which the history begins: that of the last compaction, or 1
 * @throws the errors of `replay`
 */
export async function* readHistory(
  store: History,
  range: KeyRange,
  options: HistoryOptions,
): AsyncGenerator<ChangedRevision, number> {
  let [oldest, last, length] = [1, options.newest, FIRST_WINDOW_REVISIONS];
  while (last > oldest) {
    // From the oldest revision itself, so that a compaction at exactly that revision is noticed by the next window.
    const span = { first: Math.max(last - length + 1, oldest), last };
    try {
      const { revisions, first } = await readWindow(store, range, span, options);
      if (first === span.first) length *= WINDOW_GROWTH;
      else length = last - first + 1;
      // The changes of the first revision are known to be complete only if the one before it is not compacted.
      for (const each of revisions.reverse()) if (each.revision > first || first > span.first) yield each;
      last = first > span.first ? first - 1 : first;
      length = Math.max(length, 2);
    } catch (error) {
      if (!(error instanceof CompactedError) || error.oldest <= oldest) throw error;
      oldest = error.oldest;
    }
  }
  return oldest;
}

/** @returns the newest revisions of a span, ascending, and the revision from which none is left out */
async function readWindow(
  store: History,
  range: KeyRange,
  span: RevisionSpan,
  { maxKeys, hasOnlyDeletes = false, ...options }: HistoryOptions,
): Promise<{ readonly revisions: ChangedRevision[]; readonly first: number }> {
  const revisions: ChangedRevision[] = [];
  let [first, held] = [span.first, 0];
  for await (const change of replay(store, range, span, options)) {
    const { revision, kind } = change;
    if (hasOnlyDeletes && kind !== 'deleted') continue;
    if (revisions.at(-1)?.revision !== revision)
      revisions.push({ revision, counts: { created: 0, changed: 0, deleted: 0 }, changes: [] });
    const { counts, changes } = revisions.at(-1)!;
    counts[kind]++;
    if (changes.length >= maxKeys) continue;
    changes.push(change);
    if (++held <= MAX_HELD_CHANGES || revisions.length === 1) continue;
    for (const dropped of revisions.splice(0, Math.floor(revisions.length / 2))) held -= dropped.changes.length;
    first = revisions[0]!.revision;
  }
  return { revisions, first };
}
