import { editDistance } from './edit-distance.js';

/**
 * Finds the name that `given` is probably a typing error of: one that differs only in case and by up to three edits,
 * depending on the length. The closest wins, and the first of equally close ones.
 */
export function findMisspelt(given: string, names: Iterable<string>): string | undefined {
  const typed = given.toLowerCase();
  let best: string | undefined;
  let bestEdits = Number.POSITIVE_INFINITY;
  for (const name of names) {
    const maxEdits = Math.min(maxEditsOf(typed, name), bestEdits - 1);
    if (Math.abs(name.length - typed.length) > maxEdits) continue;
    const edits = editDistance(name.toLowerCase(), typed, { swaps: true });
    if (edits <= maxEdits) [best, bestEdits] = [name, edits];
  }
  return best;
}

function maxEditsOf(typed: string, name: string): number {
  if (typed.length < 3 && name.length < 3) return 0;
  if (name.length < 7) return 1;
  return typed.length < 16 ? 2 : 3;
}
