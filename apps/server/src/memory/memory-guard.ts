import type { Clock, Logger, Timer } from '@kontiki/std';
import { ConnectionRoom } from './connection-room.js';
import { type DataEstimate, NO_DATA } from './estimate.js';
import { bindingHeapLimit, HEAP_BASE_BYTES } from './heap-estimate.js';
import { hotCacheLimit, type MemoryUse } from './hot-cache-limit.js';
import { type Action, type Allowance, next, type PolicyState, processSpareBytes, type Sample } from './policy.js';
import { ADMISSION, estimatedBytes, type MemoryState, type RequestClass, type Stored, stateOf } from './states.js';

/** Memory outside the process that the kernel charges to its container, and cannot reclaim. */
export type Charges = Pick<Sample, 'fileBytes' | 'kernelBytes'>;

/** The port for the memory of the process. */
export interface ProcessMemory {
  /** Anonymous memory, without the page cache. Must be cheap. */
  ownBytes(): number;
  /** The heap and all buffers, garbage included. */
  allocatedBytes(): number;
  /** The limit at which V8 ends the process, and what counts against it, garbage included. Absent: there is none. */
  readonly heap?: { readonly limitBytes: number; usedBytes(): number };
  /** The memory of the machine, and how much of it the system cannot reclaim; undefined if that is unknown. */
  machineUse?(): MemoryUse | undefined;
  /** Called regularly with the size of the hot cache, so that garbage is not allowed to grow with it. */
  onHotCache?(bytes: number): void;
  /** Must make a garbage collection likely soon, and must not block. */
  encourageCollection(): void;
  /** Returns a function that measures the charges of a member with these directories. That must not wait for a disk. */
  chargeMeter(directories: readonly string[], budgetBytes: number): () => Charges;
}

/** Sampling intervals: of the timer, and under load once a quarter of the budget is in use. */
const SAMPLE_MS = { idle: 100, busy: 10 };
/** Interval at which the limit of the hot cache follows the free memory. */
const HOT_CACHE_MS = 1000;
/** Time for a garbage collection while memory is short. */
const COLLECTION_MS = 50;
/** One inactive connection of each kind stays open per this many bytes of the budget. */
const BYTES_PER_INACTIVE_CONNECTION = 2 ** 21;

interface Data {
  estimate(): DataEstimate;
  estimateHeap?(limitBytes: number): DataEstimate;
  clearCaches(): void;
  readonly cached?: { readonly hotCacheBytes: number; limitHotCache(maxBytes: number, nowMs: number): void };
}

interface Connections {
  readonly open: number;
  /** Is set by the guard. */
  hasRoom(): boolean;
}

export interface MemoryGuardOptions {
  readonly budgetBytes: number;
  readonly maxRequestBytes: number;
  readonly memory: Omit<ProcessMemory, 'chargeMeter'>;
  readonly trouble: { begin(kind: 'low_memory', reason: string): void; end(kind: 'low_memory'): void };
  readonly clock: Pick<Clock, 'monotonic' | 'every'>;
  readonly logger: Logger;
  charges(): Charges;
  onRefused(): void;
}

/** The driver of the memory policy: takes samples, and performs the actions that `next` returns. */
export class MemoryGuard {
  readonly #options: MemoryGuardOptions;
  #policy: PolicyState;
  #charges: Charges;
  #sampledMs = 0;
  #hotCache = { limitedMs: Number.NEGATIVE_INFINITY, bytes: 0 };
  /** `undefined` while the store is loaded. */
  #data: Data | undefined;
  #clients: { readonly room: ConnectionRoom; closeInactive(keep: number): void } | undefined;
  #hasWarnedAtStart = false;

  constructor(options: MemoryGuardOptions) {
    this.#options = options;
    this.#charges = options.charges();
    this.#policy = next(undefined, this.#sample()).state;
  }

  start(): Timer {
    return this.#options.clock.every(SAMPLE_MS.idle, () => {
      this.#charges = this.#options.charges();
      this.#step(this.#policy);
    });
  }

  /** To be called when the store is open. */
  follow(data: Data): void {
    this.#data = data;
    this.#step(undefined);
  }

  /**
   * To be called before clients are served.
   * @param closeInactive  must close all but `keep` of the connections that hold memory and do nothing
   */
  limitConnections(connections: Connections, hasTls: boolean, closeInactive: (keep: number) => void): void {
    const { budgetBytes } = this.#options;
    const room = new ConnectionRoom(budgetBytes, connections, hasTls);
    this.#clients = { room, closeInactive };
    connections.hasRoom = () => room.fitsAnother(this.poll().usedBytes / budgetBytes);
  }

  /** Runs the policy if a sample is due. For callers that can allocate much between two ticks of the timer. */
  poll(): Allowance {
    const { clock, budgetBytes } = this.#options;
    const intervalMs = this.#policy.allowance.usedBytes < budgetBytes / 4 ? SAMPLE_MS.idle : SAMPLE_MS.busy;
    if (clock.monotonic() - this.#sampledMs >= intervalMs) this.#step(this.#policy);
    return this.#policy.allowance;
  }

  /** Polls, and returns how long to wait after work that has left megabytes of garbage. */
  garbagePauseMs(): number {
    const { spareBytes, pauseMs } = this.poll();
    return spareBytes > 0 ? 0 : COLLECTION_MS + pauseMs;
  }

  get stored(): Stored {
    const data = this.#data?.estimate() ?? NO_DATA;
    return { budgetBytes: this.#options.budgetBytes, data, fileBytes: this.#charges.fileBytes, heap: this.#heap };
  }

  get #heap(): Stored | undefined {
    const limitBytes = bindingHeapLimit(this.#options.memory.heap?.limitBytes, this.#options.budgetBytes);
    if (limitBytes === undefined) return undefined;
    const data = this.#data?.estimateHeap?.(limitBytes) ?? NO_DATA;
    return { budgetBytes: limitBytes, data, fileBytes: 0, baseBytes: HEAP_BASE_BYTES };
  }

  /** For the data of this moment, so that admission does not depend on the time of the last sample. */
  get state(): MemoryState {
    return stateOf(this.stored, this.#policy.nearOom.holds);
  }

  get #isHeapFull(): boolean {
    const heap = this.#heap;
    return heap !== undefined && stateOf(heap, false) !== 'normal';
  }

  get isLow(): boolean {
    return this.state !== 'normal';
  }

  /** Whether clients that already have many watchers or keep-alive streams get no more. */
  get limitsClients(): boolean {
    return this.#policy.limitsClients.holds;
  }

  admits(request: RequestClass): boolean {
    return ADMISSION[request].includes(this.state);
  }

  /** Counts a refusal, and makes sure that the member's status explains it. @returns the remedy */
  recordRefusal(): string {
    this.#options.onRefused();
    if (this.state !== this.#policy.name) this.#step(this.#policy);
    return this.#remedy();
  }

  #remedy(): string {
    const { open = 0, bytes = 0 } = this.#clients?.room ?? {};
    const areMany = bytes >= this.#options.budgetBytes / 8;
    const raise = !this.#isHeapFull ? '' : "raise the limit of Node's heap with --max-old-space-size, or ";
    return `${raise}${areMany ? `close some of the ${open} client connections, ` : ''}delete keys and compact to a revision after the deletes`;
  }

  #sample(): Sample {
    const { clock, memory, maxRequestBytes } = this.#options;
    const sample = {
      ...this.stored,
      nowMs: clock.monotonic(),
      maxRequestBytes,
      ownBytes: memory.ownBytes(),
      kernelBytes: this.#charges.kernelBytes,
      connectionBytes: this.#clients?.room.bytes ?? 0,
    };
    // Measuring the heap is expensive.
    return { ...sample, allocatedBytes: processSpareBytes(sample) > 0 ? Infinity : memory.allocatedBytes() };
  }

  #step(previous: PolicyState | undefined): void {
    const sample = this.#sample();
    const { state, actions } = next(previous, sample);
    this.#policy = state;
    this.#sampledMs = sample.nowMs;
    this.#clients?.room.onMeasured(state.allowance.usedBytes / sample.budgetBytes);
    for (const action of actions) this.#perform(action, sample);
    if (sample.nowMs - this.#hotCache.limitedMs >= HOT_CACHE_MS) this.#limitHotCache(sample);
  }

  #limitHotCache({ nowMs, budgetBytes, ownBytes, kernelBytes, fileBytes, data }: Sample): void {
    const { memory } = this.#options;
    const cached = this.#data?.cached;
    if (cached === undefined) return;
    const usedBytes = ownBytes + kernelBytes + fileBytes + data.reserveBytes;
    const before = cached.hotCacheBytes;
    cached.limitHotCache(hotCacheLimit(before, { usedBytes, totalBytes: budgetBytes }, memory.machineUse?.()), nowMs);
    // An idle member makes no garbage, so it would keep what the cache has released.
    if (cached.hotCacheBytes < Math.max(before, this.#hotCache.bytes)) memory.encourageCollection();
    this.#hotCache = { limitedMs: nowMs, bytes: cached.hotCacheBytes };
    memory.onHotCache?.(cached.hotCacheBytes);
  }

  #perform(action: Action, sample: Sample): void {
    const { memory, trouble, budgetBytes } = this.#options;
    switch (action) {
      case 'collect':
        return memory.encourageCollection();
      case 'clear caches':
        return this.#data === undefined ? this.#warnAtStart() : this.#data.clearCaches();
      case 'close inactive connections':
        return this.#clients?.closeInactive(Math.floor(budgetBytes / BYTES_PER_INACTIVE_CONNECTION));
      case 'begin trouble':
        return trouble.begin('low_memory', this.#reason(sample));
      case 'end trouble':
        return trouble.end('low_memory');
    }
  }

  /** Nothing can be refused during a start, and an OOM kill leaves no message. */
  #warnAtStart(): void {
    if (this.#hasWarnedAtStart) return;
    this.#hasWarnedAtStart = true;
    this.#options.logger.warn('memory is short while the data is loaded: if this start is killed, raise the limit', {
      'used-bytes': this.#policy.allowance.usedBytes,
      'budget-bytes': this.#options.budgetBytes,
    });
  }

  #reason(sample: Sample): string {
    const { name, allowance } = this.#policy;
    const files = sample.fileBytes > 0 ? `, ${sample.fileBytes} for files on tmpfs` : '';
    const fullest = this.#isHeapFull ? sample.heap! : sample;
    const use = fullest === sample ? `, ${allowance.usedBytes} are in use and` : " in Node's heap,";
    return (
      `the memory state is ${name}: of ${fullest.budgetBytes} bytes${use} the data needs ` +
      `${estimatedBytes(fullest)} (${Math.ceil(fullest.data.historyBytes)} for history${files}): ${this.#remedy()}, ` +
      'or give all members more memory; --emergency-compaction-retention compacts history automatically'
    );
  }
}
