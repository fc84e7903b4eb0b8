import { LargeMap, LargeSet } from '@kontiki/std';
import type { LeaseId } from './types.js';

/**
 * The keys attached to each lease.
 * Invariants: a key is attached to at most one lease; both maps agree; leases without keys are not listed.
 */
export class Attachments {
  readonly #leaseOf: LargeMap<string, LeaseId>;
  /** A single key is stored without a set, which saves memory: most leases have just one. */
  readonly #keysOf: LargeMap<LeaseId, string | LargeSet<string>>;
  readonly #maxMapSize: number | undefined;
  #keyBytes = 0;

  /** @param maxMapSize  see `LargeMap` */
  constructor(maxMapSize?: number) {
    this.#maxMapSize = maxMapSize;
    this.#leaseOf = new LargeMap(maxMapSize);
    this.#keysOf = new LargeMap(maxMapSize);
  }

  get size(): number {
    return this.#leaseOf.size;
  }

  /** The length of all attached keys together. */
  get keyBytes(): number {
    return this.#keyBytes;
  }

  leaseOf(key: string): LeaseId | undefined {
    return this.#leaseOf.get(key);
  }

  /** All attached keys. Valid until the next change. */
  all(): Iterable<readonly [key: string, id: LeaseId]> {
    return this.#leaseOf;
  }

  /** Unordered. Valid until the next change. */
  keysOf(id: LeaseId): Iterable<string> {
    const keys = this.#keysOf.get(id) ?? [];
    return typeof keys === 'string' ? [keys] : keys;
  }

  /** Attaches the key, and detaches it from its previous lease. */
  attach(id: LeaseId, key: string): void {
    const old = this.#leaseOf.get(key);
    if (old === id) return;
    if (old === undefined) this.#keyBytes += key.length;
    else this.#removeKey(old, key);
    this.#leaseOf.set(key, id);
    const keys = this.#keysOf.get(id);
    if (keys === undefined) this.#keysOf.set(id, key);
    else if (typeof keys === 'string') this.#keysOf.set(id, new LargeSet([keys, key], this.#maxMapSize));
    else keys.add(key);
  }

  /** No effect if the key is not attached. */
  detach(key: string): void {
    // Each put comes here, and even an empty map would hash its key.
    if (this.#leaseOf.size === 0) return;
    const id = this.#leaseOf.get(key);
    if (id === undefined) return;
    this.#leaseOf.delete(key);
    this.#keyBytes -= key.length;
    this.#removeKey(id, key);
  }

  /** Detaches every key of the lease. @returns them in byte order */
  detachAll(id: LeaseId): readonly string[] {
    // The default order compares code units, which are the bytes of the keys.
    const keys = [...this.keysOf(id)].sort();
    this.#keysOf.delete(id);
    for (const key of keys) {
      this.#leaseOf.delete(key);
      this.#keyBytes -= key.length;
    }
    return keys;
  }

  clear(): void {
    this.#leaseOf.clear();
    this.#keysOf.clear();
    this.#keyBytes = 0;
  }

  #removeKey(id: LeaseId, key: string): void {
    const keys = this.#keysOf.get(id)!;
    if (typeof keys !== 'string') keys.delete(key);
    if (typeof keys === 'string' || keys.size === 0) this.#keysOf.delete(id);
  }
}
