import {
  hexId,
  isStarted,
  type Member,
  type MemberChange,
  type Membership,
  memberId,
  type Sha1,
} from '@kontiki/cluster';
import type { RaftDriver } from '@kontiki/raft';
import type { Reply } from '@kontiki/rules';
import { type Clock, pause } from '@kontiki/std';
import type { MembersReply } from '../apply/cluster.js';
import type { Outcome } from '../apply/state-machine.js';
import { asLeader, callLeader, type LeaderCallOptions } from '../consensus/call-leader.js';
import type { Leadership } from '../consensus/leadership.js';
import { type Condition, ServerError } from '../errors.js';
import type { MemberChangeMetrics } from '../observability/server-metrics.js';
import { type Candidacies, DEFAULT_PRIORITY } from './candidacy.js';
import { checkPeerUrls, normalizePeerUrls } from './peer-urls.js';
import { type ClusterView, HEALTHY_MS, riskOfAdding, riskOfPromoting, riskOfRemoving } from './reconfiguration.js';

/** Connections to other members. */
export interface Links {
  /** Monotonic time since when messages have reached the member without interruption; `undefined` if they do not. */
  activeSince(id: bigint): number | undefined;
}

export interface MembershipChangesOptions extends LeaderCallOptions {
  readonly memberId: bigint;
  readonly membership: Membership;
  readonly leadership: Leadership;
  readonly driver: RaftDriver<Outcome>;
  /** Proposes a change, and resolves when it is applied. */
  change(change: MemberChange): Promise<Reply>;
  readonly links: Links;
  readonly candidacies: Candidacies;
  readonly sha1: Sha1;
  readonly metrics: MemberChangeMetrics;
  readonly clock: Clock;
  /** `--strict-reconfig-check`: reject changes that could cost the cluster its quorum. */
  readonly strict: boolean;
  /** Time within which a learner must have received what is committed, to count as keeping up. */
  readonly maxLagMs: number;
  /** Requests the promotion of a learner from the leader. */
  forwardPromotion(leader: Member, id: bigint, timeoutMs: number): Promise<readonly Member[]>;
  isAuthEnabled(): boolean;
  /** Has another member make a linearizable read. Rejects if that takes longer. */
  readAt(member: Member, timeoutMs: number): Promise<unknown>;
  /** The kinds of trouble that a member has, unless all voters do; `undefined` if it does not respond. */
  troubleOf(id: bigint): Promise<readonly string[] | undefined>;
  /** Asks a learner whether it stays one. Rejects if it does not respond. */
  isReadReplica(learner: Member): Promise<boolean>;
  /** Resolves when all committed entries are applied on this member. */
  caughtUp(): Promise<void>;
  /** {@link caughtUp}, after a quorum has confirmed the leader. */
  readBarrier(): Promise<void>;
}

const MS = 1000;
/** Interval in which the progress of a learner is looked at while its lag is measured. */
const LAG_POLL_MS = 20;

/** Requests that change the membership or the leader. */
export class MembershipChanges {
  readonly #options: MembershipChangesOptions;

  constructor(options: MembershipChangesOptions) {
    this.#options = options;
  }

  /**
   * Adds a member that has not started yet. Its id is derived from its URLs and the time.
   * @param autoPromote  whether a learner is meant to become a voter
   * @param authorize  called before the change is proposed; may reject
   * @throws ServerError MemberBadURLs, MemberNotEnoughStarted, Unhealthy, PeerURLExist, TooManyLearners
   */
  async add(
    peerUrls: readonly string[],
    isLearner: boolean,
    autoPromote = false,
    authorize?: () => Promise<void>,
  ): Promise<{ member: Member; members: readonly Member[] }> {
    const { sha1, clock, membership } = this.#options;
    const urls = normalizePeerUrls(peerUrls);
    this.#checkRisk(riskOfAdding(isLearner, await this.#workingView()));
    await authorize?.();
    const id = memberId(urls, String(Math.floor(clock.now() / MS)), sha1);
    const isEven = (membership.voters().length + membership.returningVoters().length) % 2 === 0;
    const member: Member = {
      id,
      peerUrls: urls,
      isLearner,
      name: '',
      clientUrls: [],
      ...(isLearner && (autoPromote ? { autoPromote } : isEven && { promoteIfEven: true })),
    };
    return { member, members: await this.#change({ kind: 'add', member }) };
  }

  /** @throws ServerError MemberNotFound, MemberNotEnoughStarted, Unhealthy */
  async remove(id: bigint, authorize?: () => Promise<void>): Promise<readonly Member[]> {
    this.#checkRisk(riskOfRemoving(id, await this.#workingView()));
    await authorize?.();
    return this.#change({ kind: 'remove', id });
  }

  /** @throws ServerError MemberBadURLs, MemberNotFound, PeerURLExist */
  async update(id: bigint, peerUrls: readonly string[]): Promise<readonly Member[]> {
    const { membership, readBarrier } = this.#options;
    // As in etcd, this error takes precedence over invalid URLs.
    if (membership.member(id) === undefined) await readBarrier();
    if (membership.member(id) === undefined) throw new ServerError('MemberNotFound');
    return this.#change({ kind: 'update', id, peerUrls: checkPeerUrls(peerUrls) });
  }

  /**
   * Makes a learner a voter.
   * @throws ServerError MemberNotFound, MemberNotLearner, LearnerNotReady, MemberNotEnoughStarted
   */
  async promote(id: bigint): Promise<readonly Member[]> {
    const { metrics, forwardPromotion, isAuthEnabled, membership, caughtUp } = this.#options;
    const wasLearner = membership.member(id)?.isLearner === true;
    let forwarded = 0;
    try {
      const members = await callLeader(this.#options, {
        local: () => asLeader(() => this.promoteAsLeader(id)),
        forward: (leader, timeoutMs) => {
          // A leader would want a token, and the caller may have a certificate instead.
          if (isAuthEnabled()) return this.#promoteIfReady(id);
          forwarded++;
          return forwardPromotion(leader, id, timeoutMs);
        },
      });
      metrics.promoted.add();
      return members;
    } catch (error) {
      const condition = error instanceof ServerError ? error.condition : 'other';
      if (condition === 'MemberNotLearner') {
        await caughtUp();
        // An earlier attempt succeeded and its response was lost, or a leader was quicker than the caller.
        if ((wasLearner && forwarded > 1) || membership.member(id)?.wasAutoPromoted) return membership.list();
      }
      metrics.notPromoted(condition).add();
      throw error;
    }
  }

  /** Handles a promotion that another member may have forwarded. @throws as {@link promote}; ServerError NotLeader */
  async promoteAsLeader(id: bigint): Promise<readonly Member[]> {
    if (!this.#options.leadership.isLeader) throw new ServerError('NotLeader');
    return this.#promoteIfReady(id);
  }

  async #promoteIfReady(id: bigint): Promise<readonly Member[]> {
    const { membership, strict, readBarrier } = this.#options;
    await readBarrier();
    if (membership.member(id)?.wasAutoPromoted) return membership.list();
    const rejection = membership.rejectionOf({ kind: 'promote', id });
    if (rejection !== undefined) throw new ServerError(rejection);
    if (!(await this.isReadyToPromote(id))) throw new ServerError('LearnerNotReady');
    if (strict) this.#checkRisk(riskOfPromoting({ voters: membership.voters() }));
    return this.#change({ kind: 'promote', id });
  }

  /** Whether a learner has started, keeps up, is not in trouble, and is no read replica. */
  async isReadyToPromote(id: bigint): Promise<boolean> {
    const { membership, isReadReplica, troubleOf } = this.#options;
    const member = membership.member(id);
    // A learner that has the whole log may still be restoring a snapshot. It publishes its name after that.
    if (member === undefined || !isStarted(member) || !(await this.keepsUp(id))) return false;
    return !(await isReadReplica(member).catch(() => true)) && (await troubleOf(id))?.length === 0;
  }

  /**
   * Whether another member has what is committed now within `maxLagMs`. A number of entries says
   * nothing: behind a slow link ten of them can take minutes.
   */
  async keepsUp(id: bigint): Promise<boolean> {
    const { driver, clock, maxLagMs, leadership, membership, readAt } = this.#options;
    const member = membership.member(id);
    // Only the leader knows the progress of others.
    if (member !== undefined && !leadership.isLeader)
      return readAt(member, maxLagMs).then(
        () => true,
        () => false,
      );
    const { commit } = driver.status();
    const deadlineMs = clock.monotonic() + maxLagMs;
    for (;;) {
      const follower = driver.status().followers.find((each) => each.id === id);
      if (follower === undefined) return false;
      if (follower.match >= commit) return true;
      if (clock.monotonic() >= deadlineMs) return false;
      await pause(clock, LAG_POLL_MS);
    }
  }

  /**
   * Transfers leadership to another voter, which learns from this member that an operator has chosen it.
   * @throws ServerError NotLeader, BadLeaderTransferee, LeaderTransferTimeout
   */
  async moveLeader(target: bigint): Promise<void> {
    const { leadership, membership, candidacies, timeoutMs } = this.#options;
    if (!leadership.isLeader) throw new ServerError('NotLeader');
    const member = membership.member(target);
    if (member === undefined || member.isLearner || !isStarted(member)) throw new ServerError('BadLeaderTransferee');
    const moved = { to: hexId(target), term: leadership.term };
    candidacies.moved = moved;
    if (await this.#transferLeadership(target, timeoutMs)) return;
    if (candidacies.moved === moved) candidacies.moved = undefined;
    throw new ServerError('LeaderTransferTimeout');
  }

  /**
   * Transfers leadership before this member stops: to a voter without trouble that stays, among those to one of the
   * highest priority, and then to the one that has been connected for longest.
   */
  async transferLeadershipBeforeStop(
    timeoutMs: number,
    inTrouble: readonly bigint[] = [],
  ): Promise<'transferred' | 'not needed' | 'no target' | 'timed out'> {
    const { leadership, membership, memberId: self, links } = this.#options;
    if (!leadership.isLeader || membership.voters().length < 2) return 'not needed';
    const connected = membership
      .voters()
      .filter(({ id }) => id !== self)
      .map(({ id }) => ({ id, since: links.activeSince(id) ?? Number.POSITIVE_INFINITY }))
      .filter(({ since }) => since !== Number.POSITIVE_INFINITY);
    const ranks = await this.#ranksOf(
      connected.map(({ id }) => id),
      inTrouble,
    );
    if (!leadership.isLeader) return 'not needed';
    const [best] = connected.sort((a, b) => ranks.get(b.id)! - ranks.get(a.id)! || a.since - b.since);
    if (best === undefined) return 'no target';
    return (await this.#transferLeadership(best.id, timeoutMs)) ? 'transferred' : 'timed out';
  }

  /** The priority of each voter; less than any for one that is behind or slow, and least in trouble or while it stops. */
  async #ranksOf(ids: readonly bigint[], inTrouble: readonly bigint[]): Promise<ReadonlyMap<bigint, number>> {
    const { candidacies } = this.#options;
    const all = await Promise.all(ids.map(async (id) => (inTrouble.includes(id) ? undefined : candidacies.of(id))));
    const hasPriorities = all.some((each) => each?.priority !== undefined);
    const ranks = ids.map(async (id, i): Promise<[bigint, number]> => {
      const candidacy = all[i];
      if (candidacy === undefined || candidacy.isStopping) return [id, -2];
      if (candidacy.isOverloaded) return [id, -1];
      // A preferred member that has just been restarted may need longer to catch up than the transfer may take.
      return [id, hasPriorities && !(await this.keepsUp(id)) ? -1 : (candidacy.priority ?? DEFAULT_PRIORITY)];
    });
    return new Map(await Promise.all(ranks));
  }

  /** @returns whether `target` became the leader in time */
  #transferLeadership(target: bigint, timeoutMs: number): Promise<boolean> {
    const { leadership, driver, clock } = this.#options;
    if (leadership.leader === target) return Promise.resolve(true);
    return new Promise((resolve) => {
      const timer = clock.after(timeoutMs, () => end(false));
      const stopListening = leadership.onChange(({ leader }) => {
        if (leader === target) end(true);
      });
      const end = (done: boolean): void => {
        timer.cancel();
        stopListening();
        resolve(done);
      };
      driver.transferLeadership(target);
    });
  }

  /** Whether it is this member, or has been connected to it for some seconds. */
  isConnectedSteadily(id: bigint): boolean {
    const { self, isHealthy } = this.#view();
    return id === self || isHealthy(id);
  }

  async #change(change: MemberChange): Promise<readonly Member[]> {
    const { members } = (await this.#options.change(change)) as MembersReply;
    return members;
  }

  /** @throws ServerError with that condition, if the check is enabled */
  #checkRisk(risk: Condition | undefined): void {
    if (this.#options.strict && risk !== undefined) throw new ServerError(risk);
  }

  /** Counts a voter as down that is connected but may take no entries, because its data is corrupt or its disk hangs. */
  async #workingView(): Promise<ClusterView> {
    const { strict, troubleOf } = this.#options;
    const { voters, isConnected } = this.#view();
    const asked = strict ? voters.filter(({ id }) => isConnected(id)) : [];
    const reports = await Promise.all(asked.map(({ id }) => troubleOf(id)));
    const stuck = new Set(
      asked.filter((_, i) => reports[i]?.some((kind) => !kind.startsWith('low_'))).map(({ id }) => id),
    );
    const view = this.#view();
    return {
      ...view,
      isConnected: (id) => !stuck.has(id) && view.isConnected(id),
      isHealthy: (id) => !stuck.has(id) && view.isHealthy(id),
    };
  }

  #view(): ClusterView {
    const { memberId: self, membership, links, clock } = this.#options;
    return {
      self,
      voters: membership.voters(),
      isConnected: (id) => links.activeSince(id) !== undefined,
      isHealthy: (id) => clock.monotonic() - (links.activeSince(id) ?? Number.POSITIVE_INFINITY) >= HEALTHY_MS,
    };
  }
}
