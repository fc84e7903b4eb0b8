import type { Findings } from '../format/changes-file.js';
import type { Change, SourceConnection } from './source.js';

/** Leases that are asked for at the same time. */
const MAX_CALLS = 100;
/** Known leases that each poll asks for again, in turn: an id can be revoked and granted anew without any event. */
const RECHECKED = 16;

/** Follows the leases of a cluster, which no watch reports. */
export class LeaseTracker {
  /** Granted TTLs by id, beginning with the one that was asked for the longest ago. */
  readonly #known: Map<bigint, number>;
  /** Those that a key was attached to or detached from since the last poll. */
  readonly #touched = new Set<bigint>();
  /** Those that had ended when they were last looked for. */
  #ended: ReadonlySet<bigint> = new Set();

  constructor({ leases }: Findings) {
    this.#known = new Map(leases.map(([id, ttlSeconds]) => [BigInt(id), ttlSeconds]));
  }

  observe({ kv, previous }: Change): void {
    const [before, after] = [previous?.lease ?? 0n, kv.lease];
    if (before === after) return;
    if (before !== 0n) this.#touched.add(before);
    if (after !== 0n) this.#touched.add(after);
  }

  /**
   * Finds what has changed since the last poll.
   * @param revision  of this poll, which the cluster has reported just now
   */
  async poll(connection: SourceConnection, revision: number): Promise<Pick<Findings, 'leases' | 'missedLeases'>> {
    const listed = new Set(await connection.leases());
    const asked = new Set(
      [...listed].filter((id) => !this.#known.has(id) || this.#touched.has(id) || this.#ended.has(id)),
    );
    for (const id of [...this.#known.keys()].slice(0, RECHECKED)) if (listed.has(id)) asked.add(id);
    const changed: (readonly [string, number])[] = [];
    const ids = [...asked];
    for (let at = 0; at < ids.length; at += MAX_CALLS) {
      const some = ids.slice(at, at + MAX_CALLS);
      const ttls = await Promise.all(some.map((id) => connection.leaseTtl(id)));
      for (const [i, id] of some.entries()) {
        const ttlSeconds = ttls[i]!;
        if (ttlSeconds === 0) {
          listed.delete(id);
          continue;
        }
        if (this.#known.get(id) !== ttlSeconds) changed.push([String(id), ttlSeconds]);
        this.#known.delete(id);
        this.#known.set(id, ttlSeconds);
      }
    }
    const ended = [...this.#known.keys()].filter((id) => !listed.has(id));
    // One that has ended after the revision may have keys at it. It is dropped by the next poll.
    const missed = [...this.#touched].filter((id) => !listed.has(id));
    const isQuiet = ended.length + missed.length === 0 || (await connection.status()).revision === revision;
    for (const id of ended.filter((each) => isQuiet || this.#ended.has(each))) {
      this.#known.delete(id);
      changed.push([String(id), 0]);
    }
    this.#ended = new Set(ended.filter((id) => this.#known.has(id)));
    this.#touched.clear();
    return isQuiet ? { leases: changed } : { leases: changed, missedLeases: missed.map(String) };
  }
}
