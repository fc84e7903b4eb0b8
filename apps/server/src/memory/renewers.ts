import type { LeaseTable } from '@kontiki/lease';

/** Bytes of memory for one of each. A client that renews leases stays in memory after it has disconnected. */
const COSTS = { renewal: 160, client: 256, character: 2 };
/** One map of all leases would pause the member whenever it grows. A prime, because clients can choose the ids. */
const MAPS = 61n;

/** One connection, or all connections of a proxy. */
export interface Client {
  readonly id: number;
  readonly address: string;
  /** Milliseconds since 1970. */
  readonly sinceMs: number;
  readonly isProxy: boolean;
  /** Must not change once the client has renewed a lease. */
  userAgent: string;
  user: string;
  /** The number of its open connections. */
  connections: number;
  /** The number of leases that it has renewed last. Written by {@link Renewers}. */
  leases: number;
}

export interface Renewal {
  client: Client;
  /** Of the stream. Those of a proxy have different users. */
  user: string;
  /** Monotonic time. */
  atMs: number;
}

/** Remembers the last renewal of each lease through this member, as long as the lease exists. */
export class Renewers {
  readonly #leases: Pick<LeaseTable, 'has'>;
  readonly #maps: (Map<bigint, Renewal> | undefined)[] = [];
  #bytes = 0;

  constructor(leases: Pick<LeaseTable, 'has' | 'onRemoved'>) {
    this.#leases = leases;
    leases.onRemoved((id) => {
      const renewal = this.#bytes === 0 ? undefined : this.of(id);
      if (renewal === undefined) return;
      this.#mapOf(id).delete(id);
      this.#count(renewal.client, -1);
    });
  }

  /** The estimated memory. */
  get bytes(): number {
    return this.#bytes;
  }

  of(id: bigint): Readonly<Renewal> | undefined {
    return this.#mapOf(id).get(id);
  }

  /** Leases may be added and removed during the iteration. */
  *all(): Iterable<readonly [id: bigint, renewal: Readonly<Renewal>]> {
    for (const map of this.#maps) yield* map ?? [];
  }

  /** @param memory  while it is low, the renewal of a lease by a new client is not remembered, and the last one is forgotten */
  record(id: bigint, client: Client, user: string, atMs: number, memory?: { readonly isLow: boolean }): void {
    const map = this.#mapOf(id);
    const last = map.get(id);
    if (last?.client === client) {
      last.user = user;
      last.atMs = atMs;
      return;
    }
    if (last !== undefined) this.#count(last.client, -1);
    // The leader may have renewed a lease that does not exist here, whose removal would never be reported.
    if (!this.#leases.has(id) || memory?.isLow === true) return void map.delete(id);
    map.set(id, { client, user, atMs });
    this.#count(client, 1);
  }

  #mapOf(id: bigint): Map<bigint, Renewal> {
    const at = Math.abs(Number(id % MAPS));
    this.#maps[at] ??= new Map();
    return this.#maps[at];
  }

  #count(client: Client, change: 1 | -1): void {
    const isOnlyLease = Math.max(client.leases, client.leases + change) === 1;
    const clientBytes = isOnlyLease ? COSTS.client + client.userAgent.length * COSTS.character : 0;
    client.leases += change;
    this.#bytes += change * (COSTS.renewal + clientBytes);
  }
}
