import { isStarted, type Member, type MemberChange, type Membership } from '@kontiki/cluster';
import { type Logger, Semaphore } from '@kontiki/std';
import { ServerError } from '../errors.js';

/** What another member tells about its `--max-learners`. */
export interface LimitReport {
  /** False for etcd and for releases up to 0.7.0, which judge each addition by their own flag. */
  readonly followsEntries: boolean;
  /** `undefined` for etcd, which does not tell. */
  readonly maxLearners: number | undefined;
}

export interface LearnerLimitOptions {
  readonly memberId: bigint;
  readonly membership: Membership;
  /** Must settle soon; rejects if the member does not respond. */
  reportOf(member: Member): Promise<LimitReport>;
  readBarrier(): Promise<void>;
  readonly logger: Logger;
}

interface Limit {
  readonly maxLearners: number;
  /** Whether a member would ignore the limit in an entry. */
  readonly isMixed: boolean;
}

/**
 * Decides which limit applies to the addition of a learner. That is the proposer's own, which it writes into the entry.
 * Beside members that ignore this, it is the lowest that any member reports, and an addition beyond it is not proposed.
 */
export class LearnerLimit {
  readonly #options: LearnerLimitOptions;
  readonly #adding = new Semaphore(1);

  constructor(options: LearnerLimitOptions) {
    this.#options = options;
  }

  async hasRoomFor(learner: Member): Promise<boolean> {
    return !this.#exceeds(learner, await this.#limit());
  }

  /** Proposes a change; the addition of a learner with its limit. @throws ServerError TooManyLearners; as `propose` */
  async propose<T>(change: MemberChange, propose: (change: MemberChange) => Promise<T>): Promise<T> {
    if (change.kind !== 'add' || !change.member.isLearner) return propose(change);
    const { readBarrier, logger } = this.#options;
    const limit = await this.#limit();
    const limited = { ...change, maxLearners: limit.maxLearners };
    if (!limit.isMixed) return propose(limited);
    await readBarrier();
    // One at a time, so that each check counts the learners of the earlier ones.
    return this.#adding.run(() => {
      if (!this.#exceeds(change.member, limit)) return propose(limited);
      logger.warn('beside etcd or an earlier release, the lowest --max-learners applies: raise it on every member', {
        'lowest-max-learners': limit.maxLearners,
      });
      throw new ServerError('TooManyLearners');
    });
  }

  #exceeds(member: Member, { maxLearners }: Limit): boolean {
    return this.#options.membership.rejectionOf({ kind: 'add', member, maxLearners }) === 'TooManyLearners';
  }

  async #limit(): Promise<Limit> {
    const { membership, memberId, reportOf } = this.#options;
    const others = membership.list().filter((member) => member.id !== memberId && isStarted(member));
    // A member that is down must not prevent its own replacement.
    const answers = await Promise.all(others.map((member) => reportOf(member).catch(() => undefined)));
    const reports = answers.filter((report) => report !== undefined);
    const isMixed = reports.some(({ followsEntries }) => !followsEntries);
    const reported = isMixed ? reports.flatMap(({ maxLearners }) => maxLearners ?? []) : [];
    return { maxLearners: Math.min(membership.maxLearners, ...reported), isMixed };
  }
}
