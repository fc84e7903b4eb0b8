/*
 * Running totals of the keys below some prefixes.
 *
 * Invariant: `keys` and `bytes`, corrected by the sizes of the `unread` versions, are those of the keys before
 * `uncounted`. Writes change the totals only for these keys; the count finds the others later.
 */
import { assert, type Clock, Deferred, fromLatin1, toLatin1 } from '@kontiki/std';
import { prefix as below } from '../range.js';
import type { StoreState } from '../store-state.js';
import { TimeSlicer } from '../time-slicer.js';
import { runInSlices } from '../txn/steps.js';
import type { Key, KeyRange } from '../types.js';
import { countStep, knownSize, readSizes, STEP_KEYS } from './live-size.js';

/** The existing keys below a prefix. The store keeps the fields up to date. */
export interface PrefixTotal {
  readonly keys: number;
  /** Of keys and values. Too high while replaced values are read from the disk: see `PrefixTotals.settled`. */
  readonly bytes: number;
  /** False while `keys` and `bytes` are incomplete. */
  readonly isCounted: boolean;
  /** Whether it is counted, and no replaced value is still being read. */
  readonly isExact: boolean;
  /** The puts since the prefix is tracked, and the bytes of their keys and values. */
  readonly puts: number;
  readonly putBytes: number;
}

/** Pinned versions whose sizes must still be added or subtracted. */
interface Unread {
  readonly sign: 1 | -1;
  readonly ordinals: number[];
  readonly unpin: () => void;
}

class Total implements PrefixTotal {
  keys = 0;
  bytes = 0;
  isCounted = false;
  isExact = false;
  puts = 0;
  putBytes = 0;
  uncounted: KeyRange | undefined;
  /** Replaced by each recount, which invalidates a read in progress. */
  unread: Unread[] = [];
  settled: Deferred<void> | undefined;

  constructor(readonly prefix: Key) {
    this.uncounted = below(prefix);
  }

  reset(): void {
    for (const { unpin } of this.unread) unpin();
    this.unread = [];
    this.keys = this.bytes = 0;
    this.isCounted = this.isExact = false;
    this.uncounted = below(this.prefix);
  }
}

export interface PrefixTotalsOptions {
  state(): StoreState;
  /** Must throw once the store is closed. */
  assertOpen(): void;
  /** @returns what to wait for while the state is being replaced */
  paused(): Promise<void> | undefined;
  readonly clock: Clock;
}

/**
 * Keeps the number and size of the keys below some prefixes, for quotas. No write waits for the disk because of it.
 * During a write, `MvccOptions.leaseOf` must still return the leases from before that write.
 */
export class PrefixTotals {
  readonly #options: PrefixTotalsOptions;
  #prefixes: readonly Key[] = [];
  #totals: readonly Total[] = [];
  /** The totals with background work, in the order of their turns. */
  readonly #unsettled = new Set<Total>();
  #isWorking = false;

  /** @internal */
  constructor(options: PrefixTotalsOptions) {
    this.#options = options;
  }

  /**
   * Replaces the tracked prefixes. New ones are counted in the background, and the others keep their totals.
   * @param prefixes  ascending, not empty and not nested
   */
  track(prefixes: readonly Key[]): readonly PrefixTotal[] {
    const follows = (each: Key, previous: Key): boolean => each > previous && !each.startsWith(previous);
    assert(
      prefixes.every((each, i) => (i === 0 ? each !== '' : follows(each, prefixes[i - 1]!))),
      'tracked prefixes must be ascending, not empty and not nested',
    );
    const before = new Map(this.#totals.map((total) => [total.prefix, total]));
    // Copies, because V8 compares slices of longer strings much more slowly, and each write searches these.
    this.#prefixes = prefixes.map((prefix) => toLatin1(fromLatin1(prefix)));
    this.#totals = prefixes.map((prefix) => before.get(prefix) ?? new Total(prefix));
    for (const total of this.#totals) if (!before.delete(total.prefix)) this.#schedule(total);
    for (const total of before.values()) {
      total.reset();
      this.#settle(total);
    }
    return this.#totals;
  }

  /** @returns the position of the tracked prefix with which a key begins; -1 if there is none */
  indexOf(key: Key): number {
    const prefixes = this.#prefixes;
    let low = 0;
    for (let high = prefixes.length; low < high;) {
      const middle = (low + high) >>> 1;
      if (prefixes[middle]! <= key) low = middle + 1;
      else high = middle;
    }
    return low > 0 && key.startsWith(prefixes[low - 1]!) ? low - 1 : -1;
  }

  /** Resolves when the total of a prefix is exact, or is not tracked. Rejects with `CORRUPT`, `CLOSED`. */
  async settled(prefix: Key): Promise<void> {
    const total = this.#totals[this.indexOf(prefix)];
    if (total === undefined || total.isExact) return;
    total.settled ??= new Deferred();
    this.#schedule(total);
    await total.settled.promise;
  }

  /** @returns the length of a key plus its value; 0 if it does not exist, `undefined` if that takes {@link measure} */
  sizeOf(key: Key): number | undefined {
    if (this.#options.paused() !== undefined) return undefined;
    const state = this.#options.state();
    const head = state.versions.index.head(key);
    return head === undefined ? 0 : knownSize(state, key, head);
  }

  /** Counts the keys of a range in time slices, and may stop when it has found `enough`. Writes go on meanwhile. */
  async measure(
    range: KeyRange,
    enough: Pick<PrefixTotal, 'keys' | 'bytes'>,
  ): Promise<Pick<PrefixTotal, 'keys' | 'bytes'>> {
    const { state, paused, assertOpen, clock } = this.#options;
    const slices = new TimeSlicer(clock);
    const found = { keys: 0, bytes: 0 };
    for (let rest: KeyRange | undefined = range; rest && (found.keys < enough.keys || found.bytes < enough.bytes);) {
      await slices.giveWay();
      while (paused() !== undefined) await paused();
      assertOpen();
      const step = countStep(state(), rest);
      found.keys += step.keys;
      found.bytes += step.bytes + (await this.#read(this.#pin(1, step.unread), slices));
      rest = step.rest;
    }
    return found;
  }

  /** @internal */
  get isTracking(): boolean {
    return this.#totals.length > 0;
  }

  /**
   * Must be called before the index changes.
   * @param value  `undefined` for a delete
   * @internal
   */
  beforeChange(key: Key, value: Uint8Array | undefined, lease?: bigint): void {
    const at = this.indexOf(key);
    if (at < 0) return;
    const total = this.#totals[at]!;
    const isCounted = total.uncounted === undefined || key < total.uncounted.start;
    if (isCounted) this.#subtract(total, key, lease);
    if (value === undefined) return;
    total.puts++;
    total.putBytes += key.length + value.length;
    if (!isCounted) return;
    total.keys++;
    total.bytes += key.length + value.length;
  }

  /**
   * Must be called when the state is replaced, or changes are rolled back.
   * @internal
   */
  recount(): void {
    for (const total of this.#totals) {
      total.reset();
      this.#schedule(total);
    }
  }

  #subtract(total: Total, key: Key, lease: bigint | undefined): void {
    const state = this.#options.state();
    const head = state.versions.index.head(key);
    if (head === undefined) return;
    const size = knownSize(state, key, head, lease);
    total.keys--;
    total.bytes -= size ?? 0;
    if (size !== undefined) return;
    const last = total.unread.at(-1);
    if (last?.sign === -1 && last.ordinals.length < STEP_KEYS) last.ordinals.push(head.ordinal);
    else total.unread.push(this.#pin(-1, [head.ordinal]));
    this.#schedule(total);
  }

  #pin(sign: 1 | -1, ordinals: number[]): Unread {
    const state = this.#options.state();
    return { sign, ordinals, unpin: state.pin(state.revision) };
  }

  async #read({ sign, ordinals, unpin }: Unread, slices: TimeSlicer): Promise<number> {
    try {
      return sign * (await runInSlices(readSizes(this.#options.state(), ordinals), slices, this.#options.assertOpen));
    } finally {
      unpin();
    }
  }

  #schedule(total: Total): void {
    total.isExact = false;
    this.#unsettled.add(total);
    if (!this.#isWorking) void this.#work();
  }

  async #work(): Promise<void> {
    const { clock, paused } = this.#options;
    const slices = new TimeSlicer(clock);
    this.#isWorking = true;
    // A total that is added again is visited again, so a large prefix does not delay the small ones.
    for (const total of this.#unsettled) {
      // This also lets the write end that has scheduled the work.
      await slices.giveWay();
      while (paused() !== undefined) {
        // The replacement may wait for the pins.
        this.recount();
        await paused();
      }
      if (!this.#unsettled.delete(total)) continue;
      this.#unsettled.add(total);
      await this.#step(total, slices).catch((error: unknown) => {
        // The next call of `settled` counts again.
        total.reset();
        total.settled?.reject(error);
        this.#settle(total);
      });
    }
    this.#isWorking = false;
  }

  async #step(total: Total, slices: TimeSlicer): Promise<void> {
    this.#options.assertOpen();
    const { unread, uncounted } = total;
    if (uncounted !== undefined) {
      const step = countStep(this.#options.state(), uncounted);
      total.keys += step.keys;
      total.bytes += step.bytes;
      total.uncounted = step.rest;
      if (step.unread.length > 0) unread.unshift(this.#pin(1, step.unread));
    }
    if (unread.length > 0) {
      const bytes = await this.#read(unread.shift()!, slices);
      if (total.unread !== unread) return;
      total.bytes += bytes;
    }
    total.isCounted = total.uncounted === undefined;
    if (total.isCounted && unread.length === 0) this.#settle(total);
  }

  #settle(total: Total): void {
    total.isExact = total.isCounted;
    this.#unsettled.delete(total);
    total.settled?.resolve();
    total.settled = undefined;
  }
}
