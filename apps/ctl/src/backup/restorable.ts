/*
 * Decides what a backup can restore. Every command asks here.
 *
 *   segments   [1000 … 1999][2000 … 2999][ damaged ][4000 … 4999][5000 … 5999]
 *   full      999                                               4999
 *   windows   999 ……………………………………………… 2999                       4999 …… 5999
 */
import type { Catalog } from './catalog.js';
import type { FullSnapshot, IndexRecord, Segment } from './format/index-record.js';
import type { Poll } from './format/poll.js';
import { formatTime } from './format-time.js';
import { hashUsers } from './hashes.js';

/** The hash of users in a cluster that has never had a user, a role or authentication. No change leads back to it. */
export function hashOfNoUsers(): string {
  return hashUsers(false, 1, [], []);
}

/** A sound full snapshot, and the sound files that continue it without a gap. */
export interface RecoveryWindow {
  readonly chain: number;
  /** The first one, and those that are within the window. */
  readonly fulls: readonly FullSnapshot[];
  readonly segments: readonly Segment[];
  readonly first: Poll;
  readonly last: Poll;
}

/** Revisions of one chain, with the times at which the cluster had the first and the last one. */
export interface RevisionRange {
  readonly chain: number;
  readonly firstRevision: number;
  readonly lastRevision: number;
  readonly firstTimeMs: number;
  readonly lastTimeMs: number;
}

/** In the order of their chains, and within each in that of their polls. */
export function findRecoveryWindows({
  records,
  damage,
}: Pick<Catalog, 'records' | 'damage'>): readonly RecoveryWindow[] {
  const sound = records.filter(({ file }) => !damage.has(file.name));
  const fulls = sound.filter((record) => record.kind === 'full');
  const segments = sound.filter((record) => record.kind === 'changes');
  fulls.sort((a, b) => a.chain - b.chain || a.at.number - b.at.number);
  segments.sort((a, b) => a.chain - b.chain || a.from.number - b.from.number || a.to.number - b.to.number);
  const windows: (RecoveryWindow & { readonly fulls: FullSnapshot[] })[] = [];
  let next = 0;
  for (const full of fulls) {
    const { chain, at } = full;
    const previous = windows.at(-1);
    if (previous?.chain === chain && at.number <= previous.last.number) {
      previous.fulls.push(full);
      continue;
    }
    const following: Segment[] = [];
    let last = at;
    for (; next < segments.length && segments[next]!.chain <= chain; next++) {
      const segment = segments[next]!;
      if (segment.chain < chain || !goesBeyond(segment, last)) continue;
      if (segment.from.number > last.number || segment.from.keysHash !== last.keysHash) break;
      following.push(segment);
      last = segment.to;
    }
    windows.push({ chain, fulls: [full], segments: following, first: at, last });
  }
  return windows;
}

/** The files that the last point of a window needs. */
export function pathToEnd({ fulls, segments }: RecoveryWindow): readonly IndexRecord[] {
  const full = fulls.at(-1)!;
  return [full, ...segments.filter(({ to }) => to.number > full.at.number)];
}

/** In format 1 polls are numbered by their revisions, so a later one can have the same number. */
function goesBeyond({ to }: Segment, poll: Poll): boolean {
  return to.number > poll.number || (to.number === poll.number && to.timeMs > poll.timeMs);
}

/** Whether users, roles or authentication have changed at an unknown moment between the two ends of a segment. */
export function changesUsers({ from, to }: Segment): boolean {
  return from.usersHash !== to.usersHash;
}

/**
 * Whether a segment has revisions whose users are not known. Equal users at both ends prove nothing unless a member has stayed up: a
 * restore may have taken a change of them back, which was made again later.
 */
export function hidesUsers(segment: Segment): boolean {
  const { from, to } = segment;
  return (
    to.revision - from.revision > 1 &&
    (changesUsers(segment) || (!!to.mayFollowRestore && to.usersHash !== hashOfNoUsers()))
  );
}

export interface Ranges {
  readonly restorable: readonly RevisionRange[];
  /** Their keys are known, but not their users. */
  readonly keysOnly: readonly RevisionRange[];
}

export function rangesOf(windows: readonly RecoveryWindow[]): Ranges {
  const restorable: RevisionRange[] = [];
  const keysOnly: RevisionRange[] = [];
  for (const { chain, first, last, fulls, segments } of windows) {
    const { keysSince } = fulls[0]!;
    if (keysSince !== undefined && keysSince.revision < first.revision) {
      keysOnly.push({ ...rangeOf(chain, keysSince, first), lastRevision: first.revision - 1 });
    }
    let start = first;
    for (const segment of segments.filter((each) => changesUsers(each) || hidesUsers(each))) {
      const { from, to } = segment;
      restorable.push(rangeOf(chain, start, from));
      if (hidesUsers(segment)) keysOnly.push(between(chain, from, to));
      start = to;
    }
    restorable.push(rangeOf(chain, start, last));
  }
  return { restorable, keysOnly };
}

type Moment = Pick<Poll, 'revision' | 'timeMs'>;

function rangeOf(chain: number, first: Moment, last: Moment): RevisionRange {
  const revisions = { firstRevision: first.revision, lastRevision: last.revision };
  return { chain, ...revisions, firstTimeMs: first.timeMs, lastTimeMs: last.timeMs };
}

/** Without the revisions of the two. */
export function between(chain: number, before: Moment, after: Moment): RevisionRange {
  return { ...rangeOf(chain, before, after), firstRevision: before.revision + 1, lastRevision: after.revision - 1 };
}

/** @param namesChains  whether the backup has several chains */
export function describeRanges(ranges: readonly RevisionRange[], namesChains: boolean): string {
  const texts = ranges.map(({ chain, firstRevision, lastRevision, firstTimeMs, lastTimeMs }) => {
    const times = `${formatTime(firstTimeMs)} to ${formatTime(lastTimeMs)}`;
    return `revisions ${firstRevision} to ${lastRevision}${namesChains ? ` of chain ${chain}` : ''} (${times})`;
  });
  return texts.join(', ');
}

export function hasSeveralChains(items: readonly { readonly chain: number }[]): boolean {
  return items.some(({ chain }) => chain !== items[0]!.chain);
}

/** From where on a window has the keys. That is before its first poll if its snapshot has a history. */
export function keysSinceOf({ fulls, first }: RecoveryWindow): Pick<Poll, 'revision' | 'timeMs'> {
  return fulls[0]!.keysSince ?? first;
}
