import type { Member, Membership } from '@kontiki/cluster';
import { LeaseError } from '@kontiki/lease';
import { NO_NODE } from '@kontiki/raft';
import { type Clock, pause } from '@kontiki/std';
import { ServerError } from '../errors.js';
import type { Leadership } from './leadership.js';

const RETRY_MS = 50;

export interface LeaderCallOptions {
  readonly leadership: Leadership;
  readonly membership: Membership;
  readonly clock: Clock;
  readonly timeoutMs: number;
}

/** A request that only the leader can handle. */
export interface LeaderCall<T> {
  /** Handles the request, because this member leads. @throws LeaderUnavailableError to try again */
  local(): Promise<T>;
  /** Sends the request to the leader. Any error but a ServerError means that the leader did not respond. */
  forward(leader: Member, timeoutMs: number): Promise<T>;
  readonly signal?: AbortSignal;
}

/** The leader cannot handle requests yet, or was deposed: the request must be repeated. */
export class LeaderUnavailableError extends Error {
  override readonly name = 'LeaderUnavailableError';
}

/**
 * Runs `work` on the leader.
 * @throws LeaderUnavailableError if this member could not prove that it leads, or does not count lease time yet
 */
export async function asLeader<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw isDeposed(error) ? new LeaderUnavailableError('this member does not lead', { cause: error }) : error;
  }
}

/** Whether the error means that this member is not the leader any more. */
function isDeposed(error: unknown): boolean {
  if (error instanceof ServerError) return error.condition === 'LeaderChanged' || error.condition === 'NotLeader';
  return error instanceof LeaseError && error.code === 'NOT_PRIMARY';
}

/**
 * Runs a request on the leader, locally or forwarded. Repeats it until there is a response or the request timeout
 * expires.
 * @throws ServerError as the leader returned it; NoLeader, Timeout after the timeout; the signal's reason
 */
export async function callLeader<T>(options: LeaderCallOptions, call: LeaderCall<T>): Promise<T> {
  const { leadership, membership, clock, timeoutMs } = options;
  const deadlineMs = clock.monotonic() + timeoutMs;
  for (;;) {
    call.signal?.throwIfAborted();
    const { leader, isLeader } = leadership;
    const member = membership.member(leader);
    try {
      if (isLeader) return await call.local();
      if (member !== undefined) {
        const remainingMs = Math.max(1, deadlineMs - clock.monotonic());
        return await untilLeaderChanges(leadership, call.forward(member, remainingMs));
      }
    } catch (error) {
      const isFinal = error instanceof ServerError || (isLeader && !(error instanceof LeaderUnavailableError));
      if (isFinal || call.signal?.aborted === true) throw error;
    }
    if (clock.monotonic() >= deadlineMs) throw new ServerError(leader === NO_NODE ? 'NoLeader' : 'Timeout');
    if (leadership.leader === NO_NODE) await untilElected(options, deadlineMs, call.signal);
    else await pause(clock, RETRY_MS);
  }
}

/** Also resolves at the deadline, and with the signal. Thousands of renewals may wait, so they do not poll. */
function untilElected(
  { leadership, clock }: LeaderCallOptions,
  deadlineMs: number,
  signal?: AbortSignal,
): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      stopListening();
      timer.cancel();
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const stopListening = leadership.onChange(end);
    const timer = clock.after(deadlineMs - clock.monotonic(), end);
    signal?.addEventListener('abort', end);
  });
}

/** Rejects when the leader changes, because a deposed leader may never respond. */
export function untilLeaderChanges<T>(leadership: Leadership, response: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const fail = (error: unknown): void => {
      stopListening();
      reject(error);
    };
    const stopListening = leadership.onChange(() => fail(new LeaderUnavailableError('the leader changed')));
    response.then((result) => {
      stopListening();
      resolve(result);
    }, fail);
  });
}
