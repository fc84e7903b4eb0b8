/** A measured quantity, with one number per run. */
export interface Figure {
  /** The name in the JSON, with its unit last: `p99Ms`. */
  readonly name: string;
  /** The title in tables. */
  readonly title: string;
  /** The unit; without one the title contains it. */
  readonly unit?: string;
  readonly better: 'more' | 'less';
  /** Whether etcd has nothing like it. */
  readonly onlyOnKontiki?: true;
}

/** Numbers by the name of the figure. */
export type Figures = Readonly<Record<string, number>>;

/** The figures of all loads that repeat an operation many times. */
export const workFigures: readonly Figure[] = [
  { name: 'perSecond', title: 'per s', better: 'more' },
  { name: 'p50Ms', title: 'p50 ms', better: 'less' },
  { name: 'p99Ms', title: 'p99 ms', better: 'less' },
  { name: 'p999Ms', title: 'p99.9 ms', better: 'less' },
  { name: 'cpuMicros', title: 'CPU µs each', better: 'less' },
  { name: 'rssMegabytes', title: 'RSS MB', better: 'less' },
  { name: 'peakRssMegabytes', title: 'peak MB', better: 'less' },
];
