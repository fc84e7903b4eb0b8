/** The revision of a restored cluster is raised by a multiple of this. */
export const BUMP_STEP = 1_000_000_000;

/** What takes `revision` well beyond `highest`, which clients may have seen. */
export function bumpAbove(revision: number, highest: number): number {
  return BUMP_STEP * (1 + Math.round(Math.max(highest - revision, 0) / BUMP_STEP));
}
