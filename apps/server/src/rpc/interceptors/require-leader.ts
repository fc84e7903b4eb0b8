import { type Clock, Deferred, type Timer } from '@kontiki/std';
import type { Consensus } from '../../consensus/consensus.js';
import { ServerError } from '../../errors.js';
import type { Call, StreamControl } from '../service.js';
import type { Check, Interceptor } from './interceptors.js';

/**
 * Election timeouts without a leader after which calls are rejected. A member of etcd believes in a dead leader for at
 * least one, and ends the streams that it has admitted after three more. Three also outlast a split vote.
 */
const UNARY_ELECTIONS = 1;
const STREAM_ELECTIONS = 3;

/**
 * Implements the metadata key `hasleader`: such a call is served only while there is a leader.
 *
 * A member notices at once that the process of its leader has ended, which is just when the clients of that leader
 * arrive to resume their watches. They take a rejection as final, so a call that arrives during an election waits for
 * its outcome. Only a member that has been without a leader for too long rejects calls and ends streams.
 */
export function requireLeader(
  consensus: Pick<Consensus, 'hasLeader' | 'onLeader'>,
  { clock, electionMs }: { readonly clock: Clock; readonly electionMs: number },
): Interceptor {
  const streams = new Set<StreamControl>();
  const unaryGrace = new GracePeriod(clock, UNARY_ELECTIONS * electionMs);
  const streamGrace = new GracePeriod(clock, STREAM_ELECTIONS * electionMs, () => {
    for (const stream of [...streams]) stream.end(new ServerError('NoLeader'));
  });
  const update = (hasLeader: boolean): void => {
    for (const grace of [unaryGrace, streamGrace]) {
      if (hasLeader) grace.stop();
      else grace.start();
    }
  };
  update(consensus.hasLeader);
  consensus.onLeader(update);
  const check: Check = (call) => {
    if (call.metadata('hasleader') !== 'true') return;
    const { stream } = call;
    const elected = consensus.hasLeader ? undefined : (stream === undefined ? unaryGrace : streamGrace).hold(call);
    if (stream !== undefined) {
      streams.add(stream);
      stream.onEnd(() => streams.delete(stream));
    }
    return elected;
  };
  return () => check;
}

/** The time after the loss of a leader in which calls wait for the next one. */
class GracePeriod {
  readonly #clock: Clock;
  readonly #durationMs: number;
  readonly #onExpired: (() => void) | undefined;
  /** As many as there are open calls, at most. */
  readonly #held = new Set<Deferred<void>>();
  /** `undefined` while there is a leader, and after the period. */
  #timer: Timer | undefined;

  constructor(clock: Clock, durationMs: number, onExpired?: () => void) {
    this.#clock = clock;
    this.#durationMs = durationMs;
    this.#onExpired = onExpired;
  }

  /** The leader is lost. */
  start(): void {
    this.#timer ??= this.#clock.after(this.#durationMs, () => {
      this.#timer = undefined;
      for (const held of this.#held) held.reject(new ServerError('NoLeader'));
      this.#held.clear();
      this.#onExpired?.();
    });
  }

  /** A leader is elected. */
  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    for (const held of this.#held) held.resolve();
    this.#held.clear();
  }

  /**
   * Resolves when a leader is elected; rejects at the end of the period, or if the call is cancelled.
   * @throws ServerError NoLeader if the period is over
   */
  hold(call: Call): Promise<void> {
    if (this.#timer === undefined) throw new ServerError('NoLeader');
    const held = new Deferred<void>();
    this.#held.add(held);
    call.onCancel(() => {
      if (this.#held.delete(held)) held.reject(new ServerError('ContextCanceled'));
    });
    return held.promise;
  }
}
