import type { Clock, Timer } from '@kontiki/std';
import { ConnectionRoom } from './connection-room.js';

/** The port for the memory of the process. */
export interface ProcessMemory {
  /** What the kernel cannot take back, and would kill for: no pages of files. Must be cheap. */
  ownBytes(): number;
  /** The heap and all buffers, garbage included. */
  allocatedBytes(): number;
  /** Must make a collection of garbage likely soon, and must not block. */
  encourageCollection(): void;
}

/** `entry`: a new key, lease or watcher. `version`: a put of a key that exists, which takes memory until a compaction. */
export type Growth = 'entry' | 'version';

/** Shares of the budget. From each on: garbage may not wait, caches are emptied, clients are slowed down. */
const COLLECT_LEVEL = 0.7;
const SHRINK_LEVEL = 0.8;
const PACE_LEVEL = 0.85;
/**
 * The copies of a request of the usual length fit into what that leaves. If requests can be longer, garbage is collected
 * earlier by the size of theirs, but not below this share.
 */
const LONG_REQUEST = { usualBytes: 2 * 2 ** 20, copies: 8, minCollectLevel: 0.4 };
/** If all that leaves so much in use, this growth does not fit. The refusal ends below the level before. */
const FULL_LEVELS: Readonly<Record<Growth, readonly [begin: number, end: number]>> = {
  entry: [0.9, PACE_LEVEL],
  version: [0.95, 0.9],
};
/**
 * So many versions that no compaction has reached are accepted beyond their level. Programs such as Kubernetes must update
 * keys before they can delete others.
 */
const SPARE_VERSIONS = 10_000;
/** What stays free at these levels, also in a small budget: for the garbage between two collections, or for a snapshot. */
const MIN_HEADROOM_BYTES = 20 * 2 ** 20;
/** From this share on, a delete of all keys does not fit. Growth that was accepted stays below it. */
const DELETION_LEVEL = 0.96;
/** One inactive connection of each kind stays open for so many bytes of the budget, however short memory is. */
const BYTES_PER_INACTIVE_CONNECTION = 2 ** 21;
/** The pause between two rounds of requests from the last of the full levels on. */
const MAX_PAUSE_MS = 150;
/** Time for garbage to be collected, while memory is short. */
const COLLECTION_MS = 50;
/** No collection is asked for while less than this share was allocated since the last one, and everything fits. */
const COLLECT_GROWTH = 0.01;
/** What a list of all leases takes for each: to sort it, its id, and the response. */
const LISTED_LEASE_BYTES = 64;
/** What Node takes beside the heap and buffers. */
const NODE_BYTES = 24 * 2 ** 20;
/** What the allocator needs for each allocated byte, with the gaps between blocks. */
const FRAGMENTATION = 1.4;
/** The use is measured so often, and under load after a tenth of that time unless it is far below all levels. */
const WATCH_MS = 100;
/** The pause between two requests for a collection. V8 begins one at every second or third. */
const COLLECT_MS_PER_BYTE = 0.5 / 2 ** 20;
/**
 * A level must last for so many of these pauses, and at least for this time, to be more than garbage. There is no room
 * to wait for that once the reserve has grown by this share of the budget meanwhile, as with a few very long keys.
 */
const CONFIRM = { pauses: 8, minMs: 2000, reserveGrowth: 0.02 };
/** A refusal also ends when its growth has fitted for so long. */
const RETRY_MS = 30_000;

interface Store {
  readonly deletionBytes: number;
  readonly revision: number;
  readonly compactedRevision: number;
  clearCaches(): void;
}

interface Leases {
  readonly size: number;
}

interface Connections {
  readonly open: number;
  /** Is set by the guard. */
  hasRoom(): boolean;
}

export interface MemoryGuardOptions {
  readonly budgetBytes: number;
  readonly maxRequestBytes?: number;
  readonly memory: ProcessMemory;
  readonly trouble: { begin(kind: 'low_memory', reason: string): void; end(kind: 'low_memory'): void };
  readonly clock: Pick<Clock, 'monotonic' | 'every'>;
  onRefused(): void;
  /** Called once if memory runs short before the store is open: nothing can be refused then, and a kill leaves no word. */
  onShortAtStart(usedBytes: number): void;
}

/**
 * Keeps a member within its budget, with room for a delete of all keys. It has garbage collected, empties caches and
 * slows clients down. Only if that does not help, the member has the trouble `low_memory` and refuses to grow.
 */
export class MemoryGuard {
  readonly #options: MemoryGuardOptions;
  /** Since when each level has lasted and the reserve then, when it was last reached, and whether that growth is refused. */
  readonly #levels = {
    entry: { sinceMs: Infinity, reserve: 0, lastMs: 0, isFull: false },
    version: { sinceMs: Infinity, reserve: 0, lastMs: 0, isFull: false },
  };
  readonly #collectFromBytes: number;
  /** For each spare version in use, the revision at which it was accepted. */
  #spareRevisions: number[] = [];
  #store: Store | undefined;
  #leases: Leases = { size: 0 };
  /** The compacted revision when the refusal began. After a later compaction it ends as soon as growth fits. */
  #refusedAtCompaction: number | undefined;
  #connections: ConnectionRoom;
  #closeInactive: (keep: number) => boolean = () => false;
  #closeInactiveAtMs = Number.NEGATIVE_INFINITY;
  /** When closed connections last postponed a refusal. */
  #postponedMs = Number.NEGATIVE_INFINITY;
  #wasShortAtStart = false;
  #pauseMs = 0;
  /** Of the budget, with and without the reserve. */
  #share = 0;
  #usedShare = 0;
  #processSpareBytes = 0;
  /** When a delete of all keys last fitted. */
  #fittedMs = Number.NEGATIVE_INFINITY;
  /** The least that was allocated since the last request for a collection. */
  #lowestBytes = 0;
  #measureAtMs = Number.NEGATIVE_INFINITY;
  #collectedMs = Number.NEGATIVE_INFINITY;

  constructor(options: MemoryGuardOptions) {
    this.#options = options;
    const { budgetBytes, maxRequestBytes = 0 } = options;
    const { usualBytes, copies, minCollectLevel } = LONG_REQUEST;
    const roomBytes = copies * Math.max(0, maxRequestBytes - usualBytes);
    this.#collectFromBytes = Math.max(minCollectLevel * budgetBytes, COLLECT_LEVEL * budgetBytes - roomBytes);
    this.#connections = new ConnectionRoom(budgetBytes);
  }

  start(): Timer {
    return this.#options.clock.every(WATCH_MS, () => this.#measure());
  }

  /** To be called when the store is open. */
  follow(store: Store, leases: Leases = { size: 0 }): void {
    this.#store = store;
    this.#leases = leases;
    this.#measure(true);
  }

  /** To be called before clients are served. */
  limitConnections(connections: Connections, hasTls = false): void {
    this.#connections = new ConnectionRoom(this.#options.budgetBytes, connections, hasTls);
    connections.hasRoom = () => {
      this.#measureIfDue();
      return this.#connections.fitsAnother(this.#usedShare);
    };
  }

  /**
   * @param closeInactive  called before growth is refused, and meanwhile. It must close all but `keep` of the connections
   * that hold memory and do nothing, and return whether there were any
   */
  onShortage(closeInactive: (keep: number) => boolean): void {
    this.#closeInactive = closeInactive;
  }

  /** What ends a refusal, beside more memory. */
  get remedy(): string {
    const { open, bytes } = this.#connections;
    const namesThem = bytes >= this.#options.budgetBytes / 8;
    return `${namesThem ? `close some of the ${open} client connections, ` : ''}delete keys and compact`;
  }

  /** Whether {@link admits} may refuse. */
  get isLow(): boolean {
    return this.#levels.entry.isFull;
  }

  admits(growth: Growth): boolean {
    if (!this.#levels[growth].isFull) return true;
    this.#options.onRefused();
    return false;
  }

  /** Like `admits('version')` for puts that take no memory beside their versions. They may use the spare ones. */
  admitsShortUpdates(count: number): boolean {
    if (!this.#levels.version.isFull) return true;
    const { revision = 0, compactedRevision = 0 } = this.#store ?? {};
    if (this.#spareRevisions[0]! < compactedRevision)
      this.#spareRevisions = this.#spareRevisions.filter((each) => each >= compactedRevision);
    if (this.#spareRevisions.length + count > SPARE_VERSIONS) return this.admits('version');
    for (let i = 0; i < count; i++) this.#spareRevisions.push(revision);
    return true;
  }

  /** How long the server should wait between two rounds of requests. */
  pauseMs(): number {
    this.#measureIfDue();
    return this.#pauseMs;
  }

  /** How long to wait after work that has left megabytes of garbage. */
  garbagePauseMs(): number {
    return this.spareBytes > 0 ? 0 : COLLECTION_MS + this.#pauseMs;
  }

  /** What may be taken for speed alone. Negative while memory is short. */
  get spareBytes(): number {
    this.#measureIfDue();
    return (COLLECT_LEVEL - this.#share) * this.#options.budgetBytes;
  }

  /**
   * Like {@link spareBytes}, by all that the process has. What this thread has not allocated may be free for reuse, but
   * may also be the garbage of another thread, which no collection here frees.
   */
  get processSpareBytes(): number {
    this.#measureIfDue();
    return this.#processSpareBytes;
  }

  /** What is left until updates are refused. */
  get freeBytes(): number {
    return this.spareBytes + (FULL_LEVELS.version[0] - COLLECT_LEVEL) * this.#options.budgetBytes;
  }

  /** How many bytes of stored values one entry may copy. Each is read, and written. */
  get maxCopiedBytes(): number {
    return Math.floor(Math.max(this.#options.budgetBytes / 16, this.freeBytes / 3));
  }

  /**
   * What one delete may take. It is limited only if the reserve has been missing for longer than garbage explains: the
   * store was restored into a smaller budget, or connections have taken the room.
   */
  get maxDeletionBytes(): number {
    const { budgetBytes, clock } = this.#options;
    this.#measureIfDue();
    if (this.#share <= DELETION_LEVEL || clock.monotonic() < this.#fittedMs + CONFIRM.minMs)
      return Number.POSITIVE_INFINITY;
    return Math.max(budgetBytes / 32, (this.freeBytes + (this.#store?.deletionBytes ?? 0)) / 2);
  }

  #measureIfDue(): void {
    if (this.#options.clock.monotonic() >= this.#measureAtMs) this.#measure();
  }

  #measure(isOpening = false): void {
    const { budgetBytes, memory, trouble, clock } = this.#options;
    const nowMs = clock.monotonic();
    const own = memory.ownBytes();
    const reserve = Math.ceil(Math.max(this.#store?.deletionBytes ?? 0, this.#leases.size * LISTED_LEASE_BYTES));
    this.#processSpareBytes = this.#collectFromBytes - own - reserve;
    const isNear = this.#processSpareBytes <= 0;
    const allocated = isNear ? memory.allocatedBytes() : Number.POSITIVE_INFINITY;
    // The allocator keeps freed memory, and uses it again before the process grows.
    const used = Math.min(own, Math.ceil(NODE_BYTES + this.#connections.bytes + FRAGMENTATION * allocated));
    const share = (used + reserve) / budgetBytes;
    /** The share, raised so that it reaches the level of this growth when only the headroom is left. */
    const fillFor = (growth: Growth): number =>
      Math.max(share, (used + MIN_HEADROOM_BYTES) / budgetBytes - (1 - FULL_LEVELS[growth][0]));
    [this.#share, this.#usedShare] = [share, used / budgetBytes];
    if (share <= DELETION_LEVEL && this.#store !== undefined) this.#fittedMs = nowMs;
    if (this.#store === undefined && share >= SHRINK_LEVEL && !this.#wasShortAtStart) {
      this.#wasShortAtStart = true;
      this.#options.onShortAtStart(used);
    }
    this.#connections.onMeasured(this.#usedShare);
    this.#measureAtMs = nowMs + (share < 1 / 4 ? WATCH_MS : WATCH_MS / 10);
    if (share >= SHRINK_LEVEL) this.#store?.clearCaches();
    // A collection also returns free pages of the heap, which `used` does not count.
    if (isNear) this.#collectIfDue(allocated, fillFor('entry'), nowMs);
    if (this.isLow || fillFor('entry') >= FULL_LEVELS.entry[0]) this.#closeInactiveIfDue(nowMs);
    const confirmMs = Math.max(CONFIRM.minMs, CONFIRM.pauses * COLLECT_MS_PER_BYTE * budgetBytes);
    if (!this.isLow) this.#refusedAtCompaction = this.#store?.compactedRevision;
    const hasCompacted = this.#refusedAtCompaction !== this.#store?.compactedRevision;
    for (const growth of ['entry', 'version'] as const) {
      const [level, [begin, end], fill] = [this.#levels[growth], FULL_LEVELS[growth], fillFor(growth)];
      if (level.sinceMs > nowMs || fill < begin) level.reserve = reserve;
      level.sinceMs = fill >= begin ? Math.min(level.sinceMs, nowMs) : Number.POSITIVE_INFINITY;
      if (fill >= begin) level.lastMs = nowMs;
      const mayRetry = hasCompacted || nowMs - level.lastMs >= RETRY_MS;
      // Otherwise a full member would accept a little more after each restart, until it cannot start.
      const opensFull = isOpening && this.#usedShare >= begin;
      const isConfirmed =
        opensFull ||
        nowMs - level.sinceMs >= confirmMs ||
        reserve - level.reserve >= CONFIRM.reserveGrowth * budgetBytes;
      level.isFull = level.isFull ? fill >= (mayRetry ? begin : end) : isConfirmed;
    }
    // The reserve is a reason to wait only until it is known whether more fits.
    const pressure = !this.isLow && fillFor('entry') >= FULL_LEVELS.entry[0] ? fillFor('entry') : this.#usedShare;
    this.#pauseMs =
      MAX_PAUSE_MS * Math.min(1, Math.max(0, pressure - PACE_LEVEL) / (FULL_LEVELS.version[0] - PACE_LEVEL)) ** 2;
    if (!this.isLow) return trouble.end('low_memory');
    const sizes = `${used} of ${budgetBytes} bytes are in use, and ${reserve} are reserved for deleting keys or listing leases`;
    trouble.begin('low_memory', `${sizes}: ${this.remedy}, or give all members more memory`);
  }

  #closeInactiveIfDue(nowMs: number): void {
    if (nowMs < this.#closeInactiveAtMs) return;
    this.#closeInactiveAtMs = nowMs + WATCH_MS;
    if (!this.#closeInactive(Math.floor(this.#options.budgetBytes / BYTES_PER_INACTIVE_CONNECTION))) return;
    // What they held is garbage now, so the levels must be confirmed anew. Not each time: their clients may return.
    if (nowMs < this.#postponedMs + RETRY_MS) return;
    this.#postponedMs = nowMs;
    for (const level of Object.values(this.#levels)) level.sinceMs = Number.POSITIVE_INFINITY;
  }

  #collectIfDue(allocated: number, share: number, nowMs: number): void {
    const { budgetBytes, memory } = this.#options;
    this.#lowestBytes = Math.min(this.#lowestBytes, allocated);
    const hasGrown = allocated >= this.#lowestBytes + COLLECT_GROWTH * budgetBytes;
    // Without growth a collection matters only for a refusal: what was in use may have been released.
    if (!hasGrown && !this.isLow && share < FULL_LEVELS.entry[0]) return;
    const pauses = !hasGrown && this.isLow ? CONFIRM.pauses : 1;
    if (nowMs < this.#collectedMs + pauses * COLLECT_MS_PER_BYTE * budgetBytes) return;
    memory.encourageCollection();
    [this.#collectedMs, this.#lowestBytes] = [nowMs, allocated];
  }
}
