import type { Key } from '../bytes.js';
import type { Store, Transaction } from '../store.js';
import type { MemoryStore } from './memory-store.js';

/** What happens at a request. The first three are the writes of other clients. */
export type Disturbance =
  | { readonly kind: 'put'; readonly key: Key; readonly value: string }
  | { readonly kind: 'delete'; readonly key: Key }
  | { readonly kind: 'revoke'; readonly lease: string }
  /** A write stays in flight for so many ticks, so that later ones overtake it. Then it meets the next disturbance. */
  | { readonly kind: 'slow'; readonly ticks: number }
  /** `delayed`: the request times out, and is applied with the next `arrive`. */
  | {
      readonly kind: 'none' | 'compact' | 'stop' | 'refused' | 'lost request' | 'lost response' | 'delayed' | 'arrive';
    };

/** Long enough for the client to take a response and send the next transaction. */
const WRITE_TICKS = 20;

/** A cluster with other clients and faults, one for each request. It records who has written what. */
export class DisturbedStore implements Store {
  /** The revisions that the client has made. */
  readonly ownRevisions: number[] = [];
  /** The keys that others have written or deleted. */
  readonly touched: Set<Key> = new Set();
  /** Of writes. */
  inFlight = 0;
  mostInFlight = 0;
  stop: AbortController = new AbortController();
  disturbances: Disturbance[];
  readonly #store: MemoryStore;
  readonly #delayed: Transaction[] = [];

  constructor(store: MemoryStore, disturbances: readonly Disturbance[]) {
    this.#store = store;
    this.disturbances = [...disturbances];
  }

  limits: Store['limits'] = () => this.#store.limits();
  range: Store['range'] = (...args) => this.#read(() => this.#store.range(...args));
  read: Store['read'] = (...args) => this.#read(() => this.#store.read(...args));
  hasLease: Store['hasLease'] = (id) => this.#read(() => this.#store.hasLease(id));
  watch: Store['watch'] = (range, first) => this.#store.watch(range, first);

  async write(transaction: Transaction): Promise<number | undefined> {
    this.mostInFlight = Math.max(this.mostInFlight, ++this.inFlight);
    const [next] = this.disturbances;
    if (next?.kind === 'slow') this.disturbances.shift();
    for (let tick = next?.kind === 'slow' ? next.ticks : WRITE_TICKS; tick > 0; tick--) await undefined;
    this.inFlight--;
    const kind = this.#disturb();
    if (kind === 'refused') throw new Error('etcdserver: invalid auth token');
    if (kind === 'delayed') this.#delayed.push(transaction);
    else if (kind === 'lost response') this.#commitUnseen(transaction);
    else if (kind !== 'lost request') return this.#commit(transaction);
    throw new Error('etcdserver: request timed out');
  }

  /** Applies the requests that were delayed. */
  arrive(): void {
    for (const transaction of this.#delayed.splice(0)) this.#commitUnseen(transaction);
  }

  #commit(transaction: Transaction): number | undefined {
    const revision = this.#store.commit(transaction);
    if (revision !== undefined) this.ownRevisions.push(revision);
    return revision;
  }

  #commitUnseen(transaction: Transaction): void {
    try {
      this.#commit(transaction);
    } catch {
      // The refusal is lost like any other response.
    }
  }

  async #read<Result>(read: () => Promise<Result>): Promise<Result> {
    if (this.#disturb() === 'lost request') throw new Error('etcdserver: request timed out');
    return read();
  }

  #disturb(): Disturbance['kind'] {
    const next = this.disturbances.shift() ?? { kind: 'none' };
    const before = this.#store.at();
    if (next.kind === 'put') this.#store.put([[next.key, next.value]]);
    if (next.kind === 'delete') this.#store.delete(next.key);
    if (next.kind === 'revoke') this.#store.revoke(next.lease);
    const after = this.#store.at();
    for (const key of [...before.keys(), ...after.keys()])
      if (before.get(key) !== after.get(key)) this.touched.add(key);
    if (next.kind === 'compact') this.#store.compacted = this.#store.revision;
    if (next.kind === 'stop') this.stop.abort();
    if (next.kind === 'arrive') this.arrive();
    return next.kind;
  }
}
