import type { Clock, Logger, Timer } from '@kontiki/std';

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
/** Unless less than this share was allocated since the last one. */
const COLLECT_GROWTH = 0.01;
/** What Node takes beside the heap and buffers. */
const NODE_BYTES = 80 * 2 ** 20;
/** What the allocator needs for each allocated byte, with the gaps between blocks. */
const FRAGMENTATION = 1.4;
/** The use is measured again after this time, or ten times as late while it is far below all levels. */
const MEASURE_MS = 5;
/** It is also measured so often when nothing asks. */
const WATCH_MS = 100;
/** The pause between two requests for a collection. V8 begins one at every second or third. */
const COLLECT_MS_PER_BYTE = 0.5 / 2 ** 20;
const LOG_MS = 10_000;

export interface MemoryGuardOptions {
  readonly budgetBytes: number;
  readonly memory: ProcessMemory;
  readonly clock: Pick<Clock, 'monotonic' | 'every'>;
  readonly logger: Logger;
  onRefused(): void;
}

/** Decides whether a member takes on work that needs memory, and has garbage collected near the budget. */
export class MemoryGuard {
  readonly #options: MemoryGuardOptions;
  #usedBytes = 0;
  /** The least that was allocated, and whether work was refused, since the last request for a collection. */
  #lowestBytes = 0;
  #hasRefused = false;
  #measureAtMs = Number.NEGATIVE_INFINITY;
  #collectAtMs = Number.NEGATIVE_INFINITY;
  #logAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: MemoryGuardOptions) {
    this.#options = options;
  }

  /** Work that is never refused makes garbage too, such as gets and the entries that a follower applies. */
  start(): Timer {
    const { clock } = this.#options;
    return clock.every(WATCH_MS, () => this.#measure(clock.monotonic()));
  }

  admits(work: Work): boolean {
    const { budgetBytes, clock, logger, onRefused } = this.#options;
    const nowMs = clock.monotonic();
    this.#measure(nowMs);
    if (this.#usedBytes < LEVELS[work] * budgetBytes) return true;
    this.#hasRefused = true;
    onRefused();
    if (nowMs < this.#logAtMs) return false;
    this.#logAtMs = nowMs + LOG_MS;
    logger.warn('requests are refused for lack of memory: compact, delete keys, or raise the budget', {
      refused: work,
      'used-bytes': this.#usedBytes,
      'memory-budget': budgetBytes,
    });
    return false;
  }

  #measure(nowMs: number): void {
    if (nowMs < this.#measureAtMs) return;
    const { budgetBytes, memory } = this.#options;
    const resident = memory.residentBytes();
    this.#usedBytes = resident;
    this.#measureAtMs = nowMs + (resident < budgetBytes / 4 ? 10 : 1) * MEASURE_MS;
    if (resident < COLLECT_LEVEL * budgetBytes) return;
    const allocated = memory.allocatedBytes();
    // The allocator keeps freed memory, and uses it again before the process grows.
    this.#usedBytes = Math.min(resident, NODE_BYTES + FRAGMENTATION * allocated);
    this.#lowestBytes = Math.min(this.#lowestBytes, allocated);
    if (this.#usedBytes < COLLECT_LEVEL * budgetBytes || nowMs < this.#collectAtMs) return;
    // Without new garbage a collection helps only if work is refused: what was in use then may have been released.
    if (!this.#hasRefused && allocated < this.#lowestBytes + COLLECT_GROWTH * budgetBytes) return;
    memory.encourageCollection();
    this.#collectAtMs = nowMs + COLLECT_MS_PER_BYTE * budgetBytes;
    this.#lowestBytes = allocated;
    this.#hasRefused = false;
  }
}
