import type { WrittenTime } from '../store.js';

/** The revisions of the store that can be read. */
export interface Revisions {
  readonly oldest: number;
  readonly newest: number;
  /**
   * Revisions, ascending, with the seconds since 1970 by which they were written. If there is an `earliest`, those after
   * the previous entry were written from then on; 0 means at an unknown time.
   */
  readonly times: readonly (readonly [revision: number, seconds: number, earliest?: number])[];
}

/**
 * When a revision was written. No revision gets a later time than a newer one, although the member's samples are a few
 * seconds late, and the audit logs are from several clocks.
 *
 * @param audited  the milliseconds since 1970 that audit logs have for revisions
 * @returns `undefined` for a revision that did not exist yet when `revisions` was read
 */
export function timeOf(
  revisions: Revisions,
  revision: number,
  audited: ReadonlyMap<number, number> = new Map(),
): WrittenTime | undefined {
  let [latestMs, previous] = [Number.POSITIVE_INFINITY, 0];
  for (const [known, atMs] of audited) {
    if (known >= revision) latestMs = Math.min(latestMs, atMs);
    else previous = Math.max(previous, known);
  }
  if (audited.has(revision))
    return { date: new Date(latestMs), isUpperBound: false, isExact: latestMs === audited.get(revision) };
  const clamp = (date: Date): Date =>
    new Date(Math.min(latestMs, Math.max(date.getTime(), audited.get(previous) ?? 0)));
  const time = sampledTimeOf(revisions, revision);
  return time && { ...time, date: clamp(time.date), ...(time.earliest && { earliest: clamp(time.earliest) }) };
}

function sampledTimeOf({ times }: Revisions, revision: number): WrittenTime | undefined {
  const at = times.findIndex(([known]) => known >= revision);
  if (at < 0) return undefined;
  const [, seconds, earliest] = times[at]!;
  const time = { date: new Date(seconds * 1000), isUpperBound: at === 0 || earliest === 0 };
  return earliest ? { ...time, earliest: new Date(earliest * 1000) } : time;
}

/**
 * The last revision that is known to have been written by a time. It may lack the writes of the seconds before.
 *
 * @returns `undefined` if the member knows no revision of that time
 */
export function revisionAt({ times }: Revisions, date: Date): number | undefined {
  return times.findLast(([, seconds]) => seconds * 1000 <= date.getTime())?.[0];
}
