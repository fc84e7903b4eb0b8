/*
 * A history is what one cluster has done between two restores or losses of its data. It has one chain, and another after each gap: where the
 * cluster had compacted changes that the backup lacked, or files were damaged.
 */
import type { Catalog } from './catalog.js';
import { firstPollOf, type IndexRecord, lastPollOf } from './format/index-record.js';
import type { Poll } from './format/poll.js';
import { formatTime } from './format-time.js';
import { between, findRecoveryWindows, type RevisionRange } from './restorable.js';

/** A revision takes an entry of the raft log, and a poll may miss a few. Only a restore adds this many without entries. */
const MIN_BUMP = 1_000_000;

interface ChainSummary {
  readonly clusterId: string;
  readonly first: Poll;
  readonly last: Poll;
  readonly newHistoryMs: number | undefined;
}

/**
 * @param includesDoubts  also ends a history at a gap in which every member has restarted: the cluster may have lost its data then
 * @returns for each chain the first one of its history
 */
export function findHistories(records: readonly IndexRecord[], includesDoubts = false): ReadonlyMap<number, number> {
  const chains = new Map<number, ChainSummary>();
  for (const record of records) {
    const [first, last] = [firstPollOf(record), lastPollOf(record)];
    const known = chains.get(record.chain) ?? { first, last, newHistoryMs: undefined };
    chains.set(record.chain, {
      clusterId: record.clusterId,
      first: first.number < known.first.number ? first : known.first,
      last: last.number > known.last.number ? last : known.last,
      newHistoryMs: record.breaks?.newHistoryMs ?? known.newHistoryMs,
    });
  }
  const histories = new Map<number, number>();
  let previous: number | undefined;
  for (const [chain, summary] of [...chains].sort(([a], [b]) => a - b)) {
    const before = previous === undefined ? undefined : chains.get(previous);
    const isContinued =
      before !== undefined &&
      continues(before, summary) &&
      !(includesDoubts && hasRestarted(before.last, summary.first));
    histories.set(chain, isContinued ? histories.get(previous!)! : chain);
    previous = chain;
  }
  return histories;
}

/** Formats 1 and 2 do not say why a chain was begun; their polls show most reasons. */
function continues(before: ChainSummary, { clusterId, first, newHistoryMs }: ChainSummary): boolean {
  if (newHistoryMs !== undefined && newHistoryMs !== before.newHistoryMs) return false;
  const revisions = first.revision - before.last.revision;
  const entries = Math.max(0, first.raftIndex - before.last.raftIndex);
  return clusterId === before.clusterId && revisions >= 0 && revisions - entries < MIN_BUMP;
}

function hasRestarted({ processes: before }: Poll, { processes: after }: Poll): boolean {
  return before.length > 0 && after.length > 0 && !after.some((each) => before.includes(each));
}

/** Where a recovery window does not continue the one before. */
export interface Break extends RevisionRange {
  /** `gap`: the range has the revisions that cannot be restored. `new history`: the revisions before and after the break. */
  readonly kind: 'gap' | 'new history';
}

export function findBreaks(catalog: Pick<Catalog, 'records' | 'damage'>): readonly Break[] {
  const histories = findHistories(catalog.records);
  const windows = findRecoveryWindows(catalog);
  return windows.slice(1).flatMap(({ chain, first, fulls }, i): Break[] => {
    const { last, chain: previous } = windows[i]!;
    if (histories.get(chain) !== histories.get(previous)) {
      const revisions = { firstRevision: last.revision, lastRevision: first.revision };
      return [{ kind: 'new history', ...between(chain, last, first), ...revisions }];
    }
    const gap = between(chain, last, { ...first, revision: fulls[0]!.keysSince?.revision ?? first.revision });
    return gap.firstRevision <= gap.lastRevision ? [{ kind: 'gap', ...gap }] : [];
  });
}

export function describeBreak({ kind, chain, firstRevision, lastRevision, firstTimeMs, lastTimeMs }: Break): string {
  const times = `${formatTime(firstTimeMs)} and ${formatTime(lastTimeMs)}`;
  return kind === 'gap'
    ? `gap: revisions ${firstRevision} to ${lastRevision}, between ${times}, are not in the backup`
    : `new history: the cluster was restored or replaced between ${times}; revision ${firstRevision} is followed by ` +
        `${lastRevision} of chain ${chain}`;
}
