import type { Bundle } from './bundle.js';
import type { Job, Result } from './job.js';
import { Worker } from './worker.js';

/** From this size on, a batch fails if a fault, a call or a rare branch never occurred. */
const COVERED_FROM_SEEDS = 1000;
export const SEED_COUNT: number = 2 ** 32;

export interface BatchOptions extends Job {
  readonly seeds: number;
  readonly jobs: number;
  /** After so many failures no further seeds are started. */
  readonly maxFailures: number;
  /** Runs each seed a second time, in the next process and after other seeds, and compares the traces. */
  readonly twice?: boolean;
  readonly onResult?: (batch: Batch, result: Result) => void;
}

/** Consecutive seeds, and what they have shown. */
export class Batch {
  seeds = 0;
  events = 0;
  simulatedMs = 0;
  readonly failures: Result[] = [];
  /** Seeds whose two traces differ. */
  readonly unrepeatable: number[] = [];
  /** In how many runs each fault, call and rare branch has occurred. */
  readonly runsWith: Map<string, number> = new Map();

  static async run(bundle: Bundle, options: BatchOptions): Promise<Batch> {
    const { world, seed, members, events, seeds, maxFailures } = options;
    const batch = new Batch();
    using labels = new Worker(bundle);
    const hashes = new Map<number, string>();
    const forEachSeed = async (isReversed: boolean, take: (result: Result) => void): Promise<void> => {
      let next = 0;
      const work = async (worker: Worker): Promise<void> => {
        while (next < seeds && batch.failures.length < maxFailures) {
          const offset = isReversed ? seeds - ++next : next++;
          take(await worker.run({ world, members, events, seed: (seed + offset) % SEED_COUNT }));
        }
      };
      const workers = Array.from({ length: Math.min(options.jobs, seeds) }, () => new Worker(bundle));
      await Promise.all(workers.map((worker) => work(worker).finally(() => worker[Symbol.dispose]())));
    };
    if (seeds >= COVERED_FROM_SEEDS) for (const label of await labels.labels(world)) batch.runsWith.set(label, 0);
    await forEachSeed(false, (result) => {
      batch.#add(result);
      hashes.set(result.seed, result.hash);
      options.onResult?.(batch, result);
    });
    if (options.twice === true && batch.failures.length === 0) {
      await forEachSeed(
        true,
        (again) => void (again.hash === hashes.get(again.seed) || batch.unrepeatable.push(again.seed)),
      );
    }
    return batch;
  }

  /** What never occurred, in a batch that is large enough. */
  get uncovered(): readonly string[] {
    if (this.seeds < COVERED_FROM_SEEDS) return [];
    return [...this.runsWith].filter(([, runs]) => runs === 0).map(([label]) => label);
  }

  #add(result: Result): void {
    this.seeds++;
    this.events += result.events;
    this.simulatedMs += result.simulatedMs;
    for (const [label] of result.counts) this.runsWith.set(label, (this.runsWith.get(label) ?? 0) + 1);
    if (result.violation !== undefined) this.failures.push(result);
  }
}
