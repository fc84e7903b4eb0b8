import type { kv } from '@kontiki/proto';
import type { Segment } from '../format/index-record.js';
import { changesUsers } from '../restorable.js';
import type { BackupReader } from './backup-reader.js';
import type { Point } from './point.js';
import { hasPrefix } from './prefix-state.js';

export interface LogFilter {
  /** None: all keys, and changes of users. */
  readonly prefixes: readonly Uint8Array[];
  readonly since?: Point | undefined;
  readonly until?: Point | undefined;
  readonly chain?: number | undefined;
}

export interface LoggedChange {
  readonly chain: number;
  /** For a change of users: the first one that is known to have it. */
  readonly revision: number;
  /** It was made between these two. They are equal if the backup has received it as it happened. */
  readonly earliestMs: number;
  readonly latestMs: number;
  /** Undefined for a change of users, roles or authentication. */
  readonly event: kv.Event | undefined;
}

/**
 * Calls `show` with the recorded changes that may lie in a period, in order.
 * @returns why files could not be read, whose changes are left out
 */
export function readLog(
  reader: BackupReader,
  filter: LogFilter,
  show: (changes: readonly LoggedChange[]) => Promise<void>,
): Promise<readonly string[]> {
  /** Where to go on after a file was found damaged or replaced. */
  let done = { chain: -1, revision: 0, poll: -1 };
  const isWanted = ({ revision, earliestMs, latestMs, event }: LoggedChange): boolean =>
    overlaps(filter, [revision, revision], [earliestMs, latestMs]) &&
    (filter.prefixes.length === 0 || (event !== undefined && hasPrefix(event.kv!.key, filter.prefixes)));
  return reader.despiteDamage(async ({ records, damage }) => {
    const segments = records
      .filter((record): record is Segment => record.kind === 'changes' && !damage.has(record.file.name))
      .filter(({ chain }) => chain === (filter.chain ?? chain))
      .filter(({ from, to, earliestMs, latestMs }) =>
        overlaps(filter, [from.revision, to.revision], [earliestMs, latestMs]),
      );
    for (const { file } of segments) reader.checkKey(file);
    for (const segment of segments) {
      const { chain, from, to } = segment;
      if (chain < done.chain || (chain === done.chain && to.number <= done.poll)) continue;
      if (chain > done.chain) done = { chain, revision: 0, poll: -1 };
      for await (const entry of reader.entries(segment)) {
        if (entry.kind !== 'changes' || entry.revision <= done.revision) continue;
        const isLate = entry.timeMs === 0 || entry.isBehind;
        const times = { earliestMs: isLate ? from.timeMs : entry.timeMs, latestMs: entry.timeMs || to.timeMs };
        const changes = entry.events.map((event) => ({ chain, revision: event.kv!.modRevision, ...times, event }));
        await show(changes.filter(isWanted));
        done.revision = entry.revision;
      }
      const users = { chain, revision: to.revision, earliestMs: from.timeMs, latestMs: to.timeMs, event: undefined };
      if (changesUsers(segment) && isWanted(users)) await show([users]);
      done.poll = to.number;
    }
    return [...damage.values()];
  });
}

type Span = readonly [first: number, last: number];

function overlaps({ since, until }: LogFilter, revisions: Span, times: Span): boolean {
  if (since?.kind === 'revision' && revisions[1] < since.revision) return false;
  if (until?.kind === 'revision' && revisions[0] > until.revision) return false;
  if (since?.kind === 'time' && times[1] < since.timeMs) return false;
  return !(until?.kind === 'time' && times[0] > until.timeMs);
}
