/* Reads the changes of a range, newest first. A watch only goes forwards, so the history is replayed in windows. */
import type { Key } from '../bytes.js';
import type { KeyRange } from '../store.js';

/** What a revision has done with a key. */
export interface KeyChange {
  readonly key: Key;
  readonly revision: number;
  readonly kind: 'created' | 'changed' | 'deleted';
  /** Of the value, in bytes. */
  readonly size: number;
  /** The first bytes of the value, one character for each. */
  readonly start: string;
}

/** The revisions from `first` to `last`, both inclusive. */
export interface RevisionSpan {
  readonly first: number;
  readonly last: number;
}

/**
 * Watches a range from the first revision of a span. Must yield all changes of the span in order, and then end. It may
 * yield later ones, and must stop the watch when the caller leaves the loop.
 *
 * @throws CompactedError
 */
export type Replay = (range: KeyRange, span: RevisionSpan) => AsyncIterable<readonly KeyChange[]>;

/** A watch has needed a revision that a compaction has removed. */
export class CompactedError extends Error {
  override readonly name = 'CompactedError';
  /** The oldest revision that can be read. */
  readonly oldest: number;

  constructor(oldest: number) {
    super(`revisions before ${oldest} are compacted`);
    this.oldest = oldest;
  }
}

/** The changes of one revision within a range. */
export interface ChangedRevision {
  readonly revision: number;
  readonly counts: Record<KeyChange['kind'], number>;
  /** The first `maxKeys` of them. */
  readonly changes: KeyChange[];
}

export interface HistoryOptions {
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
  replay: Replay,
  range: KeyRange,
  options: HistoryOptions,
): AsyncGenerator<ChangedRevision, number> {
  let [oldest, last, length] = [1, options.newest, FIRST_WINDOW_REVISIONS];
  while (last > oldest) {
    // From the oldest revision itself, so that a compaction at exactly that revision is noticed by the next window.
    const span = { first: Math.max(last - length + 1, oldest), last };
    try {
      const { revisions, first } = await readWindow(replay, range, span, options);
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
  replay: Replay,
  range: KeyRange,
  span: RevisionSpan,
  { maxKeys, hasOnlyDeletes = false }: HistoryOptions,
): Promise<{ readonly revisions: ChangedRevision[]; readonly first: number }> {
  const revisions: ChangedRevision[] = [];
  let [first, held] = [span.first, 0];
  for await (const change of changesIn(replay, range, span)) {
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

/** Exactly the changes of a span, in order. @throws CompactedError */
export async function* changesIn(replay: Replay, range: KeyRange, span: RevisionSpan): AsyncGenerator<KeyChange, void> {
  for await (const batch of replay(range, span)) {
    for (const change of batch) {
      if (change.revision > span.last) return;
      yield change;
    }
  }
}
