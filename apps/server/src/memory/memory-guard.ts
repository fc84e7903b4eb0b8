import type { Clock, Logger } from '@kontiki/std';

/** The port for the memory of the process. */
export interface ProcessMemory {
  /** Must be cheap. */
  residentBytes(): number;
  /** The heap and all buffers, garbage included. */
  allocatedBytes(): number;
  /** Must make a collection of garbage likely soon, and must not block. */
  encourageCollection(): void;
}

/** What can be refused. A range can take any amount of memory for a moment, so it is refused first. */
export type Work = 'range' | 'growth';

/** The share of the budget in use from which each is refused. */
const LEVELS: Readonly<Record<Work, number>> = { range: 0.8, growth: 0.9 };
/** From this share on, garbage may not wait for its usual collection. */
const COLLECT_LEVEL = 0.7;
/** What Node takes beside the heap and buffers. */
const NODE_BYTES = 80 * 2 ** 20;
/** What the allocator needs for each allocated byte, with the gaps between blocks. */
const FRAGMENTATION = 1.4;
/** The use is measured again after this time, or ten times as late while it is far below all levels. */
const MEASURE_MS = 5;
/** Garbage is not collected more often for lack of memory: a collection takes about a millisecond per MiB of objects. */
const COLLECT_MS_PER_BYTE = 1 / 2 ** 20;
const LOG_MS = 10_000;

export interface MemoryGuardOptions {
  readonly budgetBytes: number;
  readonly memory: ProcessMemory;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly logger: Logger;
  onRefused(): void;
}

/** Decides whether a member takes on work that needs memory. It measures when it is asked, and so costs an idle member nothing. */
export class MemoryGuard {
  readonly #options: MemoryGuardOptions;
  #usedBytes = 0;
  #measureAtMs = Number.NEGATIVE_INFINITY;
  #collectAtMs = Number.NEGATIVE_INFINITY;
  #logAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: MemoryGuardOptions) {
    this.#options = options;
  }

  admits(work: Work): boolean {
    const { budgetBytes, clock, logger, onRefused } = this.#options;
    const nowMs = clock.monotonic();
    if (nowMs >= this.#measureAtMs) this.#measure(nowMs);
    if (this.#usedBytes < LEVELS[work] * budgetBytes) return true;
    onRefused();
    if (nowMs < this.#logAtMs) return false;
    this.#logAtMs = nowMs + LOG_MS;
    logger.warn(
      'requests are refused for lack of memory: read large ranges in pages, compact, delete keys, or raise the budget',
      { refused: work, 'used-bytes': this.#usedBytes, 'memory-budget': budgetBytes },
    );
    return false;
  }

  #measure(nowMs: number): void {
    const { budgetBytes, memory } = this.#options;
    const resident = memory.residentBytes();
    const isNear = resident >= COLLECT_LEVEL * budgetBytes;
    // The allocator keeps freed memory, and uses it again before the process grows.
    this.#usedBytes = isNear ? Math.min(resident, NODE_BYTES + FRAGMENTATION * memory.allocatedBytes()) : resident;
    this.#measureAtMs = nowMs + (resident < budgetBytes / 4 ? 10 : 1) * MEASURE_MS;
    if (this.#usedBytes < COLLECT_LEVEL * budgetBytes || nowMs < this.#collectAtMs) return;
    // A member that refuses work makes too little garbage to cause one.
    memory.encourageCollection();
    this.#collectAtMs = nowMs + COLLECT_MS_PER_BYTE * budgetBytes;
  }
}
