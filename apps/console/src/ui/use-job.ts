import { useEffect, useRef, useState } from 'preact/hooks';
import { type JobInput, type JobName, type JobResult, runJob } from '../worker/run-job.js';

export interface JobState<Name extends JobName> {
  readonly result?: JobResult<Name>;
  readonly error?: Error;
  /** Whether they are those of an earlier input. */
  readonly isStale: boolean;
}

/**
 * Runs a job for each input, one at a time: of the inputs that come meanwhile only the last is run. So a key that
 * changes faster than it can be shown is still shown.
 * @param input  the same object as long as nothing has changed; `undefined` runs nothing
 * @param maxMs  a job that takes longer is ended, and has an error
 */
export function useJob<Name extends JobName>(
  name: Name,
  input: JobInput<Name> | undefined,
  maxMs?: number,
): JobState<Name> {
  const [state, setState] = useState<Omit<JobState<Name>, 'isStale'> & { readonly input?: unknown }>({});
  const runner = useRef({ input, isRunning: false, closed: new AbortController() }).current;
  runner.input = input;
  const run = async (): Promise<void> => {
    const { signal } = runner.closed;
    runner.isRunning = true;
    for (let last: unknown; runner.input !== undefined && runner.input !== last && !signal.aborted;) {
      const current = runner.input;
      last = current;
      const limited = maxMs === undefined ? signal : AbortSignal.any([signal, AbortSignal.timeout(maxMs)]);
      await runJob(name, current, { signal: limited }).then(
        (result) => setState({ input: current, result }),
        (error: Error) => setState({ input: current, error }),
      );
    }
    runner.isRunning = false;
  };
  useEffect(() => void (runner.isRunning || run()), [input]);
  useEffect(() => () => runner.closed.abort(), []);
  return { ...state, isStale: state.input !== input };
}
