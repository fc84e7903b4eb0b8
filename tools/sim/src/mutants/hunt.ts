import { Batch } from '../batch/batch.js';
import { bundleWorker } from '../batch/bundle.js';
import type { Result } from '../batch/job.js';
import { Worker } from '../batch/worker.js';
import type { Mutant } from './mutant.js';

/**
 * Runs consecutive seeds on a mutant.
 * @returns the first run that breaks a rule, if any does
 * @throws Error if the mutant is not the cause
 */
export async function hunt(
  { world, files }: Mutant,
  seed: number,
  seeds: number,
  jobs: number,
): Promise<Result | undefined> {
  using bundle = await bundleWorker(files);
  const { failures } = await Batch.run(bundle, { world, seed, seeds, jobs, maxFailures: 1 });
  const [first] = failures.sort((a, b) => a.seed - b.seed);
  if (first === undefined) return undefined;
  using original = await bundleWorker();
  using worker = new Worker(original);
  const { violation } = await worker.run({ world, seed: first.seed });
  if (violation === undefined) return first;
  throw new Error(`seed ${first.seed} breaks "${violation.rule}" without a mutant too: mend that first`);
}
