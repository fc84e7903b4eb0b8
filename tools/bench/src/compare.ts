import type { BenchTarget } from './bench-target.js';
import type { Load, LoadSettings } from './load.js';
import { type Measured, measure } from './measure.js';
import { BenchServer } from './server.js';

export interface CompareOptions {
  readonly contestants: readonly BenchTarget[];
  /** The number of runs on each server, unless the load limits it. */
  readonly runs: number;
  readonly attempts: Attempts;
  readonly shape: LoadSettings;
  readonly scratch: string;
  /** Called before each attempt; `again`: the reason for repeating it. */
  readonly onStep?: (step: Step, again?: string) => void;
}

/** One run of one load on one server. */
export interface Step {
  readonly run: number;
  readonly load: Load;
  readonly contestant: BenchTarget;
}

/** The result of a step. */
export interface Run extends Measured {
  /** Runs with the same number were made next to each other. */
  readonly run: number;
}

/** A step that failed. */
export interface Failure {
  readonly contestant: string;
  readonly run: number;
  readonly message: string;
}

/** All runs of a load, by server, in order. */
export interface Compared {
  readonly load: Load;
  readonly runs: ReadonlyMap<string, readonly Run[]>;
  readonly failures?: readonly Failure[];
}

/**
 * If other processes took more cores than this, the run counts as disturbed. Kernel threads and timers of an idle
 * machine take a tenth of it.
 */
export const DISTURBED_CORES = 0.2;
/** At most one in this many steps is repeated because it was disturbed; otherwise a busy machine would never finish. */
export const STEPS_PER_REPEAT = 10;

/**
 * The order of the runs of a load: the servers alternate, and so does the one that begins (A B, B A, A B, …), so that
 * temperature and disk state affect both equally.
 */
export function stepsOf(load: Load, contestants: readonly BenchTarget[], runs: number): Step[] {
  const able = contestants.filter(({ kind }) => kind === 'kontiki' || load.onlyOnKontiki !== true);
  return Array.from({ length: Math.min(runs, load.runsMax ?? runs) }, (_, run) =>
    (run % 2 === 0 ? able : able.toReversed()).map((contestant) => ({ run, load, contestant })),
  ).flat();
}

/** Makes all runs of a load, with one server at a time, each on a new directory. */
export async function compare(load: Load, options: CompareOptions): Promise<Compared> {
  const { contestants, attempts, shape, scratch, onStep } = options;
  const runs = new Map(contestants.map(({ name }) => [name, [] as Run[]]));
  const failures: Failure[] = [];
  for (const step of stepsOf(load, contestants, options.runs)) {
    const { run, contestant } = step;
    const result = await attempts.of(async (again) => {
      onStep?.(step, again);
      const server = await BenchServer.start({ contestant, ...(load.setup && { setup: load.setup }) });
      try {
        return await measure(load, { server, shape, scratch });
      } finally {
        await server.dispose();
      }
    });
    if (result instanceof Error) failures.push({ contestant: contestant.name, run, message: result.message });
    else runs.get(contestant.name)!.push({ run, ...result });
  }
  return { load, runs, failures };
}

/** Repeats disturbed steps within a limit. A failed one is not repeated: a second attempt would hide a rare fault. */
export class Attempts {
  #repeats: number;

  constructor(repeats: number) {
    this.#repeats = repeats;
  }

  /**
   * @param attempt receives the reason if it is a repetition
   * @returns the least disturbed result, or the error
   */
  async of<T extends { readonly othersCores: number }>(attempt: (again?: string) => Promise<T>): Promise<T | Error> {
    const first = await settled(attempt());
    if (first instanceof Error) return first;
    if (first.othersCores <= DISTURBED_CORES || this.#repeats === 0) return first;
    this.#repeats--;
    const second = await settled(attempt(`others took ${first.othersCores.toFixed(1)} cores`));
    return second instanceof Error || second.othersCores < first.othersCores ? second : first;
  }
}

export async function settled<T>(promise: Promise<T>): Promise<T | Error> {
  try {
    return await promise;
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error));
  }
}
