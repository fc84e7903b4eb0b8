import { assert, type Counter, type Gauge, type Histogram } from '@kontiki/std';

export interface MetricSpec {
  readonly name: string;
  readonly type: 'counter' | 'gauge' | 'histogram';
  readonly help: string;
  readonly labels?: readonly string[];
  /** Upper bounds, ascending, without the infinite one. */
  readonly buckets?: readonly number[];
  /** Why this server never updates the metric. Absent for all others. */
  readonly idle?: string;
}

/** `count` bounds that begin with `start` and grow by `factor`. */
export function exponential(start: number, factor: number, count: number): readonly number[] {
  const bounds: number[] = [];
  for (let bound = start; bounds.length < count; bound *= factor) bounds.push(bound);
  return bounds;
}

/** The value of a counter or gauge: stored, or read from a callback at each scrape. */
export class MetricValue implements Counter, Gauge {
  #value = 0;
  #source: (() => number) | undefined;

  add(amount = 1): void {
    this.#value += amount;
  }

  set(value: number): void {
    this.#value = value;
  }

  /** Replaces the stored value by a callback that is called at each scrape. */
  readFrom(source: () => number): void {
    this.#source = source;
  }

  get value(): number {
    return this.#source === undefined ? this.#value : this.#source();
  }
}

/** The counts per bucket and the sum of a histogram. */
export class HistogramData implements Histogram {
  readonly bounds: readonly number[];
  readonly #counts: number[];
  #sum = 0;

  constructor(bounds: readonly number[]) {
    this.bounds = bounds;
    this.#counts = new Array<number>(bounds.length + 1).fill(0);
  }

  observe(value: number, times = 1): void {
    let low = 0;
    let high = this.bounds.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (value <= this.bounds[middle]!) high = middle;
      else low = middle + 1;
    }
    this.#counts[low]! += times;
    this.#sum += value * times;
  }

  get sum(): number {
    return this.#sum;
  }

  /** Number of values at or below each bound; the last one is the total. */
  cumulative(): readonly number[] {
    let total = 0;
    return this.#counts.map((count) => (total += count));
  }
}

/** Label values by name, sorted by name as in Go's library. */
export type Labels = Readonly<Record<string, string>>;

/** The values of one combination of labels. */
export interface Series {
  readonly labels: Labels;
  readonly cell: MetricValue | HistogramData;
}

/** A server starts with a thousand series: their labels are made when they are read. */
interface StoredSeries {
  /** In the order of the spec's labels. */
  readonly values: readonly string[];
  readonly cell: MetricValue | HistogramData;
}

/**
 * One metric with all its series. Without labels its only series exists from the start, at 0. With labels a series is
 * created by its first use.
 */
export class MetricFamily {
  readonly spec: MetricSpec;
  readonly #names: readonly string[];
  /** By label values in the order of the spec, as JSON. */
  readonly #series = new Map<string, StoredSeries>();
  /** What {@link series} returned, until there is another series. */
  #sorted: readonly Series[] | undefined;

  constructor(spec: MetricSpec) {
    assert((spec.type === 'histogram') === (spec.buckets !== undefined), `${spec.name}: buckets belong to histograms`);
    this.spec = spec;
    this.#names = spec.labels ?? [];
    if (this.#names.length === 0) this.#getOrCreate([]);
  }

  /**
   * The series with these label values. The object never changes, so frequent users should keep it.
   * @param values  in the order of the spec's labels
   */
  value(...values: readonly string[]): MetricValue {
    const series = this.#getOrCreate(values);
    assert(series instanceof MetricValue, `${this.spec.name} is a histogram`);
    return series;
  }

  buckets(...values: readonly string[]): HistogramData {
    const series = this.#getOrCreate(values);
    assert(series instanceof HistogramData, `${this.spec.name} is not a histogram`);
    return series;
  }

  /** Removes every labelled series, for metrics whose label is a current state. */
  clear(): void {
    if (this.#names.length === 0) return;
    this.#series.clear();
    this.#sorted = undefined;
  }

  /** Sorted by label values, in the order of the label names. Each series is the same object in every call. */
  series(): readonly Series[] {
    this.#sorted ??= this.#sort();
    return this.#sorted;
  }

  #sort(): readonly Series[] {
    const names = this.#names.map((name, i) => [name, i] as const).sort(([a], [b]) => (a < b ? -1 : 1));
    const sorted = [...this.#series.values()].map(({ values, cell }) => {
      const labels = Object.fromEntries(names.map(([name, i]) => [name, values[i]!]));
      return { series: { labels, cell }, values: names.map(([, i]) => values[i]!) };
    });
    return sorted.sort((a, b) => compareLists(a.values, b.values)).map(({ series }) => series);
  }

  #getOrCreate(values: readonly string[]): MetricValue | HistogramData {
    assert(this.#names.length === values.length, `labels ${this.#names.join()} need as many values`);
    const key = JSON.stringify(values);
    let series = this.#series.get(key);
    if (series === undefined) {
      series = { values, cell: this.#create() };
      this.#series.set(key, series);
      this.#sorted = undefined;
    }
    return series.cell;
  }

  #create(): MetricValue | HistogramData {
    return this.spec.buckets === undefined ? new MetricValue() : new HistogramData(this.spec.buckets);
  }
}

function compareLists(a: readonly string[], b: readonly string[]): number {
  for (const [i, value] of a.entries()) {
    if (value !== b[i]!) return value < b[i]! ? -1 : 1;
  }
  return 0;
}

/** Calls `create` once per name. For series that every request looks up. */
export function memoize<T>(create: (name: string) => T): (name: string) => T {
  const created = new Map<string, T>();
  return (name) => {
    return created.getOrInsertComputed(name, create);
  };
}

/** Like {@link memoize} for one series, without a look-up. */
export function once<T>(create: () => T): () => T {
  let value: T | undefined;
  return () => (value ??= create());
}
