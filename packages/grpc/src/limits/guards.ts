import type { GrpcLimits } from './limits.js';

/** Frames that are cheap for a client and expensive for the server. */
export type SuspiciousKind = 'resets' | 'settings' | 'pings' | 'idleFrames';

/** Counts suspicious frames per time window, and compares them with their limits. */
export class FloodGuard {
  readonly #limits: GrpcLimits;
  #windowStartMs = Number.NEGATIVE_INFINITY;
  #resets = 0;
  #settings = 0;
  #pings = 0;
  #idleFrames = 0;

  constructor(limits: GrpcLimits) {
    this.#limits = limits;
  }

  /** @returns whether the limit is exceeded */
  count(flood: SuspiciousKind, nowMs: number): boolean {
    if (nowMs - this.#windowStartMs >= this.#limits.floodWindowMs) {
      this.#windowStartMs = nowMs;
      this.#resets = this.#settings = this.#pings = this.#idleFrames = 0;
    }
    switch (flood) {
      case 'resets':
        return ++this.#resets > this.#limits.maxResets;
      case 'settings':
        return ++this.#settings > this.#limits.maxSettings;
      case 'pings':
        return ++this.#pings > this.#limits.maxPings;
      case 'idleFrames':
        return ++this.#idleFrames > this.#limits.maxIdleFrames;
    }
  }
}

const MAX_STRIKES = 2;
const MIN_INTERVAL_WITHOUT_STREAM_MS = 7_200_000;

/**
 * Limits the pings of a client like other gRPC servers: a ping too soon after the previous one is a strike, and the
 * third strike is one too many. Sending data of a response clears the strikes and allows the next ping.
 */
export class PingPolicy {
  readonly #limits: GrpcLimits;
  #lastPingMs = Number.NEGATIVE_INFINITY;
  #strikes = 0;
  #forgiven = false;

  constructor(limits: GrpcLimits) {
    this.#limits = limits;
  }

  /** Headers or data of a response were sent. */
  dataSent(): void {
    this.#forgiven = true;
  }

  ping(nowMs: number, openStreams: number): 'forgiven' | 'fine' | 'too many' {
    const sinceMs = nowMs - this.#lastPingMs;
    this.#lastPingMs = nowMs;
    if (this.#forgiven) {
      this.#forgiven = false;
      this.#strikes = 0;
      return 'forgiven';
    }
    const lively = openStreams > 0 || this.#limits.permitPingWithoutStream;
    if (sinceMs < (lively ? this.#limits.minPingIntervalMs : MIN_INTERVAL_WITHOUT_STREAM_MS)) this.#strikes++;
    return this.#strikes > MAX_STRIKES ? 'too many' : 'fine';
  }
}

/** Memory used by one connection, also counted in the `parent` budget that all connections share. */
export class Budget {
  readonly max: number;
  readonly #parent: Budget | undefined;
  #used = 0;
  #reservedInAll = 0;

  constructor(max: number, whole?: Budget) {
    this.max = max;
    this.#parent = whole;
  }

  get used(): number {
    return this.#used;
  }

  /**
   * Whether nothing more fits. The last reservation may exceed the limit. The parent is ignored, so that a connection
   * that uses little memory is not affected by one that uses much.
   */
  get exhausted(): boolean {
    return this.#used >= this.max;
  }

  /** The sum of all reservations so far. */
  get reservedInAll(): number {
    return this.#reservedInAll;
  }

  /** Whether all connections together use more than a quarter of their limit. */
  get isCrowded(): boolean {
    return this.#parent?.isAbove(1 / 4) === true;
  }

  /** Whether more than this part of the limit is used. */
  isAbove(share: number): boolean {
    return this.#used > share * this.max;
  }

  reserve(bytes: number): void {
    this.#used += bytes;
    this.#reservedInAll += bytes;
    this.#parent?.reserve(bytes);
  }

  release(bytes: number): void {
    this.#used -= bytes;
    this.#parent?.release(bytes);
  }
}
