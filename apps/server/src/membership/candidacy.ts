import { hexId, type Member, type Membership } from '@kontiki/cluster';

/** Of a member without `--leader-priority`, and of those of etcd and of earlier releases. */
export const DEFAULT_PRIORITY = 1;

/** What a member tells others about itself as a leader. Each field is absent if it has its usual value. */
export interface Candidacy {
  readonly priority?: number;
  readonly isStopping?: true;
  /** It lacks CPU time, and would slow down every write as the leader. */
  readonly isOverloaded?: true;
  /** The voters to which it is not connected, by their hexadecimal ids. */
  readonly unreachable?: readonly string[];
  /** Its last `move-leader`: the hexadecimal id of the successor, and the term in which this member led. */
  readonly moved?: { readonly to: string; readonly term: number };
}

export interface CandidaciesOptions {
  readonly memberId: bigint;
  readonly priority: number;
  readonly membership: Pick<Membership, 'member' | 'voters'>;
  /** Monotonic time since when messages have reached a member without interruption; `undefined` if they do not. */
  connectedSince(id: bigint): number | undefined;
  isOverloaded(): boolean;
  /** Asks another member. Must settle; rejects if it does not respond. */
  request(member: Member): Promise<Candidacy>;
}

/** The candidacy of this member, and the way to those of the others. */
export class Candidacies {
  readonly #options: CandidaciesOptions;
  /** Set when this member begins to stop. */
  isStopping = false;
  moved: Candidacy['moved'];

  constructor(options: CandidaciesOptions) {
    this.#options = options;
  }

  get priority(): number {
    return this.#options.priority;
  }

  get own(): Candidacy {
    const { memberId, priority, membership } = this.#options;
    const unreachable = membership
      .voters()
      .filter(({ id }) => id !== memberId && this.connectedSince(id) === undefined)
      .map(({ id }) => hexId(id));
    return {
      ...(priority !== DEFAULT_PRIORITY && { priority }),
      ...(this.isStopping && { isStopping: true }),
      ...(this.#options.isOverloaded() && { isOverloaded: true }),
      ...(unreachable.length > 0 && { unreachable }),
      ...(this.moved && { moved: this.moved }),
    };
  }

  connectedSince(id: bigint): number | undefined {
    return this.#options.connectedSince(id);
  }

  /** @returns `undefined` if it does not respond or is no member */
  async of(id: bigint): Promise<Candidacy | undefined> {
    const { membership, request } = this.#options;
    const member = membership.member(id);
    return member && request(member).catch(() => undefined);
  }
}

/** Leaves out what it does not understand. */
export function parseCandidacy(value: unknown): Candidacy {
  const { priority, isStopping, isOverloaded, unreachable, moved } = (value ?? {}) as Readonly<Record<string, unknown>>;
  const { to, term } = (moved ?? {}) as Readonly<Record<string, unknown>>;
  return {
    ...(Number.isSafeInteger(priority) && { priority: priority as number }),
    ...(isStopping === true && { isStopping }),
    ...(isOverloaded === true && { isOverloaded }),
    ...(Array.isArray(unreachable) && { unreachable: unreachable.map(String) }),
    ...(typeof to === 'string' && typeof term === 'number' && { moved: { to, term } }),
  };
}
