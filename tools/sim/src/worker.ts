import { describeError } from './report.js';
import { type RunCounts, run } from './run.js';

/** The parameters of a worker, as JSON. */
export interface Work {
  readonly members: number;
  readonly events: number;
}

/** The result of a seed. */
export interface Progress {
  readonly seed: number;
  /** Empty if there was no violation. */
  readonly error: string;
  readonly events: number;
  readonly simulatedMs: number;
  readonly hash: string;
  readonly trace: readonly string[];
  readonly counts: RunCounts;
}

/** Runs the seeds that the parent process sends, one after another. */
const { members, events } = JSON.parse(process.argv[2]!) as Work;
process.on('message', (seed: number) => {
  run({ seed, members, events }).then((result) => {
    const { error, trace, ...rest } = result;
    const progress: Progress = {
      ...rest,
      error: error === undefined ? '' : describeError(error),
      // Traces are long and only needed for failures.
      trace: error === undefined ? [] : trace,
    };
    process.send!(progress);
  });
});
// The parent process has ended.
process.on('disconnect', () => process.exit(0));
