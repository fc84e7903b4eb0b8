import { type Clock, pause, untilAborted } from '@kontiki/std';
import { RaftError, type RaftErrorCode } from '../../errors.js';

/** @param signal  must withdraw a request that has not reached a leader */
export type Attempt<T> = (signal: AbortSignal | undefined) => Promise<T>;

export interface RepeatOptions {
  readonly clock: Clock;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
  /** The error at the timeout if a leader may have got the request. */
  readonly timedOut: RaftErrorCode;
  /** Kept up to date by the caller. `changes` counts the times at which a leader became known. */
  readonly leadership: { readonly hasLeader: boolean; readonly changes: number };
}

/** Errors after which a call is repeated, because it may succeed soon. */
const RETRIED: ReadonlySet<string> = new Set(['NO_LEADER', 'LEADER_CHANGED', 'PROPOSAL_TIMED_OUT', 'CHANGE_PENDING']);
/** Until another change of the members is tried again. */
const CHANGE_RETRY_MS = 10;

export const isRefusal = (error: unknown): boolean =>
  error instanceof RaftError && (error.code === 'TOO_MANY_WAITING' || error.code === 'PROPOSAL_DROPPED');

/**
 * Repeats a call while it fails for lack of a leader. It ends at the timeout, whatever an attempt waits for: with
 * `NO_LEADER` if no leader can have got the request.
 */
export function repeatUntilTimeout<T>(attempt: Attempt<T>, options: RepeatOptions): Promise<T> {
  const { clock, timeoutMs, signal, timedOut, leadership } = options;
  const { hasLeader, changes } = leadership;
  // Only for calls that begin without a leader, since it costs more than the rest of a call.
  const withdrawn = hasLeader ? undefined : new AbortController();
  const aborted = withdrawn && signal ? AbortSignal.any([withdrawn.signal, signal]) : (withdrawn?.signal ?? signal);
  let isOver = false;
  /** The last error of a leader. */
  let answer: RaftError | undefined;
  const repeat = async (): Promise<T> => {
    for (;;) {
      signal?.throwIfAborted();
      try {
        return await attempt(aborted);
      } catch (error) {
        // A repetition that is not accepted says nothing about the attempt before it.
        if (answer !== undefined && timedOut === 'PROPOSAL_TIMED_OUT' && isRefusal(error)) {
          throw new RaftError(timedOut, 'the call could not be repeated: it may still take effect', { cause: error });
        }
        if (isOver || !(error instanceof RaftError && RETRIED.has(error.code))) throw error;
        if (error.code !== 'NO_LEADER') answer = error;
        if (error.code === 'CHANGE_PENDING') await pause(clock, CHANGE_RETRY_MS);
        if (isOver) throw error;
      }
    }
  };
  // An attempt may wait for something that ignores the signal, such as the state machine.
  if (timeoutMs === Number.POSITIVE_INFINITY) return untilAborted(repeat(), signal);
  return new Promise<T>((resolve, reject) => {
    const timer = clock.after(timeoutMs, () => {
      const code = hasLeader || leadership.changes !== changes ? timedOut : 'NO_LEADER';
      const why = code === 'NO_LEADER' ? 'no leader has answered' : 'it may still take effect';
      isOver = true;
      reject(answer?.code === 'CHANGE_PENDING' ? answer : new RaftError(code, `the call took ${timeoutMs} ms: ${why}`));
      withdrawn?.abort();
    });
    void untilAborted(repeat(), signal)
      .then(resolve, reject)
      .finally(() => timer.cancel());
  });
}
