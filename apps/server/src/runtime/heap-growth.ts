/** Garbage that may collect between two full collections, within the limits below. */
const HEADROOM_BYTES = 64 * 2 ** 20;
const MIN_PERCENT = 50;
const MAX_PERCENT = 200;

/**
 * By how much a heap may grow until the next full collection. V8 chooses by the speed of its collector: it collects a small heap twice a second
 * under load, each time with a pause, and lets a large one grow to four times its size.
 */
export function heapGrowthPercent(heapBytes: number): number {
  return Math.round(Math.max(MIN_PERCENT, Math.min((100 * HEADROOM_BYTES) / heapBytes, MAX_PERCENT)));
}
