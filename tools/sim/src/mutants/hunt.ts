import { Batch } from '../batch/batch.js';
import { bundleWorker } from '../batch/bundle.js';
import type { Result } from '../batch/job.js';
import type { Mutant } from './mutant.js';

/** Runs consecutive seeds on a mutant. @returns the first run that breaks a rule, if any does */
export async function hunt(
  { world, files }: Mutant,
  seed: number,
  seeds: number,
  jobs: number,
): Promise<Result | undefined> {
  using bundle = await bundleWorker(files);
  const { failures } = await Batch.run(bundle, { world, seed, seeds, jobs, maxFailures: 1 });
  return failures.sort((a, b) => a.seed - b.seed)[0];
}
