import { parseLongDuration } from '@kontiki/daemon/flags';

const DAY_MS = 86_400_000;

/** With a revision, it names one state for good: later polls may find other users or leases at the same revision. */
export interface ExactPoint {
  readonly chain: number;
  readonly poll: number;
}

/** What `--at` names. */
export type Point =
  | { readonly kind: 'latest' }
  | { readonly kind: 'revision'; readonly revision: number; readonly exact?: ExactPoint }
  | { readonly kind: 'time'; readonly timeMs: number };

/**
 * Parses a revision, an exact point as `1234@1.56`, `latest`, a time as `2026-12-20T17:30:00Z`, which is local without a zone, or a time ago as `10m` or `2d`.
 * @returns undefined if it is none of these, such as a day that no month has, or a local time that is skipped or comes twice
 */
export function parsePoint(text: string, nowMs: number): Point | undefined {
  if (text === 'latest') return { kind: 'latest' };
  const [, revision, chain, poll] = /^(\d{1,15})@(\d{1,15})\.(\d{1,15})$/.exec(text) ?? [];
  if (revision !== undefined) {
    return { kind: 'revision', revision: Number(revision), exact: { chain: Number(chain), poll: Number(poll) } };
  }
  if (/^\d+$/.test(text)) {
    return Number.isSafeInteger(Number(text)) ? { kind: 'revision', revision: Number(text) } : undefined;
  }
  const agoMs = parseAge(text);
  const timeMs = agoMs === undefined ? parseTime(text) : Math.floor(nowMs - agoMs);
  return Number.isNaN(new Date(timeMs).getTime()) ? undefined : { kind: 'time', timeMs };
}

export function formatExactPoint(revision: number, { chain, poll }: ExactPoint): string {
  return `${revision}@${chain}.${poll}`;
}

/** @returns NaN if it does not name exactly one moment */
function parseTime(text: string): number {
  const time = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(Z|[+-]\d\d:\d\d)?)?$/i.exec(text);
  const [, date, clock = '00:00', zone] = time ?? [];
  const asUtcMs = new Date(`${date}T${clock}Z`).getTime();
  // JavaScript reads February 30 as a day of March.
  if (Number.isNaN(asUtcMs) || !new Date(asUtcMs).toISOString().startsWith(`${date}T`)) return Number.NaN;
  if (zone !== undefined) return new Date(`${date}T${clock}${zone.toUpperCase()}`).getTime();
  const offsetAt = (timeMs: number): number => new Date(timeMs).getTimezoneOffset() * 60_000;
  const offsets = new Set([offsetAt(asUtcMs - DAY_MS), offsetAt(asUtcMs + DAY_MS)]);
  const fitting = [...offsets].filter((offset) => offsetAt(asUtcMs + offset) === offset);
  return fitting.length === 1 ? asUtcMs + fitting[0]! : Number.NaN;
}

/** Whether the text of a point names another one later: `latest`, and a time ago. */
export function isRelativePoint(text: string): boolean {
  return text === 'latest' || (!/^\d+$/.test(text) && parseAge(text) !== undefined);
}

/** A duration, also with days: `7d`, `1d12h`. @returns milliseconds; undefined if it is none, or negative */
export function parseAge(text: string): number | undefined {
  const ms = parseLongDuration(text);
  return ms === undefined || ms < 0 ? undefined : ms;
}
