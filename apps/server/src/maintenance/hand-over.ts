import { hexId } from '@kontiki/cluster';
import type { RaftStatus } from '@kontiki/raft';
import type { Clock, Logger } from '@kontiki/std';
import type { Trouble } from '../observability/trouble.js';
import type { ClusterTrouble } from './cluster-trouble.js';

export interface HandOverOptions {
  readonly trouble: Pick<Trouble, 'any' | 'kinds' | 'has'>;
  readonly others: Pick<ClusterTrouble, 'of'>;
  raft(): Pick<RaftStatus, 'id' | 'role' | 'term' | 'commit' | 'durable' | 'followers' | 'transferTarget'>;
  transferLeadership(target: bigint): void;
  readonly electionMs: number;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly logger: Logger;
}

/**
 * Election timeouts before the same member is tried again. A transfer that fails holds back all writes for one of them.
 */
const RETRY_ELECTIONS = 30;
/** Election timeouts after which a leader that commits nothing looks for the cause. */
const STUCK_ELECTIONS = 5;

/**
 * Makes a leader in trouble transfer its role to a voter without trouble. If there is none it stays, so leadership
 * never goes back and forth between members in trouble.
 *
 * A leader also hands over if it commits nothing and finds no majority whose disks work. A follower whose disk hangs still
 * answers heartbeats, and so can keep a leader in office that is cut off from the voters that could replace it in a
 * majority. That follower may not be able to say so.
 */
export class HandOver {
  readonly #options: HandOverOptions;
  /** When each member was tried in `#term`. */
  readonly #triedMs = new Map<bigint, number>();
  #term = 0;
  /** The commit index, and since when entries after it have waited. */
  #progress = { commit: 0, sinceMs: 0 };
  #askAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: HandOverOptions) {
    this.#options = options;
  }

  /** To be called at every heartbeat. Asks the others at most once per election timeout. */
  async check(): Promise<void> {
    const { trouble, raft, clock, electionMs } = this.#options;
    if (!(this.#isStuck() || trouble.any) || clock.monotonic() < this.#askAtMs) return;
    const { role, term, transferTarget } = raft();
    if (role !== 'leader' || transferTarget !== 0n) return;
    if (term !== this.#term) this.#triedMs.clear();
    this.#term = term;
    const candidates = this.#candidates();
    if (candidates.length === 0) return;
    this.#askAtMs = Number.POSITIVE_INFINITY;
    const target = await (trouble.any ? this.#choose(candidates) : this.#chooseIfBlocked(candidates));
    this.#askAtMs = clock.monotonic() + electionMs;
    const now = raft();
    if (target === undefined || !(this.#isStuck() || trouble.any) || now.role !== 'leader' || now.term !== term) return;
    this.#triedMs.set(target, clock.monotonic());
    this.#options.logger.warn('this leader is in trouble, and hands over to another member', {
      trouble: trouble.kinds.join(',') || 'no majority writes its entries',
      'transferee-member-id': hexId(target),
    });
    this.#options.transferLeadership(target);
  }

  #isStuck(): boolean {
    const { raft, clock, electionMs } = this.#options;
    const { role, commit, durable } = raft();
    const nowMs = clock.monotonic();
    if (role !== 'leader' || commit >= durable || commit !== this.#progress.commit) {
      this.#progress = { commit, sinceMs: nowMs };
    }
    return nowMs - this.#progress.sinceMs >= STUCK_ELECTIONS * electionMs;
  }

  async #chooseIfBlocked(candidates: RaftStatus['followers']): Promise<bigint | undefined> {
    const { others, raft } = this.#options;
    const { id: self, commit, followers } = raft();
    const voters = followers.filter(({ id, learner }) => id !== self && !learner);
    const reports = new Map(await Promise.all(voters.map(async ({ id }) => [id, await others.of(id)] as const)));
    const writing = [...reports.values()].filter((kinds) => kinds?.includes('disk_stall') === false);
    if (2 * (writing.length + 1) > voters.length + 1) return undefined;
    return candidates.find(({ id, match }) => match > commit && reports.get(id)?.length === 0)?.id;
  }

  /** The other voters that follow the log, the most complete one first. */
  #candidates(): RaftStatus['followers'] {
    const { raft, clock, electionMs } = this.#options;
    const { id: self, followers } = raft();
    const triedBeforeMs = clock.monotonic() - RETRY_ELECTIONS * electionMs;
    return followers
      .filter(({ id, learner, state }) => id !== self && !learner && state === 'replicate')
      .filter(({ id }) => (this.#triedMs.get(id) ?? triedBeforeMs) <= triedBeforeMs)
      .sort((a, b) => b.match - a.match);
  }

  async #choose(candidates: RaftStatus['followers']): Promise<bigint | undefined> {
    const { others, raft, trouble } = this.#options;
    const { commit } = raft();
    const matchOf = (id: bigint): number => raft().followers.find((one) => one.id === id)?.match ?? 0;
    const reports = candidates.map(({ id }) => ({ id, report: others.of(id) }));
    for (const { id, report } of reports) {
      // One that is far behind would not take over in time.
      if ((await report)?.length === 0 && matchOf(id) >= commit) return id;
    }
    if (!trouble.has('disk_stall')) return undefined;
    // A disk that hangs can occupy the threads that resolve host names, so that nobody can be asked. A member that has
    // written what this one could not write is the better leader.
    for (const { id, report } of reports) if ((await report) === undefined && matchOf(id) > raft().durable) return id;
    return undefined;
  }
}
