/** Counts of a histogram: the number of values at or below each bound. The last bound is infinite. */
export interface Distribution {
  readonly bounds: readonly number[];
  readonly counts: readonly number[];
}

/** What a member has done since it started. */
export interface LoadCounters {
  readonly reads: number;
  /** Puts and deletes. */
  readonly writes: number;
  /** Durations of the calls that are no streams. */
  readonly callSeconds: Distribution;
  /** Durations of the syncs of the raft log. */
  readonly syncSeconds: Distribution;
  /** Open at this time. */
  readonly watchers: number;
}

/** A series per measure, each with a value per time. Durations are `null` where nothing was measured. */
export interface Load {
  /** Seconds since 1970. */
  readonly times: readonly number[];
  readonly readsPerSecond: readonly number[];
  readonly writesPerSecond: readonly number[];
  readonly medianCallMs: readonly (number | null)[];
  /** The 99th percentile. */
  readonly slowCallMs: readonly (number | null)[];
  /** The 99th percentile. */
  readonly slowSyncMs: readonly (number | null)[];
  readonly watchers: readonly number[];
}

interface Point {
  readonly time: number;
  readonly readsPerSecond: number;
  readonly writesPerSecond: number;
  readonly medianCallMs: number | null;
  readonly slowCallMs: number | null;
  readonly slowSyncMs: number | null;
  readonly watchers: number;
}

/** Turns counters into rates, and keeps those of the last minutes. */
export class LoadHistory {
  readonly #maxPoints: number;
  readonly #points: Point[] = [];
  #last: { readonly time: number; readonly counters: LoadCounters } | undefined;

  constructor(maxPoints: number) {
    this.#maxPoints = maxPoints;
  }

  /** @param time  seconds since 1970 */
  add(time: number, counters: LoadCounters): void {
    const last = this.#last;
    this.#last = { time, counters };
    // The clock of the machine can be set back.
    if (last === undefined || time <= last.time) return;
    const { reads, writes, callSeconds, syncSeconds } = last.counters;
    const seconds = time - last.time;
    const calls = difference(counters.callSeconds, callSeconds);
    const syncs = difference(counters.syncSeconds, syncSeconds);
    this.#points.push({
      time,
      readsPerSecond: rounded((counters.reads - reads) / seconds),
      writesPerSecond: rounded((counters.writes - writes) / seconds),
      medianCallMs: quantileMs(calls, 0.5),
      slowCallMs: quantileMs(calls, 0.99),
      slowSyncMs: quantileMs(syncs, 0.99),
      watchers: counters.watchers,
    });
    if (this.#points.length > this.#maxPoints) this.#points.shift();
  }

  get load(): Load {
    const series = <Name extends keyof Point>(name: Name): Point[Name][] => this.#points.map((point) => point[name]);
    return {
      times: series('time').map(Math.round),
      readsPerSecond: series('readsPerSecond'),
      writesPerSecond: series('writesPerSecond'),
      medianCallMs: series('medianCallMs'),
      slowCallMs: series('slowCallMs'),
      slowSyncMs: series('slowSyncMs'),
      watchers: series('watchers'),
    };
  }
}

function difference({ bounds, counts }: Distribution, before: Distribution): Distribution {
  return { bounds, counts: counts.map((count, i) => count - (before.counts[i] ?? 0)) };
}

/**
 * The quantile in milliseconds as Prometheus estimates it: values are evenly distributed within a bucket, and in the last one equal
 * to its lower bound. `null` without values.
 */
export function quantileMs({ bounds, counts }: Distribution, quantile: number): number | null {
  const total = counts.at(-1) ?? 0;
  if (total <= 0) return null;
  const rank = quantile * total;
  const i = counts.findIndex((count) => count >= rank);
  const [low, before] = i === 0 ? [0, 0] : [bounds[i - 1]!, counts[i - 1]!];
  const high = bounds[i] ?? Number.POSITIVE_INFINITY;
  if (high === Number.POSITIVE_INFINITY) return rounded(low * 1000);
  return rounded((low + ((high - low) * (rank - before)) / (counts[i]! - before)) * 1000);
}

/** More digits say nothing, and make the response longer. */
function rounded(value: number): number {
  return Number(value.toPrecision(4));
}
