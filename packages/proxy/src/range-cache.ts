import { rpc } from '@kontiki/proto';
import { copy, type Timer, toLatin1 } from '@kontiki/std';
import type { StreamDependencies } from './resuming-stream.js';
import { type Watcher, WatchStream } from './watch/watch-stream.js';

export interface RangeCacheOptions extends StreamDependencies {
  /** The limit of requests and responses together. */
  readonly maxBytes: number;
  /** Age up to which a response is served. */
  readonly maxAgeMs: number;
}

/** A range of keys that a server watches for the cache. */
interface WatchedRange {
  readonly key: string;
  readonly watcher: Watcher;
  /** By encoded request. */
  readonly responses: Map<string, CachedResponse>;
  usedMs: number;
}

interface CachedResponse {
  readonly range: WatchedRange;
  readonly request: string;
  readonly response: Uint8Array;
  readonly revision: number;
  readonly atMs: number;
  readonly bytes: number;
}

/** Each is a watcher at the server. Further ranges are not cached. */
const MAX_RANGES = 2048;
/** Longer requests are not cached, so that the ranges need little memory. */
const MAX_REQUEST_BYTES = 4096;
/** Counted for each response, so that empty ones are limited too. */
const OVERHEAD_BYTES = 256;

/**
 * Responses of serializable reads of the present.
 *
 * A response is only served while a server watches its range, from the revision of the response or an earlier one, and
 * has reported nothing. So it ends with every change of its keys, whoever makes it, and with the connection. The oldest
 * responses make room for new ones.
 */
export class RangeCache {
  readonly #options: RangeCacheOptions;
  readonly #ranges = new Map<string, WatchedRange>();
  /** The oldest first. */
  readonly #responses = new Set<CachedResponse>();
  readonly #timer: Timer;
  #stream: WatchStream | undefined;
  #bytes = 0;
  /** Incremented by {@link clear}: a read that began before a write is not stored after it. */
  #generation = 0;
  hits = 0;
  misses = 0;

  constructor(options: RangeCacheOptions) {
    this.#options = options;
    this.#timer = options.clock.every(Math.min(Math.max(options.maxAgeMs, 100), 60_000), () => this.#dropUnused());
  }

  get size(): number {
    return this.#responses.size;
  }

  /** The encoded response to a request without a user. @param load  asks the server, also for concurrent calls */
  async get(decoded: rpc.RangeRequest, load: () => Promise<Uint8Array>): Promise<Uint8Array> {
    // No watcher reports that a past revision is compacted.
    if (!decoded.serializable || decoded.revision > 0 || decoded.key.length === 0) return load();
    const { maxAgeMs, clock } = this.#options;
    const request = toLatin1(rpc.RangeRequest.encode(decoded).finish());
    const range = request.length > MAX_REQUEST_BYTES ? undefined : this.#watch(decoded);
    const atMs = clock.monotonic();
    const cached = range?.responses.get(request);
    if (cached !== undefined && atMs - cached.atMs <= maxAgeMs && this.#isWatched(cached)) {
      this.hits++;
      return cached.response;
    }
    this.misses++;
    const generation = this.#generation;
    const response = await load();
    if (range !== undefined && this.#ranges.get(range.key) === range && generation === this.#generation) {
      this.#store(range, request, response, atMs);
    }
    return response;
  }

  /** Ends all responses. Called when a call that may change something has ended. */
  clear(): void {
    this.#generation++;
    for (const cached of this.#responses) this.#remove(cached);
  }

  close(): void {
    this.#timer.cancel();
    this.#reset();
  }

  #isWatched({ range: { watcher }, revision }: CachedResponse): boolean {
    return this.#stream!.isLive(watcher) && watcher.nextRevision <= revision + 1;
  }

  /** @returns `undefined` if there are too many ranges */
  #watch(request: rpc.RangeRequest): WatchedRange | undefined {
    const key = JSON.stringify([toLatin1(request.key), toLatin1(request.rangeEnd)]);
    const usedMs = this.#options.clock.monotonic();
    const known = this.#ranges.get(key);
    if (known !== undefined) return Object.assign(known, { usedMs });
    if (this.#ranges.size >= MAX_RANGES) return undefined;
    const drop = (): void => this.#drop(range);
    const watcher: Watcher = {
      request: rpc.WatchCreateRequest.create({ key: copy(request.key), rangeEnd: copy(request.rangeEnd) }),
      nextRevision: 0,
      answered: ({ canceled }) => (canceled ? drop() : undefined),
      updated: drop,
      canceled: drop,
      notResumed: drop,
    };
    const range: WatchedRange = { key, watcher, responses: new Map(), usedMs };
    this.#ranges.set(key, range);
    this.#stream ??= new WatchStream(this.#options, {
      metadata: {},
      progress() {},
      lost: () => this.#reset(),
      failed: () => this.#reset(),
    });
    this.#stream.add(watcher);
    return range;
  }

  #store(range: WatchedRange, request: string, response: Uint8Array, atMs: number): void {
    const { maxBytes } = this.#options;
    const bytes = request.length + response.length + OVERHEAD_BYTES;
    const previous = range.responses.get(request);
    if (previous !== undefined) this.#remove(previous);
    if (bytes > maxBytes) return;
    const revision = rpc.RangeResponse.decode(response).header?.revision ?? 0;
    // A small response would keep the whole buffer of the socket.
    const cached = { range, request, response: copy(response), revision, atMs, bytes };
    range.responses.set(request, cached);
    this.#responses.add(cached);
    this.#bytes += bytes;
    for (const oldest of this.#responses) {
      if (this.#bytes <= maxBytes) break;
      this.#remove(oldest);
    }
  }

  #remove(cached: CachedResponse): void {
    this.#bytes -= cached.bytes;
    this.#responses.delete(cached);
    cached.range.responses.delete(cached.request);
  }

  #drop(range: WatchedRange): void {
    for (const cached of range.responses.values()) this.#remove(cached);
    this.#ranges.delete(range.key);
    this.#stream?.remove(range.watcher);
  }

  #dropUnused(): void {
    const { clock, maxAgeMs } = this.#options;
    for (const range of this.#ranges.values()) if (clock.monotonic() - range.usedMs > maxAgeMs) this.#drop(range);
    if (this.#ranges.size === 0) this.#reset();
  }

  #reset(): void {
    this.#stream?.close();
    this.#stream = undefined;
    for (const range of this.#ranges.values()) this.#drop(range);
  }
}
