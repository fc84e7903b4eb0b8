/**
 * Leaves out as many items as it can, in ever smaller groups (delta debugging).
 *
 * @param fails  whether the run with only these items fails in the same way
 * @returns items that fail, and of which no single one can be left out, unless `maxRuns` was reached
 */
export async function shrink<T>(
  items: readonly T[],
  fails: (kept: readonly T[]) => Promise<boolean>,
  maxRuns = 150,
): Promise<readonly T[]> {
  let [kept, runs] = [items, 0];
  for (let size = Math.ceil(kept.length / 2); size > 0;) {
    const before = kept.length;
    for (let at = 0; at < kept.length && runs++ < maxRuns;) {
      const fewer = kept.toSpliced(at, size);
      if (await fails(fewer)) kept = fewer;
      else at += size;
    }
    if (size > 1 || kept.length === before) size = size > 1 ? Math.ceil(size / 2) : 0;
  }
  return kept;
}
