import type { RaftStatus } from '@kontiki/raft';
import type { Clock, Logger } from '@kontiki/std';

export interface SlowLinksOptions {
  raft(): Pick<RaftStatus, 'id' | 'role' | 'term' | 'commit' | 'durable' | 'followers'>;
  /** Resolves when a majority has answered a heartbeat, which needs no disk. */
  roundTrip(): Promise<unknown>;
  /** Asks a voter whether it quickly reaches a healthy majority without this member. Must not reject. */
  hasMajorityWithout(voter: bigint): Promise<boolean>;
  stepDown(): void;
  readonly electionMs: number;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly logger: Logger;
}

/** The parts of an election timeout from which these are slow. It is meant to be ten round trips or more. */
const SLOW_COMMIT = 1 / 2;
const SLOW_ROUND_TRIP = 1 / 4;
/** Election timeouts between two resignations of one member, in case it is the load that makes each leader slow. */
const AGAIN_ELECTIONS = 300;

/**
 * Makes a leader step down whose own links delay every write. Heartbeats still get through, so raft would keep it in
 * office. It takes three findings: a slow commit, two slow rounds of heartbeats, and a voter that is quickly in touch
 * with a majority of the others. A network that is slow for all changes nothing.
 *
 * It does not transfer its role: the target would have to catch up over those links within an election timeout.
 */
export class SlowLinks {
  readonly #options: SlowLinksOptions;
  /** An entry on the disk of this leader, and since when it has waited for a majority. */
  #waiting: { readonly term: number; readonly index: number; readonly sinceMs: number } | undefined;
  #examineAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: SlowLinksOptions) {
    this.#options = options;
  }

  /** To be called at every heartbeat. Sends nothing while commits are quick. */
  async check(): Promise<void> {
    const { raft, clock, electionMs, logger, stepDown } = this.#options;
    if (!this.#isCommitSlow() || clock.monotonic() < this.#examineAtMs) return;
    const { term } = raft();
    this.#examineAtMs = Number.POSITIVE_INFINITY;
    const [roundTripMs, hasSuccessor] = await Promise.all([this.#roundTripMs(), this.#hasSuccessor()]);
    const now = raft();
    const resigns =
      roundTripMs >= SLOW_ROUND_TRIP * electionMs && hasSuccessor && now.role === 'leader' && now.term === term;
    this.#examineAtMs = clock.monotonic() + (resigns ? AGAIN_ELECTIONS : SLOW_COMMIT) * electionMs;
    if (!resigns) return;
    logger.warn('this leader steps down: its links are slow, and those between the other members are not', {
      'round-trip': `${Math.round(roundTripMs)}ms`,
    });
    stepDown();
  }

  #isCommitSlow(): boolean {
    const { raft, clock, electionMs } = this.#options;
    const { role, term, commit, durable } = raft();
    const nowMs = clock.monotonic();
    if (role !== 'leader' || commit >= durable) this.#waiting = undefined;
    else if (this.#waiting?.term !== term || commit >= this.#waiting.index) {
      this.#waiting = { term, index: durable, sinceMs: nowMs };
    }
    return this.#waiting !== undefined && nowMs - this.#waiting.sinceMs >= SLOW_COMMIT * electionMs;
  }

  /** The shorter of two, since one may fall into a pause of this process. */
  async #roundTripMs(): Promise<number> {
    const { clock, roundTrip } = this.#options;
    const measure = async (): Promise<number> => {
      const startMs = clock.monotonic();
      // One that times out has been slow.
      await roundTrip().catch(() => {});
      return clock.monotonic() - startMs;
    };
    return Math.min(await measure(), await measure());
  }

  #hasSuccessor(): Promise<boolean> {
    const { id: self, followers } = this.#options.raft();
    const voters = followers.filter(({ id, learner }) => id !== self && !learner);
    const answers = voters.map(async ({ id }) => (await this.#options.hasMajorityWithout(id)) || Promise.reject());
    return Promise.any(answers).catch(() => false);
  }
}
