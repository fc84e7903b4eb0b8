import type { Catalog } from '../catalog.js';
import { BackupError } from '../errors.js';
import { FORMAT_1_CHAIN } from '../format/format-1.js';
import { type IndexRecord, lastPollOf, type Segment } from '../format/index-record.js';
import type { Poll } from '../format/poll.js';
import { formatTime } from '../format-time.js';
import { findHistories } from '../histories.js';
import {
  findRecoveryWindows,
  hasSeveralChains,
  type RecoveryWindow,
  type RevisionRange,
  rangesOf,
} from '../restorable.js';
import type { BackupReader } from './backup-reader.js';
import type { Point } from './point.js';

/** A time is restored from what the backup has seen up to then, unless the last look was longer ago than this. */
export const MAX_SILENCE_MS = 30_000;

/** Why the points between two polls are in doubt, although both may have found the same. */
export const NO_SURVIVOR = 'no member is known to have kept running, so the cluster may have been restored';

/** A state of the cluster that a backup has. */
export interface Position {
  readonly window: RecoveryWindow;
  readonly revision: number;
  /** The number of the last check that counts. Several can have the same revision. */
  readonly lastPoll: number;
  /** Format 1: no later full snapshot may be used, for its users. */
  readonly notAfterMs?: number;
  /** What the user should know about it. */
  readonly notes: readonly string[];
}

export interface Wanted {
  readonly point: Point;
  /** Default: whichever has the point. */
  readonly chain?: number | undefined;
}

/** @throws BackupError `UNKNOWN_POINT` with the nearest points that can be restored; those of the reader */
export async function findPosition(reader: BackupReader, catalog: Catalog, wanted: Wanted): Promise<Position> {
  const { point } = wanted;
  const exact = point.kind === 'revision' ? point.exact : undefined;
  const chain = exact?.chain ?? wanted.chain;
  if (chain !== (wanted.chain ?? chain)) {
    throw new BackupError('UNKNOWN_POINT', `--at names chain ${chain}, and --chain another one: leave out --chain`);
  }
  const all = findRecoveryWindows(catalog);
  const windows = all.filter((window) => chain === undefined || window.chain === chain);
  const refuse = (reason: string, remedy = ''): BackupError => {
    const damage = [...catalog.damage.values()].slice(0, 3);
    const nearest = windows.length === 0 ? [] : [remedy || nearestPoints(windows, point, hasSeveralChains(all))];
    return new BackupError('UNKNOWN_POINT', [reason, ...damage, ...nearest].join('. '));
  };
  if (windows.length === 0) {
    const place = `${chain === undefined ? '' : `chain ${chain} of `}${reader.options.storage.location}`;
    throw refuse(`${place} has no sound full snapshot`);
  }
  if (point.kind === 'latest') {
    const position = findLatest(catalog, windows.at(-1)!, chain);
    if (position === undefined) throw refuse('the latest point of the backup cannot be restored');
    return chain === undefined ? besideOtherHistories(position, all, catalog) : position;
  }
  const name = point.kind === 'time' ? formatTime(point.timeMs) : `revision ${point.revision}`;
  const found: (Position | Unseen)[] = [];
  for (const [i, window] of windows.entries()) {
    if (point.kind === 'time') {
      // Of two polls in the same millisecond the later one counts.
      const next = windows[i + 1];
      const isFollowed = next?.chain === window.chain && next.first.timeMs === window.last.timeMs;
      if (!isFollowed || window.last.timeMs !== point.timeMs)
        found.push(...(await findTime(reader, window, point.timeMs)));
      continue;
    }
    const { first, last, fulls } = window;
    const { revision } = point;
    const lastPoll = exact?.poll ?? last.number;
    const hasRevision = (fulls[0]!.keysSince ?? first).revision <= revision && revision <= last.revision;
    if (hasRevision && first.number <= lastPoll && lastPoll <= last.number)
      found.push({ window, revision, lastPoll, notes: [] });
  }
  const last = found.at(-1);
  if (last === undefined) throw refuse(`${name} is not in the backup`);
  // A chain that is damaged there has had the revision all the same.
  const chains = new Set(found.map(({ window }) => window.chain));
  for (const record of catalog.records) if (chain === undefined && covers(record, point)) chains.add(record.chain);
  if (chains.size > 1) {
    const remedy = `Choose one with --chain ${[...chains].sort((a, b) => a - b).join(' or --chain ')}`;
    throw refuse(
      `${name} is in several chains, which may be different histories`,
      `${remedy}; \`backup list\` has their times`,
    );
  }
  if (point.kind === 'time' && found.length > 1) {
    const revisions = found.map((each) => ('before' in each ? each.before : each).revision);
    throw refuse(
      `the clock has shown ${name} more than once`,
      `Name a revision: it was near ${revisions.join(' and ')}`,
    );
  }
  if (!('before' in last)) return last;
  const moments = [last.before, last.after].map(describeMoment).join(' and ');
  throw refuse(
    `the backup was not following the cluster at ${name}${last.after.mayFollowRestore ? `, and ${NO_SURVIVOR}` : ''}`,
    `The nearest points are ${moments}; \`backup log\` shows the revisions between them`,
  );
}

/** A cluster that has lost its data is backed up like any other, and must not be restored by mistake. */
function besideOtherHistories(latest: Position, windows: readonly RecoveryWindow[], { records }: Catalog): Position {
  const histories = findHistories(records);
  const { chain } = latest.window;
  const earlier = windows.filter((window) => histories.get(window.chain) !== histories.get(chain));
  const further = earlier.findLast(({ last }) => last.revision > latest.revision);
  const other = further ?? earlier.at(-1);
  if (other === undefined) return latest;
  const fact = `Chain ${other.chain} has an earlier history of the cluster, up to ${describeMoment(other.last)}`;
  if (further === undefined) return { ...latest, notes: [...latest.notes, `${fact}; this is chain ${chain}`] };
  const origin = findReturn(latest.window, earlier, records);
  if (origin !== undefined && origin.chain < further.chain) {
    throw new BackupError(
      'UNKNOWN_POINT',
      `the cluster seems to have returned from a restore to the data of chain ${origin.chain}. ` +
        `Ask for --chain ${chain} to get what the backup recorded last, ${describeMoment(latest.window.last)}. ` +
        `The discarded history, up to ${describeMoment(further.last)}, is --chain ${further.chain}`,
    );
  }
  throw new BackupError(
    'UNKNOWN_POINT',
    `the cluster has lost data or was restored: its latest point, in chain ${chain}, has only revision ${latest.revision}. ` +
      `${fact}. Choose one with --chain ${other.chain} or --chain ${chain}`,
  );
}

/** The earlier window that this one can continue. That is no proof: a cluster that is founded again has the same id. */
function findReturn(
  { chain, first }: RecoveryWindow,
  earlier: readonly RecoveryWindow[],
  records: readonly IndexRecord[],
): RecoveryWindow | undefined {
  const ids = new Map(records.map((record) => [record.chain, record.clusterId]));
  const origin = earlier.findLast((window) => ids.get(window.chain) === ids.get(chain));
  if (origin === undefined) return undefined;
  const { revision, raftIndex } = origin.last;
  // An emptied cluster continues one that was never written to.
  return revision > 1 && revision <= first.revision && raftIndex <= first.raftIndex ? origin : undefined;
}

function covers(record: IndexRecord, point: Point): boolean {
  if (point.kind === 'time') {
    const [first, last] =
      record.kind === 'full' ? [record.at.timeMs, record.at.timeMs] : [record.earliestMs, record.latestMs];
    return record.chain !== FORMAT_1_CHAIN && first <= point.timeMs && point.timeMs <= last;
  }
  if (point.kind !== 'revision') return false;
  if (record.kind === 'full') return record.at.revision === point.revision;
  return record.from.revision < point.revision && point.revision <= record.to.revision;
}

/** @returns undefined if the backup is known or suspected to have gone on after the window */
function findLatest(
  { records, damage, isEndUnknown }: Catalog,
  window: RecoveryWindow,
  chain?: number,
): Position | undefined {
  const { last } = window;
  const later = records.filter((record) =>
    record.chain === window.chain
      ? lastPollOf(record).number > last.number
      : chain === undefined && record.chain > window.chain,
  );
  // A chain whose first snapshot is still being stored, or whose writer was killed at that, has never had a point.
  const isUnfinished =
    damage.size === 0 && later.every((record) => record.chain > window.chain || record.chain === FORMAT_1_CHAIN);
  const isLastChain = chain === undefined || records.every((record) => record.chain <= chain);
  if ((isEndUnknown && isLastChain) || (later.length > 0 && !isUnfinished)) return undefined;
  const notes =
    later.length === 0 ? [] : ['Later changes are recorded, but the full snapshot that they need was not completed'];
  return { window, revision: last.revision, lastPoll: last.number, notes };
}

type Moment = Pick<Poll, 'revision' | 'timeMs' | 'mayFollowRestore'>;

/** A time between two looks at the cluster, which may have changed in between. */
interface Unseen {
  readonly window: RecoveryWindow;
  readonly before: Moment;
  readonly after: Moment;
}

/** One result for each time that the clock has shown it. */
async function findTime(
  reader: BackupReader,
  window: RecoveryWindow,
  timeMs: number,
): Promise<readonly (Position | Unseen)[]> {
  if (window.chain === FORMAT_1_CHAIN) return findTimeInFormat1(reader, window, timeMs);
  const found: (Position | Unseen)[] = [];
  for (const segment of window.segments) {
    if (timeMs < segment.earliestMs || segment.latestMs < timeMs) continue;
    found.push(...(await findTimeIn(reader, window, segment, timeMs)));
  }
  const { last } = window;
  if (last.timeMs === timeMs) found.push({ window, revision: last.revision, lastPoll: last.number, notes: [] });
  return found;
}

async function findTimeIn(
  reader: BackupReader,
  window: RecoveryWindow,
  segment: Segment,
  timeMs: number,
): Promise<readonly (Position | Unseen)[]> {
  const found: (Position | Unseen)[] = [];
  let before = segment.from;
  /** The last revision since that check that was received by the time. */
  let received = before.revision;
  let isPast = false;
  for await (const entry of reader.entries(segment)) {
    if (entry.kind === 'changes') {
      isPast ||= entry.timeMs === 0 || entry.timeMs > timeMs;
      if (!isPast) received = entry.revision;
      continue;
    }
    const after = entry.poll;
    const isExact = before.timeMs === timeMs && after.timeMs !== timeMs;
    if (isExact || (before.timeMs < timeMs && timeMs < after.timeMs)) {
      const position = { window, revision: before.revision, lastPoll: before.number, notes: [] };
      const isRecent = timeMs - before.timeMs <= MAX_SILENCE_MS;
      // A restore may have taken changes back.
      const hasSameKeys = before.revision === after.revision && !after.mayFollowRestore;
      const wasFollowing = entry.users === undefined;
      if (isExact || (hasSameKeys && before.usersHash === after.usersHash)) found.push(position);
      else if (isRecent && wasFollowing) {
        // Changes have no times of their own, and wait while the member or the storage is slow.
        const note =
          `Revision ${received + 1} was received after that time, and is left out; ` +
          `it was made after ${formatTime(before.timeMs)}`;
        found.push({ ...position, revision: received, notes: received < after.revision ? [note] : [] });
      } else if (isRecent && hasSameKeys) {
        const times = `${formatTime(before.timeMs)} and ${formatTime(after.timeMs)}`;
        found.push({
          ...position,
          notes: [`Users or roles were changed between ${times}; these are the earlier ones`],
        });
      } else if (isRecent && segment.isService && !after.mayFollowRestore) {
        const note =
          `The service was connecting anew at that time. Revisions ${before.revision + 1} to ${after.revision} are left out; ` +
          `they were made between ${formatTime(before.timeMs)} and ${formatTime(after.timeMs)}`;
        found.push({ ...position, notes: [note] });
      } else found.push({ window, before, after });
    }
    [before, received, isPast] = [after, after.revision, false];
  }
  return found;
}

/** Its times never decrease. The revision of the cluster is known at changes that were not read from its history. */
async function findTimeInFormat1(
  reader: BackupReader,
  window: RecoveryWindow,
  timeMs: number,
): Promise<readonly (Position | Unseen)[]> {
  if (timeMs < window.first.timeMs || timeMs > window.last.timeMs) return [];
  let before: Moment = window.first;
  let after: Moment = window.last;
  let wasFollowing = false;
  const first = window.segments.findLastIndex(({ latestMs }) => latestMs <= timeMs);
  search: for (const segment of window.segments.slice(Math.max(first, 0))) {
    // Each run has begun a new file.
    wasFollowing = false;
    for await (const entry of reader.entries(segment)) {
      if (entry.kind !== 'changes' || entry.revision < before.revision) continue;
      if (entry.isBehind) wasFollowing = false;
      else if (entry.timeMs <= timeMs) [before, wasFollowing] = [entry, true];
      else {
        after = entry;
        break search;
      }
    }
  }
  const isKnown = before.timeMs === timeMs || before.revision === after.revision;
  if (!isKnown && !(wasFollowing && after.timeMs - before.timeMs <= MAX_SILENCE_MS)) return [{ window, before, after }];
  return [{ window, revision: before.revision, lastPoll: before.revision, notAfterMs: timeMs, notes: [] }];
}

function describeMoment({ revision, timeMs }: Moment): string {
  return `revision ${revision} (${formatTime(timeMs)})`;
}

function nearestPoints(windows: readonly RecoveryWindow[], point: Point, namesChains: boolean): string {
  const ends = rangesOf(windows).restorable.flatMap((range: RevisionRange) => [
    { chain: range.chain, revision: range.firstRevision, timeMs: range.firstTimeMs },
    { chain: range.chain, revision: range.lastRevision, timeMs: range.lastTimeMs },
  ]);
  const distance = ({ revision, timeMs }: Moment): number =>
    point.kind === 'latest' ? 0 : point.kind === 'time' ? timeMs - point.timeMs : revision - point.revision;
  ends.sort((a, b) => distance(a) - distance(b));
  const nearest = [ends.findLast((end) => distance(end) <= 0), ends.find((end) => distance(end) > 0)];
  const texts = nearest.flatMap((end) =>
    end === undefined ? [] : `${describeMoment(end)}${namesChains ? ` of chain ${end.chain}` : ''}`,
  );
  return `The nearest ${texts.length === 1 ? 'point is' : 'points are'} ${texts.join(' and ')}`;
}
