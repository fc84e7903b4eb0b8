import { Deferred, type Random, toLatin1 } from '@kontiki/std';
import { RaftError } from '../errors.js';
import type { ReadState } from '../ready.js';
import type { LogIndex, NodeId } from '../types.js';

/** Reads of the same tick that share a promise. A read with an abort signal is a group of its own. */
interface ReadGroup {
  readonly sinceTick: number;
  readonly result: Deferred<LogIndex>;
  readonly signal: AbortSignal | undefined;
  /** Number of reads; 0 once the promise is settled. */
  size: number;
  onAbort: (() => void) | undefined;
}

interface Round {
  readonly groups: readonly ReadGroup[];
  readonly requestedTick: number;
}

/** Requests to the leader in flight; later reads share the next one. */
const MAX_ROUNDS = 4;

/**
 * Joins reads that wait at the same time into one read-index request to the leader.
 *
 * Invariants: every pending group is either queued or in exactly one round; at most MAX_ROUNDS rounds and `maxWaiting`
 * reads. The context of a round is never used again, not even after a restart: an old reply must not confirm a later
 * request.
 */
export class ReadIndexBatcher {
  readonly #maxWaiting: number;
  readonly #context: Uint8Array = new Uint8Array(16);
  #sequence: bigint;
  #queue: ReadGroup[] = [];
  readonly #rounds: Map<string, Round> = new Map();
  /** The reads of rounds that were repeated. Without their late replies, a slow link would never confirm one. */
  readonly #repeated: Map<string, readonly ReadGroup[]> = new Map();
  #size = 0;

  constructor(id: NodeId, random: Random, maxWaiting: number) {
    this.#maxWaiting = maxWaiting;
    this.#sequence = random.bits64();
    new DataView(this.#context.buffer).setBigUint64(0, id);
  }

  /** Whether there are reads that no request covers yet. */
  get hasQueued(): boolean {
    return this.#queue.length > 0;
  }

  add(tick: number, signal?: AbortSignal): Promise<LogIndex> {
    if (signal?.aborted === true) return Promise.reject(signal.reason);
    if (this.#size >= this.#maxWaiting) {
      return Promise.reject(new RaftError('TOO_MANY_WAITING', `${this.#size} reads are already waiting`));
    }
    this.#size++;
    const last = this.#queue.at(-1);
    if (signal === undefined && last?.sinceTick === tick && last.signal === undefined && last.size > 0) {
      last.size++;
      return last.result.promise;
    }
    const group: ReadGroup = { sinceTick: tick, result: new Deferred(), signal, size: 1, onAbort: undefined };
    this.#queue.push(group);
    if (signal !== undefined) {
      group.onAbort = () => this.#fail(group, signal.reason);
      signal.addEventListener('abort', group.onAbort, { once: true });
    }
    return group.result.promise;
  }

  /**
   * Starts a round for all queued reads, unless MAX_ROUNDS are in flight.
   *
   * @param request sends the read-index request; returns false if that is not possible now
   */
  flush(tick: number, request: (context: Uint8Array) => boolean): void {
    if (this.#queue.length === 0 || this.#rounds.size >= MAX_ROUNDS) return;
    const context = this.#nextContext();
    if (!request(context)) return;
    this.#rounds.set(toLatin1(context), { groups: this.#queue, requestedTick: tick });
    this.#queue = [];
  }

  confirmed({ context, index }: ReadState): void {
    const key = toLatin1(context);
    for (const group of this.#rounds.has(key) ? this.#takeRound(key) : (this.#repeated.get(key) ?? [])) {
      if (group.size === 0) continue;
      this.#settle(group);
      group.result.resolve(index);
    }
  }

  /** Requests of rounds started before `retryBefore` are repeated; reads added before `expireBefore` fail. */
  tick(retryBefore: number, expireBefore: number): void {
    for (const [key, groups] of this.#repeated) if (groups.every(({ size }) => size === 0)) this.#repeated.delete(key);
    for (const [key, { groups, requestedTick }] of this.#rounds) {
      if (requestedTick >= retryBefore) continue;
      this.#repeated.set(key, groups);
      this.#queue = [...this.#takeRound(key), ...this.#queue];
    }
    if (!this.#queue.some(({ sinceTick, size }) => size === 0 || sinceTick < expireBefore)) return;
    for (const group of this.#queue) {
      if (group.sinceTick < expireBefore)
        this.#fail(group, new RaftError('NO_LEADER', 'no leader confirmed the read in time'));
    }
    this.#queue = this.#queue.filter(({ size }) => size > 0);
  }

  /** Fails the reads in flight: the leader that received their requests has changed. */
  failRounds(error: unknown): void {
    this.#repeated.clear();
    for (const key of [...this.#rounds.keys()]) {
      for (const group of this.#takeRound(key)) this.#fail(group, error);
    }
  }

  failAll(error: unknown): void {
    this.failRounds(error);
    for (const group of this.#queue.splice(0)) this.#fail(group, error);
  }

  #takeRound(key: string): readonly ReadGroup[] {
    const round = this.#rounds.get(key);
    this.#rounds.delete(key);
    return round?.groups ?? [];
  }

  #nextContext(): Uint8Array {
    this.#sequence = BigInt.asUintN(64, this.#sequence + 1n);
    const context = this.#context.slice();
    new DataView(context.buffer).setBigUint64(8, this.#sequence);
    return context;
  }

  #fail(group: ReadGroup, error: unknown): void {
    if (group.size === 0) return;
    this.#settle(group);
    group.result.reject(error);
  }

  #settle(group: ReadGroup): void {
    this.#size -= group.size;
    group.size = 0;
    if (group.onAbort !== undefined) group.signal?.removeEventListener('abort', group.onAbort);
  }
}
