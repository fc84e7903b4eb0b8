import type { Member, Membership } from '@kontiki/cluster';
import type { Trouble } from '../observability/trouble.js';

export interface ClusterTroubleOptions {
  readonly memberId: bigint;
  readonly own: Pick<Trouble, 'kinds'>;
  readonly membership: Pick<Membership, 'member' | 'voters'>;
  /** Requests the trouble of another member. Must settle; rejects if it does not respond. */
  request(member: Member, timeoutMs: number): Promise<readonly string[]>;
  readonly electionMs: number;
}

/** Asks members for their own trouble. Those of etcd and of earlier releases report none. */
export class ClusterTrouble {
  readonly #options: ClusterTroubleOptions;

  constructor(options: ClusterTroubleOptions) {
    this.#options = options;
  }

  /**
   * @returns the kinds of trouble of a member, to which later releases may add; empty if it is healthy, `undefined` if
   *   it does not respond or is no member
   */
  async of(id: bigint, timeoutMs: number = this.#options.electionMs): Promise<readonly string[] | undefined> {
    const { memberId, own, membership, request } = this.#options;
    if (id === memberId) return own.kinds;
    const member = membership.member(id);
    return member && request(member, timeoutMs).catch(() => undefined);
  }

  /** {@link of}, without a trouble that every responding voter has too, unless that is corrupt data. */
  async particularTo(id: bigint): Promise<readonly string[] | undefined> {
    const kinds = await this.of(id);
    if (kinds === undefined || kinds.length === 0) return kinds;
    const reports = await Promise.all(this.#options.membership.voters().map((voter) => this.of(voter.id)));
    return kinds.filter((kind) => kind === 'corruption' || reports.some((other) => other?.includes(kind) === false));
  }

  /** Whether a member responds and reports no trouble of its own. */
  async isHealthy(id: bigint): Promise<boolean> {
    return (await this.particularTo(id))?.length === 0;
  }

  /** The voters that report a trouble or do not respond. */
  async unhealthyVoters(): Promise<readonly bigint[]> {
    const ids = this.#options.membership.voters().map(({ id }) => id);
    const areHealthy = await Promise.all(ids.map((id) => this.isHealthy(id)));
    return ids.filter((_, i) => !areHealthy[i]);
  }

  /** Whether a majority of the voters responds within an eighth of an election timeout, with or without trouble. */
  async reachesMajority(): Promise<boolean> {
    const { membership, electionMs } = this.#options;
    const reports = await Promise.all(membership.voters().map(({ id }) => this.of(id, electionMs / 8)));
    return reports.filter((kinds) => kinds !== undefined).length > reports.length / 2;
  }

  /** Whether a majority of the voters reports no trouble within an eighth of an election timeout, apart from one. */
  async reachesMajorityWithout(excluded: bigint): Promise<boolean> {
    const { membership, electionMs } = this.#options;
    const voters = membership.voters();
    const others = voters.filter(({ id }) => id !== excluded);
    const reports = await Promise.all(others.map(({ id }) => this.of(id, electionMs / 8)));
    return reports.filter((kinds) => kinds?.length === 0).length > voters.length / 2;
  }
}
