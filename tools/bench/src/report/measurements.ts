import { existsSync, readFileSync } from 'node:fs';
import type { Limit } from '../limits/limit.js';
import type { LoadSettings } from '../load.js';
import type { Machine } from '../machine.js';
import type { Summary } from './summary.js';

/** What is kept of one call of the tool. */
export interface Measurement {
  /** As 2030-02-03. */
  readonly date: string;
  /** Commit, versions, machine and length of the runs, as text. */
  readonly facts: readonly string[];
  /** Those that concern all its loads. */
  readonly warnings: readonly string[];
  readonly conditions: Conditions;
  readonly summaries: readonly (Summary & { readonly warnings: readonly string[] })[];
  readonly limits: readonly Limit[];
}

/** The conditions that the headline names. */
export type Conditions = Pick<Machine, 'cores' | 'etcd' | 'node'> &
  Pick<LoadSettings, 'keys' | 'connections' | 'streams' | 'steadySeconds'>;

export function readMeasurements(file: string): readonly Measurement[] {
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : [];
}

/** The latest measurement, and of the earlier ones what it does not replace. @param loads  the names of all that exist */
export function merged(
  earlier: readonly Measurement[],
  latest: Measurement,
  loads: readonly string[],
): readonly Measurement[] {
  // A load whose runs have all failed replaces nothing.
  const replaced = latest.summaries.filter(({ rows }) => rows.length > 0).map(({ load }) => load);
  const rest = earlier.map((each) => ({
    ...each,
    summaries: each.summaries.filter(
      ({ load, rows }) => rows.length > 0 && loads.includes(load) && !replaced.includes(load),
    ),
    limits: latest.limits.length > 0 ? [] : each.limits,
  }));
  return [latest, ...rest.filter(({ summaries, limits }) => summaries.length + limits.length > 0)];
}
