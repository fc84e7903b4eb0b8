import type { Member } from '@kontiki/cluster';
import type { Clock } from '@kontiki/std';

/** An answer is used for this time, and then while the next one is on its way. */
const REFRESH_MS = 2000;

export interface EtcdMembersOptions {
  others(): readonly Member[];
  /** Must settle soon; rejects if the member does not respond. */
  isEtcd(member: Member): Promise<boolean>;
  readonly clock: Pick<Clock, 'monotonic'>;
}

/** Finds out whether the cluster has a member of etcd. Only the first question about a member waits for it. */
export class EtcdMembers {
  readonly #options: EtcdMembersOptions;
  #known = new Map<bigint, { askedMs: number; isEtcd: Promise<boolean> }>();

  constructor(options: EtcdMembersOptions) {
    this.#options = options;
  }

  async any(): Promise<boolean> {
    const { others, isEtcd, clock } = this.#options;
    const nowMs = clock.monotonic();
    const entries = others().map((member) => {
      const known = this.#known.get(member.id) ?? { askedMs: nowMs, isEtcd: isEtcd(member).catch(() => false) };
      if (nowMs - known.askedMs >= REFRESH_MS) {
        known.askedMs = nowMs;
        // A member that does not respond is what it was.
        isEtcd(member).then(
          (answer) => Object.assign(known, { isEtcd: Promise.resolve(answer) }),
          () => {},
        );
      }
      return [member.id, known] as const;
    });
    this.#known = new Map(entries);
    return (await Promise.all(entries.map(([, known]) => known.isEtcd))).includes(true);
  }
}
