import type { Step } from './compare.js';
import type { Load } from './load.js';
import { loads } from './loads.js';

/** The loads of one published page, which one command measures. */
export interface Suite {
  readonly title: string;
  readonly command: string;
  /** In `docs/benchmarks`. */
  readonly page: string;
  /** Whether the README's table is of these loads. */
  readonly hasHeadline: boolean;
  /** A line for the page's list of conditions, about all loads. */
  readonly conditions?: string;
  /** Whether a run that other processes have disturbed is only reported, because repeating it takes too long. */
  readonly hasNoRepeats?: true;
  /** The loads in their order, each with about how long one run on one server takes on two cores, from start to end. */
  readonly seconds: Readonly<Record<string, number>>;
}

/** A suite is stopped then. What it has finished is kept. */
export const MAX_SUITE_MINUTES = 75;

export const SUITES: Readonly<Record<'main' | 'large', Suite>> = {
  main: {
    title: 'Benchmarks',
    command: 'npm run bench -- --save',
    page: 'README.md',
    hasHeadline: true,
    seconds: {
      'volume-1ms-20': 55,
      'volume-4ms-200': 58,
      'kubernetes-130': 48,
      everyday: 110,
      stm: 35,
      snapshots: 55,
      'fail-over': 70,
      restarts: 110,
      put: 12,
      get: 12,
      'tls-put': 12,
      'tls-get': 12,
      txn: 12,
      list: 12,
      watch: 12,
      empty: 30,
    },
  },
  large: {
    title: 'Large stores',
    command: 'npm run bench -- --suite large --save',
    page: 'large.md',
    hasHeadline: false,
    conditions:
      "`size-10gb` has a quota of 256 GiB, and uses each server's own tools; the page cache is not dropped between the " +
      "steps; etcd's RSS includes the pages of its mapped database file, which the system can reclaim",
    hasNoRepeats: true,
    seconds: { large: 55, stalls: 50, 'size-10gb': 330 },
  },
};

/** @throws Error if one does not exist */
export function loadsOf({ seconds }: Suite): readonly Load[] {
  return Object.keys(seconds).map((name) => {
    const load = loads.find((each) => each.name === name);
    if (load === undefined) throw new Error(`there is no load ${name}`);
    return load;
  });
}

/** With the default sizes. */
export function estimateMinutes({ seconds }: Suite, steps: readonly Step[]): number {
  return steps.reduce((sum, { load }) => sum + seconds[load.name]!, 0) / 60;
}
