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

/** When a revision was written. */
export interface WrittenTime {
  readonly date: Date;
  /** It was written earlier, and it is not known when. */
  readonly isUpperBound: boolean;
  /** Present if only a period is known. */
  readonly earliest?: Date;
}

/** @returns `undefined` for a revision that did not exist yet when `revisions` was read */
export function timeOf({ times }: Revisions, revision: number): WrittenTime | undefined {
  const at = times.findIndex(([known]) => known >= revision);
  if (at < 0) return undefined;
  const [, seconds, earliest] = times[at]!;
  const time = { date: new Date(seconds * 1000), isUpperBound: at === 0 || earliest === 0 };
  return earliest ? { ...time, earliest: new Date(earliest * 1000) } : time;
}
