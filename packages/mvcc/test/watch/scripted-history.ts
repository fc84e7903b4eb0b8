import { type Clock, Deferred } from '@kontiki/std';
import { decodeKeyValue, encodeDeleted, encodePut, encodeTombstone } from '../../src/codec.js';
import { compactedError } from '../../src/errors.js';
import type { Key, KeyValue, StoredChange } from '../../src/types.js';
import type { WatchHistory } from '../../src/watch/watch-history.js';

/** One change of a transaction, as requested by a test. */
export interface Ask {
  readonly type: 'put' | 'delete';
  readonly key: Key;
}

/** A change as every watcher must receive it, whatever happens to the history later. */
export interface Fact {
  readonly type: 'put' | 'delete';
  readonly key: Key;
  readonly revision: number;
  readonly kv: KeyValue;
  /** The value before the transaction; undefined if there was none, or the change creates the key. */
  readonly previous: KeyValue | undefined;
}

/** The value of the `i`-th change of a transaction. */
export function valueOfPut(revision: number, i: number): Uint8Array {
  return Uint8Array.of(revision, i);
}

/** A history in an array. Its scans return one chunk per `proceed`. */
export class ScriptedHistory implements WatchHistory {
  revision = 1;
  compactedRevision = -1;
  /** All changes, including compacted ones. */
  readonly facts: Fact[] = [];
  /** Revisions per chunk. */
  chunkRevisions = 2;
  /** The changes of the last transaction. */
  latest: readonly StoredChange[] = [];
  /** Number of scans so far, and of those that are open. */
  scans = 0;
  openScans = 0;
  /** The next chunk fails with this error. */
  failure: Error | undefined;
  /** How long each `at` blocks. */
  readMs = 0;
  pendingTimers = 0;
  /** Time passes only by reads, and a timer takes one event-loop iteration. */
  readonly clock: Clock = {
    now: () => this.#elapsedMs,
    monotonic: () => this.#elapsedMs,
    after: (_, callback) => {
      this.pendingTimers++;
      const timer = setImmediate(() => {
        this.pendingTimers--;
        callback();
      });
      return { cancel: () => clearImmediate(timer) };
    },
    every() {
      throw new Error('watchers do not poll');
    },
  };
  #elapsedMs = 0;
  #kept: StoredChange[] = [];
  #current = new Map<Key, KeyValue>();
  readonly #states = new Map<number, ReadonlyMap<Key, KeyValue>>([[1, new Map()]]);
  #exchanges = 0;
  #gates: Deferred<void>[] = [];
  #isOpen = false;

  nextChange(key: Key, revision: number): number {
    const next = this.#kept.find((change) => change.key === key && change.revision.main >= revision);
    return next?.revision.main ?? Number.POSITIVE_INFINITY;
  }

  /** Makes a transaction. Deletes of missing keys are ignored. @returns its changes; if there are none, there is no new revision */
  write(asked: readonly Ask[]): readonly StoredChange[] {
    const main = this.revision + 1;
    const before = this.#current;
    const now = new Map(before);
    const changes: StoredChange[] = [];
    for (const [i, { type, key }] of asked.entries()) {
      const old = now.get(key);
      if (type === 'delete' && old === undefined) continue;
      const sub = changes.length;
      const value = valueOfPut(main, i);
      if (type === 'put') {
        const created = old === undefined ? main : old.createRevision;
        const encoded = encodePut(key, created, main, (old?.version ?? 0) + 1, value, 0n);
        changes.push({ key, type, encoded, revision: { main, sub } });
        now.set(key, decodeKeyValue(encoded));
      } else {
        changes.push({ key, type, encoded: encodeTombstone(key), revision: { main, sub } });
        now.delete(key);
      }
      const kv = decodeKeyValue(type === 'put' ? changes[sub]!.encoded : encodeDeleted(key, main));
      const isCreate = kv.createRevision === main;
      this.facts.push({ type, key, revision: main, kv, previous: isCreate ? undefined : before.get(key) });
    }
    if (changes.length === 0) return changes;
    this.revision = main;
    this.latest = changes;
    this.#current = now;
    this.#states.set(main, now);
    this.#kept.push(...changes);
    return changes;
  }

  /** Removes compacted changes at once, so that open scans are affected. */
  compact(revision: number): void {
    this.compactedRevision = revision;
    const newest = new Map<Key, StoredChange>();
    for (const change of this.#kept) if (change.revision.main <= revision) newest.set(change.key, change);
    this.#kept = this.#kept.filter((change) => {
      if (change.revision.main > revision) return true;
      if (newest.get(change.key) !== change) return change.revision.main === revision;
      return change.type === 'put' || change.revision.main === revision;
    });
  }

  /** Replaces the history by one with more changes, and perhaps a compaction. Open scans return wrong data from then on. */
  exchange(missed: readonly (readonly Ask[])[], back: number | undefined): void {
    for (const asked of missed) this.write(asked);
    if (back !== undefined && this.revision - back > this.compactedRevision) this.compact(this.revision - back);
    this.#exchanges++;
  }

  /** Lets each open scan return one chunk, or all scans everything from now on. */
  proceed(freely = false): void {
    this.#isOpen ||= freely;
    const gates = this.#gates;
    this.#gates = [];
    for (const gate of gates) gate.resolve();
  }

  async *scan(from: number, to: number): AsyncGenerator<readonly StoredChange[]> {
    this.scans++;
    this.openScans++;
    const exchanges = this.#exchanges;
    try {
      for (let position = from; position <= to;) {
        if (!this.#isOpen) {
          const gate = new Deferred<void>();
          this.#gates.push(gate);
          await gate.promise;
        }
        if (this.failure !== undefined) throw this.failure;
        if (this.#exchanges !== exchanges) {
          if (this.revision % 3 === 0) throw new Error('an old scan failed');
          if (this.revision % 3 === 1) yield lies(position);
          return;
        }
        if (from < this.compactedRevision && this.revision % 2 === 0)
          throw compactedError(from, this.compactedRevision);
        // Compaction leaves gaps: only existing revisions are counted.
        const chunk: StoredChange[] = [];
        const revisions = new Set<number>();
        for (const change of this.#kept) {
          const { main } = change.revision;
          if (main < position || main > to) continue;
          if (!revisions.has(main) && revisions.size === this.chunkRevisions) break;
          revisions.add(main);
          chunk.push(change);
        }
        if (chunk.length === 0) return;
        position = chunk[chunk.length - 1]!.revision.main + 1;
        yield chunk;
      }
    } finally {
      this.openScans--;
    }
  }

  at(key: Key, revision: number): Uint8Array | undefined {
    if (revision < this.compactedRevision) return undefined;
    this.#elapsedMs += this.readMs;
    const kv = this.#states.get(revision)?.get(key);
    return kv === undefined
      ? undefined
      : encodePut(key, kv.createRevision, kv.modRevision, kv.version, kv.value, kv.lease);
  }
}

/** Changes of all keys that were never made. */
function lies(main: number): readonly StoredChange[] {
  return ['a', 'ab', 'b', 'b\0', 'c'].map((key, sub) => {
    const encoded = encodePut(key, main, main, 1, Uint8Array.of(0xff, 0xff), 0n);
    return { key, type: 'put', encoded, revision: { main, sub } };
  });
}
