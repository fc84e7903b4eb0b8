import { fromLatin1, SeededRandom, toLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem, type PowerCutMode } from '@kontiki/std/testing';
import { expect } from 'vitest';
import type { FileBackend } from '../../src/adapters/file-backend.js';
import { rowsOf } from '../../src/backend/rows.js';
import { MvccError } from '../../src/errors.js';
import { all } from '../../src/range.js';
import { decodeRevision, isTombstone } from '../../src/revision.js';
import { MvccStore } from '../../src/store.js';
import { openMemoryBackend } from '../../src/testing/memory-backend.js';
import { NaiveStore } from '../../src/testing/model.js';
import type { Txn, TxnCheck, TxnResult } from '../../src/txn/txn.js';
import { NO_LEASE } from './arbitraries.js';

/** An entry of a server's log. */
type Entry = { kind: 'txn'; txn: Txn } | { kind: 'compact'; revision: number };

const INDEX = fromLatin1('consistent_index');
const check: TxnCheck = { leaseExists: (id) => id !== NO_LEASE };
const attached = (leases: Map<string, bigint>) => (key: string, lease: bigint) => void leases.set(key, lease);

/** Converts a value to comparable text. */
export function show(value: unknown): string {
  // Not the argument of the replacer, which for a Buffer is already the result of its `toJSON`.
  return JSON.stringify(
    value,
    function (this: Record<string, unknown>, name): unknown {
      const part = this[name];
      if (typeof part === 'bigint') return `${part}n`;
      return part instanceof Uint8Array ? toLatin1(part) : part;
    },
    1,
  );
}

function codeOf(error: unknown): string {
  if (error instanceof MvccError) return error.code;
  throw error;
}

/** The result, or the code of the thrown error. */
export function outcome(ask: () => unknown): string {
  try {
    return show(ask());
  } catch (error) {
    return codeOf(error);
  }
}

/** Like {@link outcome}, for a promise. */
export async function outcomeOf(ask: () => Promise<unknown>): Promise<string> {
  try {
    return show(await ask());
  } catch (error) {
    return codeOf(error);
  }
}

/**
 * A store in a replicated server, compared with its reference model. Entries of a log are applied, each together with its index. After a
 * crash, which loses the last commits, the rest of the log is applied again.
 */
export class StoreScenario {
  readonly clock = new ManualClock();
  readonly model = new NaiveStore();
  readonly #log: Entry[] = [];
  #disk = new MemoryFileSystem();
  backend!: FileBackend;
  store!: MvccStore;
  /** The last open did not need all versions. */
  openedFromIndex = false;

  static async open(): Promise<StoreScenario> {
    const scenario = new StoreScenario();
    await scenario.#open();
    return scenario;
  }

  async #open(): Promise<void> {
    const leases = new Map<string, bigint>();
    this.backend = await openMemoryBackend(
      // Small limits, for many files and cache evictions.
      { clock: this.clock, commitIntervalMs: 20, commitChanges: 6, segmentBytes: 3000, cacheBytes: 2000 },
      this.#disk,
    );
    const { backend } = this;
    const loadIndexCache = backend.loadIndexCache.bind(backend);
    backend.loadIndexCache = async (take) => {
      const from = await loadIndexCache(take);
      this.openedFromIndex = from !== undefined;
      return from;
    };
    this.store = await MvccStore.open({
      backend,
      clock: this.clock,
      compactionBatchLimit: 2,
      compactionPauseMs: 10,
      indexSaveVersions: 3,
      onAttached: attached(leases),
      attached: () =>
        [...this.model.state(this.model.revision)]
          .filter(([, { lease }]) => lease !== 0n)
          .map(([key, { lease }]): [string, bigint] => [key, lease]),
    });
    const kept = this.#applied();
    const state = this.#stateAfter(kept);
    expect(show([...leases].toSorted())).toBe(
      show(
        [...state]
          .filter(([, kv]) => kv.lease !== 0n)
          .map(([key, kv]) => [key, kv.lease])
          .toSorted(),
      ),
    );
    for (const entry of this.#log.slice(kept)) this.#apply(entry, this.store);
    this.checkState();
  }

  /** Number of log entries that the backend has. */
  #applied(): number {
    const index = this.backend.get('meta', INDEX);
    return index === undefined ? 0 : Number(toLatin1(index));
  }

  /** The state after the first entries, from a separate model. */
  #stateAfter(entries: number) {
    const model = new NaiveStore();
    for (const entry of this.#log.slice(0, entries)) {
      try {
        if (entry.kind === 'txn') model.txn(entry.txn, check);
        else model.compact(entry.revision);
      } catch (error) {
        if (!(error instanceof MvccError)) throw error;
      }
    }
    expect(this.store.revision).toBe(model.revision);
    expect(this.store.compactedRevision).toBe(model.compactedRevision);
    return model.state(model.revision);
  }

  /** Synchronous, because a commit in between would separate a change from its index. */
  #apply(entry: Entry, store: MvccStore): string {
    const index = this.#applied() + 1;
    const answer = outcome(() => {
      if (entry.kind === 'txn') return store.txn(entry.txn, check);
      store.compact(entry.revision);
      return undefined;
    });
    this.backend.put('meta', INDEX, fromLatin1(String(index)));
    return answer;
  }

  /** Applies an entry to store and model, and compares the results. */
  apply(entry: Entry): void {
    this.#log.push(entry);
    const real = this.#apply(entry, this.store);
    const expected = outcome((): TxnResult | undefined => {
      if (entry.kind === 'txn') return this.model.txn(entry.txn, check);
      this.model.compact(entry.revision);
      return undefined;
    });
    expect(real).toBe(expected);
    this.checkState();
  }

  async pass(ms: number): Promise<void> {
    for (let rest = ms; rest > 0; rest -= 10) {
      this.clock.advanceSync(Math.min(10, rest));
      await new Promise<void>((resolve) => setImmediate(resolve));
    }
  }

  /** Closes and reopens the store. */
  async restart(): Promise<void> {
    await this.clock.until(this.store.close());
    await this.clock.until(this.backend.close());
    await this.#open();
  }

  /** Simulates a killed process, or a power cut, after which the disk has lost some of the data that was not durable. */
  async crash(tear: PowerCutMode | undefined, seed: number): Promise<void> {
    const disk = this.#disk;
    this.#disk = tear === undefined ? disk.restart() : disk.powerCut(new SeededRandom(seed), tear);
    // The killed process still runs, on a disk that is not used any more. Its last commit fails.
    this.store.close().catch(() => {});
    await this.#open();
  }

  /** Compares what is fast to compare, after every step. */
  checkState(): void {
    const { store, model } = this;
    expect(store.revision).toBe(model.revision);
    expect(store.compactedRevision).toBe(model.compactedRevision);
    expect(store.size).toBe(model.state(model.revision).size);
    expect(show(store.range(all()))).toBe(show(model.range(all())));
  }

  /** Compares all readable revisions, and the stored versions after compaction. */
  async checkEverything(): Promise<void> {
    const { store, model, clock, backend } = this;
    for (let revision = Math.max(1, model.compactedRevision); revision <= model.revision; revision++) {
      expect(show(store.range(all(), { revision }))).toBe(show(model.range(all(), { revision })));
      expect(show(await clock.until(store.hash(revision)))).toBe(show(model.hash(revision)));
    }
    await clock.until(store.compacted());
    let stored = 0;
    const scan = async (): Promise<void> => {
      for await (const records of rowsOf(backend, 'key')) {
        // Tombstones that the saved index needs are still there.
        for (const [key] of records)
          if (!isTombstone(key) || decodeRevision(key).main >= model.compactedRevision) stored++;
      }
    };
    await clock.until(scan());
    expect(stored).toBe(model.stored().length);
  }
}
