import { SnapshotReader } from '@kontiki/datadir/offline';
import type { kv } from '@kontiki/proto';
import type { ChangesEntry, Entry } from '../format/changes-file.js';
import { firstPollOf, type IndexRecord, lastPollOf } from '../format/index-record.js';
import type { Poll } from '../format/poll.js';
import { type Break, findBreaks } from '../histories.js';
import { changesUsers } from '../restorable.js';
import type { BackupReader } from './backup-reader.js';
import { isSelected, type KeySelector } from './key-selection.js';
import type { Point } from './point.js';

export interface LogFilter {
  /** None: all keys, and changes of users. */
  readonly selectors: readonly KeySelector[];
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

/** What a log leaves out in its period. */
export interface Omissions {
  readonly breaks: readonly Break[];
  /** Why files could not be read. */
  readonly damage: readonly string[];
}

/** Calls `show` with the recorded changes that may lie in a period, in order. After a gap, the first ones are those in a snapshot. */
export function readLog(
  reader: BackupReader,
  filter: LogFilter,
  show: (changes: readonly LoggedChange[]) => Promise<void>,
): Promise<Omissions> {
  /** Where to go on after a file was found damaged or replaced. */
  let done = { chain: -1, revision: 0, poll: -1 };
  const isWanted = ({ revision, earliestMs, latestMs, event }: LoggedChange): boolean =>
    overlaps(filter, [revision, revision], [earliestMs, latestMs]) &&
    (filter.selectors.length === 0 || (event !== undefined && isSelected(event.kv!.key, filter.selectors)));
  const isOfChain = ({ chain }: { readonly chain: number }): boolean => chain === (filter.chain ?? chain);
  return reader.despiteDamage(async (catalog) => {
    const { damage } = catalog;
    const records = catalog.records
      .filter((record) => isOfChain(record) && !damage.has(record.file.name))
      .filter((record) => (record.kind === 'changes' || record.keysSince) && overlaps(filter, ...spansOf(record)))
      .sort((a, b) => a.chain - b.chain || lastPollOf(a).number - lastPollOf(b).number);
    for (const { file } of records) reader.checkKey(file);
    for (const record of records) {
      const { chain } = record;
      const [from, to] = [startOf(record), lastPollOf(record)];
      if (chain < done.chain || (chain === done.chain && to.number <= done.poll)) continue;
      if (chain > done.chain) done = { chain, revision: 0, poll: -1 };
      for await (const entry of entriesOf(reader, record)) {
        if (entry.kind !== 'changes' || entry.revision <= done.revision) continue;
        const times = timesOf(entry, from, to);
        const changes = entry.events.map((event) => ({ chain, revision: event.kv!.modRevision, ...times, event }));
        await show(changes.filter(isWanted));
        done.revision = entry.revision;
      }
      const users = { chain, revision: to.revision, earliestMs: from.timeMs, latestMs: to.timeMs, event: undefined };
      if (record.kind === 'changes' && changesUsers(record) && isWanted(users)) await show([users]);
      done.poll = to.number;
    }
    const breaks = findBreaks(catalog).filter(
      ({ firstRevision, lastRevision, firstTimeMs, lastTimeMs, ...rest }) =>
        isOfChain(rest) &&
        overlaps(
          filter,
          [Math.min(firstRevision, lastRevision), Math.max(firstRevision, lastRevision)],
          [firstTimeMs, lastTimeMs],
        ),
    );
    return { breaks, damage: [...damage.values()] };
  });
}

/** When changes were made that a file from one poll to another has. */
export function timesOf(
  { timeMs, isBehind }: ChangesEntry,
  from: Pick<Poll, 'timeMs'>,
  to: Pick<Poll, 'timeMs'>,
): Pick<LoggedChange, 'earliestMs' | 'latestMs'> {
  return { earliestMs: timeMs === 0 || isBehind ? from.timeMs : timeMs, latestMs: timeMs || to.timeMs };
}

function startOf(record: IndexRecord): { readonly revision: number; readonly timeMs: number } {
  return (record.kind === 'full' && record.keysSince) || firstPollOf(record);
}

function spansOf(record: IndexRecord): readonly [revisions: Span, times: Span] {
  const [from, to] = [startOf(record), lastPollOf(record)];
  return [
    [from.revision, to.revision],
    record.kind === 'full' ? [from.timeMs, to.timeMs] : [record.earliestMs, record.latestMs],
  ];
}

async function* entriesOf(reader: BackupReader, record: IndexRecord): AsyncGenerator<Entry, void, undefined> {
  if (record.kind === 'changes') return yield* reader.entries(record);
  await using opened = await reader.openSnapshot(record);
  for await (const events of (await SnapshotReader.open(opened.file)).changesAfter(startOf(record).revision)) {
    yield { kind: 'changes', timeMs: 0, events, revision: events.at(-1)!.kv!.modRevision, isBehind: false, leases: [] };
  }
}

type Span = readonly [first: number, last: number];

function overlaps({ since, until }: LogFilter, revisions: Span, times: Span): boolean {
  if (since?.kind === 'revision' && revisions[1] < since.revision) return false;
  if (until?.kind === 'revision' && revisions[0] > until.revision) return false;
  if (since?.kind === 'time' && times[1] < since.timeMs) return false;
  return !(until?.kind === 'time' && times[0] > until.timeMs);
}
