import { editDistance } from '@kontiki/std';

/**
 * Finds the candidate that `typed` is probably a typing error of. The maximum edit distance grows with the length, from 0
 * below 3 letters to 3 from 16 letters on. The first of equally close candidates wins.
 */
export function closestMatch(typed: string, candidates: Iterable<string>): string | undefined {
  const limit = typed.length < 3 ? 0 : typed.length < 5 ? 1 : typed.length < 16 ? 2 : 3;
  let best: string | undefined;
  let bestDistance = limit + 1;
  for (const candidate of candidates) {
    if (Math.abs(candidate.length - typed.length) >= bestDistance) continue;
    const distance = editDistance(typed, candidate, { swaps: true });
    if (distance < bestDistance) {
      best = candidate;
      bestDistance = distance;
    }
  }
  return best;
}
