import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { all, between, prefix } from '../range.js';
import { MvccStore } from '../store.js';
import { openMemoryBackend } from '../testing/memory-backend.js';
import type { Op } from '../txn/txn.js';
import type { PrefixTotal } from './prefix-totals.js';

const PREFIXES = ['a', 'b1', '\xff'];
const key = fc.tuple(fc.constantFrom('a', 'b', '\xff'), fc.nat(12)).map((parts) => parts.join(''));
const lease = fc.constantFrom(0n, 7n, 2n ** 60n, -1n);
/** Around the lengths at which their encoding grows. */
const value = fc.constantFrom(0, 1, 126, 127, 128, 129, 16_383, 16_384).map((length) => new Uint8Array(length));
const put = fc.record({ kind: fc.constant('put' as const), key, value, lease });
const deletion = fc.tuple(key, key).map(([start, end]): Op => ({ kind: 'delete', range: between(start, end) }));
const step = fc.oneof(
  put,
  fc.record({ kind: fc.constantFrom('txn', 'txn', 'failed txn'), ops: fc.array(fc.oneof(put, put, deletion)) }),
  fc.record({ kind: fc.constant('expire' as const), lease }),
  fc.record({ kind: fc.constant('track' as const), prefixes: fc.subarray(PREFIXES) }),
  fc.record({ kind: fc.constantFrom('compact', 'restart', 'snapshot', 'fill') }),
  fc.record({ kind: fc.constantFrom('commit', 'clear caches', 'check') }),
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

/** A store with the lease table that a server keeps for it. */
class Subject {
  readonly #clock = new ManualClock();
  readonly #leases = new Map<string, bigint>();
  #disk = new MemoryFileSystem();
  #backend!: Awaited<ReturnType<typeof openMemoryBackend>>;
  #store!: MvccStore;
  #prefixes = PREFIXES;
  #totals: readonly PrefixTotal[] = [];

  async open(): Promise<void> {
    await this.#openBackend();
    const leaseOf = (each: string): bigint => this.#leases.get(each) ?? 0n;
    this.#store = await MvccStore.open({ backend: this.#backend, clock: this.#clock, leaseOf });
    this.#totals = this.#store.totals.track(this.#prefixes);
  }

  async run(next: Step): Promise<unknown> {
    const store = this.#store;
    switch (next.kind) {
      case 'put':
        store.put(next.key, next.value, { lease: next.lease });
        return this.#leases.set(next.key, next.lease);
      case 'txn':
        return this.#txn(next.ops);
      case 'failed txn':
        return expect(() =>
          this.#txn([...next.ops, { kind: 'put', key: 'a\u0100', value: Uint8Array.of(1) }]),
        ).toThrow();
      case 'fill':
        // More keys than one step of the count visits.
        return this.#txn(
          Array.from({ length: 1200 }, (_, i) => ({ kind: 'put', key: `a${i}`, value: new Uint8Array(9) })),
        );
      case 'expire': {
        const keys = [...this.#leases.keys()].filter((each) => this.#leases.get(each) === next.lease);
        for (const each of keys) this.#leases.delete(each);
        return store.deleteKeys(keys.sort(), { lease: next.lease });
      }
      case 'track':
        this.#prefixes = next.prefixes;
        this.#totals = store.totals.track(next.prefixes);
        return;
      case 'compact':
        return store.revision > store.compactedRevision && this.#wait(store.compact(store.revision).done);
      case 'commit':
        return this.#backend.commit();
      case 'clear caches':
        await this.#backend.commit();
        return store.clearCaches();
      case 'restart':
        await this.#wait(store.close());
        await this.#wait(this.#backend.close());
        return this.open();
      case 'snapshot':
        return this.#replaceByLaterState();
      case 'check':
        return this.#check();
    }
  }

  async #check(): Promise<void> {
    for (const [at, each] of this.#prefixes.entries()) {
      await this.#wait(this.#store.totals.settled(each));
      const measured = await this.#wait(this.#store.totals.measure(prefix(each), { keys: 1e9, bytes: 0 }));
      const { kvs } = this.#store.range(prefix(each));
      const recount = { keys: kvs.length, bytes: kvs.reduce((sum, kv) => sum + kv.key.length + kv.value.length, 0) };
      expect(this.#totals[at]).toMatchObject({ ...recount, isExact: true });
      expect(measured).toEqual(recount);
    }
  }

  async #replaceByLaterState(): Promise<void> {
    const { kvs, revision } = this.#store.range(all(), { limit: 20 });
    this.#disk = new MemoryFileSystem();
    await this.#openBackend();
    const leader = await MvccStore.open({ backend: this.#backend, clock: this.#clock });
    for (const kv of kvs) leader.put(String.fromCharCode(...kv.key), kv.value);
    while (leader.revision <= revision) leader.put('a-later', new Uint8Array(revision));
    await this.#wait(leader.close());
    const releaseFirst = { waitForReads: true, onReleased: async () => this.#leases.clear() };
    await this.#wait(this.#store.replace(this.#backend, { releaseFirst }));
  }

  #txn(success: readonly Op[]): void {
    for (const change of this.#store.txn({ compares: [], success, failure: [] }).changes) {
      if (change.kind === 'put') this.#leases.set(change.key, change.lease);
      else this.#leases.delete(change.key);
    }
  }

  async #openBackend(): Promise<void> {
    this.#backend = await openMemoryBackend({ clock: this.#clock, cacheBytes: 20_000, segmentBytes: 6000 }, this.#disk);
  }

  async #wait<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => (isSettled = true));
    for (let rounds = 0; !isSettled; rounds++) {
      expect(rounds, 'the work never ends').toBeLessThan(10_000);
      await this.#clock.advance(10);
    }
    return promise;
  }
}

it('equals a recount after transactions, lease expiry, compaction, restarts and snapshots', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40, size: 'max' }), async (steps) => {
      const subject = new Subject();
      await subject.open();
      for (const each of [...steps, { kind: 'check' } as const]) await subject.run(each);
    }),
    { numRuns: 200 },
  );
});
