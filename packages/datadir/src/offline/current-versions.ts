import type { Records } from '@kontiki/mvcc';
import { isTombstone } from '@kontiki/mvcc/internal';
import { LatestVersions } from './latest-versions.js';
import { OrdinalSet } from './ordinal-set.js';

/**
 * What a compaction of the latest revision leaves of a history: the newest version of each key that exists, and the last row, which has the
 * revision. Memory is bounded.
 * @param scan  returns the whole history; called several times. With `reuseMemory`, no chunk is kept
 */
export async function* currentVersions(
  scan: (how?: { readonly reuseMemory: true }) => AsyncIterable<Records>,
): AsyncGenerator<Records, void, undefined> {
  const keys = new LatestVersions();
  const current = new OrdinalSet();
  let count = 0;
  do {
    count = 0;
    for await (const records of scan({ reuseMemory: true })) {
      for (const [key, value] of records) {
        count++;
        keys.set(value, isTombstone(key) ? 0 : count);
      }
    }
    for (const number of keys.numbers()) if (number > 0) current.add(number - 1);
  } while (keys.next());
  current.add(Math.max(count - 1, 0));
  let ordinal = 0;
  for await (const records of scan()) {
    const kept = records.filter(() => current.has(ordinal++));
    if (kept.length > 0) yield kept;
  }
}
