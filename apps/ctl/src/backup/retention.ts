/*
 * Decides which files of a backup stay. Everything stays from one full snapshot on; before it, single snapshots and the last point of
 * each earlier history may stay.
 */
import type { Catalog } from './catalog.js';
import type { FullSnapshot, IndexRecord } from './format/index-record.js';
import { findHistories } from './histories.js';
import { findRecoveryWindows, pathToEnd, type RecoveryWindow } from './restorable.js';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const PERIOD_MS = { hours: HOUR_MS, days: DAY_MS, weeks: 7 * DAY_MS } as const;
/** 1970 began on a Thursday. */
const MONDAY_MS = 4 * DAY_MS;

/** What stays restorable: all that any of the rules keeps, and always the latest point. */
export interface Keep {
  /** Every point of this last period. */
  readonly ageMs?: number | undefined;
  /** Every point from the oldest of this many sound full snapshots on. */
  readonly fulls?: number | undefined;
  /** The last full snapshot of each of this many hours, days and weeks that have one, in UTC. */
  readonly hours?: number | undefined;
  readonly days?: number | undefined;
  readonly weeks?: number | undefined;
  /** The last point of each earlier history, however old it is. */
  readonly earlierHistories?: boolean | undefined;
}

export interface Retained {
  /** Everything from this one on stays. */
  readonly oldest: FullSnapshot;
  /** Those that the rule `fulls` has counted. */
  readonly counted: readonly FullSnapshot[];
  /** What stays although it is before `oldest`. */
  readonly singles: readonly IndexRecord[];
  /** Chains whose last point is among them because it ends a history. */
  readonly keptChains: readonly number[];
}

/** @returns undefined if there is no sound full snapshot */
export function findRetained(catalog: Catalog, keep: Keep, nowMs: number): Retained | undefined {
  const windows = findRecoveryWindows(catalog);
  const fulls = windows.flatMap((window) => window.fulls);
  if (fulls.length === 0) return undefined;
  const counted = keep.fulls === undefined ? [] : fulls.slice(-keep.fulls);
  const byAge = keep.ageMs === undefined ? undefined : lastBefore(catalog, fulls, nowMs - keep.ageMs);
  const oldest = fulls.find((full) => full === counted[0] || full === byAge) ?? fulls.at(-1)!;
  const periodic = (['hours', 'days', 'weeks'] as const).flatMap((rule) =>
    lastOfPeriods(fulls, PERIOD_MS[rule], keep[rule] ?? 0),
  );
  // A count says nothing about time: snapshots of an empty cluster would soon displace all real data.
  const isOutdated = (record: IndexRecord): boolean =>
    keep.ageMs !== undefined && !keep.earlierHistories && periodic.every((full) => isBefore(record, full));
  const ends = lastOfHistories(catalog, windows).flatMap((path) => (isOutdated(path.at(-1)!) ? [] : path));
  const singles = [...new Set([...periodic, ...ends])].filter((record) => isBefore(record, oldest));
  const keptChains = [...new Set(ends.filter((record) => singles.includes(record)).map(({ chain }) => chain))];
  return { oldest, counted, singles, keptChains };
}

/** Whether no point from a full snapshot on needs the record. */
export function isBefore(record: IndexRecord, { chain, at }: FullSnapshot): boolean {
  if (record.chain !== chain) return record.chain < chain;
  const { number, timeMs } = record.kind === 'full' ? record.at : record.to;
  if (number !== at.number) return number < at.number;
  return record.kind === 'full' ? timeMs < at.timeMs : timeMs <= at.timeMs;
}

/** The last snapshot that has no point after the limit before it. Clocks jump, so a later one can have an earlier time. */
function lastBefore({ records }: Catalog, fulls: readonly FullSnapshot[], limitMs: number): FullSnapshot {
  const recent = records.filter((record) => (record.kind === 'full' ? record.at.timeMs : record.latestMs) > limitMs);
  const isTooLate = (full: FullSnapshot): boolean =>
    full.at.timeMs > limitMs || recent.some((record) => isBefore(record, full));
  const first = fulls.findIndex(isTooLate);
  return fulls[first < 0 ? fulls.length - 1 : Math.max(0, first - 1)]!;
}

function lastOfPeriods(fulls: readonly FullSnapshot[], periodMs: number, count: number): readonly FullSnapshot[] {
  const byPeriod = new Map(fulls.map((full) => [Math.floor((full.at.timeMs - MONDAY_MS) / periodMs), full]));
  return count === 0 ? [] : [...byPeriod.values()].slice(-count);
}

/** For each history, the files that its last point needs. */
function lastOfHistories(
  { records }: Catalog,
  windows: readonly RecoveryWindow[],
): readonly (readonly IndexRecord[])[] {
  const histories = findHistories(records, true);
  return [...new Map(windows.map((window) => [histories.get(window.chain), window])).values()].map(pathToEnd);
}
