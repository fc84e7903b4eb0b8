import {
  hexId,
  type Member,
  type MemberChange,
  type Membership,
  memberId,
  type Rebuild,
  type RebuildPlan,
  type RebuildState,
  type Sha1,
} from '@kontiki/cluster';
import { type Clock, type Logger, pause } from '@kontiki/std';
import { ServerError } from '../errors.js';
import { checkRebuild, type IsHealthy, missingForNewVoter, RebuildRefusedError } from './rebuild-checks.js';

/** What a running member says about joining again with empty data. */
export interface RejoinReadiness {
  /** False if its process ends when it is removed. */
  readonly rejoins: boolean;
  /** Why the join would fail, with the remedy. */
  readonly obstacle?: string | undefined;
}

export interface RebuildsOptions {
  readonly memberId: bigint;
  readonly membership: Membership;
  /** Whether a voter has been connected for some seconds, and is not in trouble. Must not reject. */
  isHealthy(id: bigint): Promise<boolean>;
  isLeader(): boolean;
  /** Resolves when every entry committed before this call is applied on this member. */
  readBarrier(): Promise<void>;
  change(change: MemberChange): Promise<unknown>;
  /** Whether the limit of learners allows one more. */
  hasRoomFor(learner: Member): Promise<boolean>;
  /** Asks a member. Rejects if it does not respond, or does not know the question. */
  readinessOf(member: Member): Promise<RejoinReadiness>;
  readonly sha1: Sha1;
  readonly clock: Clock;
  readonly logger: Logger;
}

const RETRY_MS = 250;
/** A follower leaves the addition to the leader for this time. */
const FOLLOWER_DELAY_MS = 2000;

/**
 * Rebuilds members: removes one, with the plan in the same log entry, then adds its address anew. Every voter that has
 * applied the plan completes it, so it depends neither on the caller nor on the leader, which may be an etcd. Repeating
 * a step is harmless, because the plan has the id of the replacement.
 *
 * The process of the member joins again by itself (`member/removal.ts`), and the leader promotes it like other learners.
 */
export class Rebuilds {
  readonly #options: RebuildsOptions;
  readonly #stopping = new AbortController();
  #isCompleting = false;

  constructor(options: RebuildsOptions) {
    this.#options = options;
    options.membership.onChange(() => void this.#complete());
    void this.#complete();
  }

  stop(): void {
    this.#stopping.abort();
  }

  /**
   * Records the rebuild of a member, or finds the one that was recorded before.
   * @returns `rejoins`: whether this call has found that the process of the member will join again by itself
   * @throws RebuildRefusedError; ServerError MemberNotFound, and those of proposals, after which it may be recorded
   */
  async start(id: bigint): Promise<{ readonly rebuild: RebuildState; readonly rejoins: boolean }> {
    const { membership, readBarrier, readinessOf, change, logger } = this.#options;
    // Nobody confirms the reads of a removed member.
    if (!membership.isRemoved(this.#options.memberId)) await readBarrier();
    const recorded = membership.rebuildOf(id);
    if (recorded !== undefined) return { rebuild: recorded, rejoins: false };
    const find = (): Member => {
      const target = membership.member(id);
      if (target === undefined) throw new ServerError('MemberNotFound');
      return target;
    };
    // A member that does not run can be rebuilt, too: it joins when it is started.
    const [readiness, isHealthy] = await Promise.all([readinessOf(find()).catch(() => undefined), this.#askVoters(id)]);
    // Again, because the responses may have taken seconds.
    const target = find();
    checkRebuild(target, membership, isHealthy);
    if (readiness?.obstacle !== undefined) throw new RebuildRefusedError(readiness.obstacle);
    const plan = this.#planFor(target);
    await change({ kind: 'remove', id, rebuild: plan });
    logger.info('removed a member to rebuild it', { 'member-id': hexId(id), name: plan.name });
    return { rebuild: membership.rebuildOf(id)!, rejoins: readiness?.rejoins === true };
  }

  async #askVoters(except: bigint): Promise<IsHealthy> {
    const { membership, isHealthy } = this.#options;
    const ids = membership.voters().flatMap(({ id }) => (id === except ? [] : [id]));
    const answers = await Promise.all(ids.map((id) => isHealthy(id)));
    return (id) => answers[ids.indexOf(id)] === true;
  }

  #planFor({ id, name, peerUrls, isLearner, autoPromote }: Member): RebuildPlan {
    const { membership, sha1 } = this.#options;
    // The target may itself be a replacement that has not got its name or its vote yet.
    const earlier = membership.rebuilds().find(({ replacementId }) => replacementId === id);
    return {
      replacementId: memberId(peerUrls, `rebuild of ${hexId(id)}`, sha1),
      name: name === '' ? (earlier?.name ?? '') : name,
      peerUrls,
      isVoter: !isLearner || earlier?.isVoter === true,
      autoPromote: autoPromote === true,
    };
  }

  /** Adds the replacements that are missing. Ends when there is none. */
  async #complete(): Promise<void> {
    if (this.#isCompleting || this.#missing() === undefined) return;
    const { clock, isLeader, logger } = this.#options;
    this.#isCompleting = true;
    const sinceMs = clock.monotonic();
    let reported = '';
    while (this.#missing() !== undefined) {
      try {
        await pause(clock, RETRY_MS, this.#stopping.signal);
        if (isLeader() || clock.monotonic() - sinceMs >= FOLLOWER_DELAY_MS) await this.#addMissing();
      } catch (error) {
        if (this.#stopping.signal.aborted) return;
        if (String(error) !== reported) logger.warn('cannot continue a rebuild yet', { error: String(error) });
        reported = String(error);
      }
    }
    this.#isCompleting = false;
  }

  #missing(): Rebuild | undefined {
    const { membership, memberId } = this.#options;
    if (membership.member(memberId)?.isLearner !== false) return undefined;
    return membership.rebuilds().find(({ phase }) => phase === 'adding');
  }

  async #addMissing(): Promise<void> {
    const { membership, readBarrier, change, hasRoomFor, logger } = this.#options;
    // This member may be replaying a log in which the rebuild has ended long ago.
    await readBarrier();
    const rebuild = this.#missing();
    if (rebuild === undefined) return;
    const { id, replacementId, name, peerUrls, isVoter, autoPromote } = rebuild;
    const member: Member = { id: replacementId, peerUrls, isLearner: true, name: '', clientUrls: [] };
    // If read replicas take all places for learners, a voter returns as a voter. The cluster is then as available as
    // with that member down.
    const isLearner = !isVoter || (await hasRoomFor(member));
    if (!isLearner && missingForNewVoter(membership.voters(), await this.#askVoters(id)).length > 0) {
      throw new ServerError('Unhealthy');
    }
    if (this.#missing()?.id !== id) return;
    await change({
      kind: 'add',
      member: { ...member, isLearner, ...(isLearner && (isVoter || autoPromote) && { autoPromote: true }) },
    });
    logger.info('added the address of a rebuilt member anew', {
      'member-id': hexId(replacementId),
      name,
      'is-learner': isLearner,
    });
  }
}
