import { assert, PagedArray } from '@kontiki/std';

/** Estimated bytes of memory for one of each, including its entry here. */
export const HOLDING_COSTS = { lease: 320, watcher: 384, stream: 4096 } as const;
/** Further leases are attributed to nobody. */
const MAX_LEASES = 2 ** 22;
/** One map of all leases would pause the member whenever it grows. A prime, because clients can choose the ids. */
const LEASE_MAPS = 61n;

interface Counts {
  readonly user: string;
  leases: number;
  watchers: number;
  memoryBytes: number;
}

/** What one user holds. */
export type Holding = Readonly<Counts>;

/**
 * Attributes the leases of the cluster, and the watchers and streams of this member, to the users who created them.
 * Nothing is stored, so leases that a start or a snapshot has loaded belong to nobody.
 *
 * Invariants: no count is negative, and a user has an entry exactly while they hold something.
 */
export class Holdings {
  /** While it is false, nothing is added. */
  isEnabled = false;
  readonly #maxLeases: number;
  readonly #byUser = new Map<string, Counts>();
  readonly #leaseOwners: Map<bigint, Counts>[] = [];
  /** Both by the number of the watcher in the store. */
  readonly #watcherOwners = new PagedArray<Counts | undefined>();
  readonly #watcherBytes = new PagedArray<number>();
  #watcherSlots = 0;
  #leases = 0;
  #memoryBytes = 0;

  constructor(maxLeases: number = MAX_LEASES) {
    this.#maxLeases = maxLeases;
  }

  /** The memory of all attributed watchers and streams, which the estimate of the stored data lacks. */
  get localBytes(): number {
    return this.#memoryBytes - this.#leases * HOLDING_COSTS.lease;
  }

  of(user: string): Holding | undefined {
    return this.#byUser.get(user);
  }

  all(): Iterable<Holding> {
    return this.#byUser.values();
  }

  addLease(id: bigint, user: string | undefined): void {
    if (!this.isEnabled || !user) return;
    this.removeLease(id);
    if (this.#leases >= this.#maxLeases) return;
    const owner = this.#countsOf(user);
    this.#ownersOf(id).set(id, owner);
    this.#change(owner, 1, 0, HOLDING_COSTS.lease);
  }

  removeLease(id: bigint): void {
    const owners = this.#ownersOf(id);
    const owner = owners.get(id);
    if (owner === undefined) return;
    owners.delete(id);
    this.#change(owner, -1, 0, -HOLDING_COSTS.lease);
  }

  addWatcher(watcher: number, user: string | undefined, keyBytes: number): void {
    if (!this.isEnabled || !user) return;
    this.removeWatcher(watcher);
    for (; this.#watcherSlots <= watcher; this.#watcherSlots++) {
      this.#watcherOwners.set(this.#watcherSlots, undefined);
      this.#watcherBytes.set(this.#watcherSlots, 0);
    }
    const [owner, bytes] = [this.#countsOf(user), HOLDING_COSTS.watcher + keyBytes];
    this.#watcherOwners.set(watcher, owner);
    this.#watcherBytes.set(watcher, bytes);
    this.#change(owner, 0, 1, bytes);
  }

  removeWatcher(watcher: number): void {
    const owner = watcher < this.#watcherSlots ? this.#watcherOwners.get(watcher) : undefined;
    if (owner === undefined) return;
    this.#watcherOwners.set(watcher, undefined);
    this.#change(owner, 0, -1, -this.#watcherBytes.get(watcher)!);
  }

  /** @returns a function that must be called once when the stream has ended; `undefined` if it is not attributed */
  addStream(user: string | undefined): (() => void) | undefined {
    if (!this.isEnabled || !user) return undefined;
    const owner = this.#countsOf(user);
    this.#change(owner, 0, 0, HOLDING_COSTS.stream);
    return () => this.#change(owner, 0, 0, -HOLDING_COSTS.stream);
  }

  #ownersOf(id: bigint): Map<bigint, Counts> {
    const at = Math.abs(Number(id % LEASE_MAPS));
    this.#leaseOwners[at] ??= new Map();
    return this.#leaseOwners[at];
  }

  #countsOf(user: string): Counts {
    return this.#byUser.getOrInsertComputed(user, () => ({ user, leases: 0, watchers: 0, memoryBytes: 0 }));
  }

  #change(owner: Counts, leases: number, watchers: number, memoryBytes: number): void {
    assert(this.#byUser.get(owner.user) === owner, 'a user who holds something must have an entry');
    owner.leases += leases;
    owner.watchers += watchers;
    owner.memoryBytes += memoryBytes;
    this.#leases += leases;
    this.#memoryBytes += memoryBytes;
    assert(owner.leases >= 0 && owner.watchers >= 0, 'a user cannot release more than they hold');
    assert(
      owner.memoryBytes >= owner.leases * HOLDING_COSTS.lease + owner.watchers * HOLDING_COSTS.watcher,
      "a user's memory must cover their leases and watchers",
    );
    if (owner.memoryBytes === 0) this.#byUser.delete(owner.user);
    assert((this.#byUser.size === 0) === (this.#memoryBytes === 0), 'all attributed memory must belong to a user');
  }
}
