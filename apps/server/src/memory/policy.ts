/*
 * The memory policy, as a pure function. The estimate of the stored data decides which writes are refused (states.ts).
 * Measured memory decides the relief: garbage collection, emptying caches, backpressure and closing connections. It
 * causes refusals only if relief has not helped.
 */
import { type MemoryState, type Stored, stateOf } from './states.js';

const MIB = 2 ** 20;

/** Measured memory plus the reserve for deletes, as a share of the budget, at which each measure begins. */
const LEVELS = { collect: 0.7, clearCaches: 0.8, limitClients: 0.9, limitDeletes: 1 };
/** Measured memory must leave both of these free, for the garbage between two collections and for a snapshot. */
const HEADROOM = { share: 0.05, minBytes: 20 * MIB };
/** The pause between two rounds of requests grows to `maxMs` over this share of the budget, below the headroom share. */
const BACKPRESSURE = { share: 0.1, maxMs: 150 };
/** If requests may be larger than usual, collection starts earlier by the size of their copies, down to `minLevel`. */
const LARGE_REQUESTS = { usualBytes: 2 * MIB, copies: 8, minLevel: 0.4 };
/** The most that a process needs: its memory outside the heap, and a factor for fragmentation. */
const OVERHEAD = { bytes: 24 * MIB, factor: 1.4 };
/** A collection is requested after this share of the budget was allocated, at intervals that grow with the budget. */
const COLLECTION = { growthShare: 0.01, intervalMsPerByte: 0.5 / MIB };
/** A measurement may be garbage until it has lasted this many collection intervals, and at least `minMs`. */
const CONFIRMATION = { intervals: 8, minMs: 2000 };
const CLOSE_INTERVAL_MS = 100;

export interface Sample extends Stored {
  readonly nowMs: number;
  readonly maxRequestBytes: number;
  /** Anonymous memory of the process. */
  readonly ownBytes: number;
  /** The heap and all buffers. May be infinite while {@link processSpareBytes} is positive. */
  readonly allocatedBytes: number;
  /** What client connections use in the process, outside the heap and buffers. */
  readonly connectionBytes: number;
  /** Socket buffers and other kernel memory that counts against the budget. */
  readonly kernelBytes: number;
}

/** A condition that changes only after the measurements have contradicted it for some time. */
interface Debounced {
  readonly holds: boolean;
  readonly observedMs: number;
}

/** What the rest of the member may use. */
export interface Allowance {
  readonly usedBytes: number;
  /** The pause between two rounds of requests. */
  readonly pauseMs: number;
  /** What may be used just for speed. Negative while memory is short. */
  readonly spareBytes: number;
  /** See {@link processSpareBytes}. */
  readonly processSpareBytes: number;
  /** What is left beside the reserve and the headroom. */
  readonly freeBytes: number;
  /** What one delete may use. Finite only while the reserve is missing. */
  readonly maxDeletionBytes: number;
}

export interface PolicyState {
  readonly name: MemoryState;
  readonly allowance: Allowance;
  readonly nearOom: Debounced;
  /** Further watchers and keep-alive streams are refused. */
  readonly limitsClients: Debounced;
  readonly lacksReserve: Debounced;
  /** When `name` was last not `normal`. */
  readonly refusedMs: number;
  readonly closedMs: number;
  readonly collectedMs: number;
  /** The lowest `allocatedBytes` since `collectedMs`. */
  readonly lowestBytes: number;
}

export type Action = 'collect' | 'clear caches' | 'close inactive connections' | 'begin trouble' | 'end trouble';

/** @param previous  `undefined` at a start, whose measurements count without confirmation: a restart ends no refusal */
export function next(
  previous: PolicyState | undefined,
  sample: Sample,
): { readonly state: PolicyState; readonly actions: readonly Action[] } {
  const { nowMs, budgetBytes, allocatedBytes } = sample;
  const intervalMs = COLLECTION.intervalMsPerByte * budgetBytes;
  const confirmMs = Math.max(CONFIRMATION.minMs, CONFIRMATION.intervals * intervalMs);
  const debounce = (old: Debounced | undefined, holds: boolean): Debounced =>
    old === undefined || old.holds === holds || nowMs - old.observedMs >= confirmMs
      ? { holds, observedMs: nowMs }
      : old;

  const used = usedBytes(sample);
  const share = (used + sample.data.reserveBytes) / budgetBytes;
  const lacksHeadroom = budgetBytes - used <= Math.max(HEADROOM.minBytes, HEADROOM.share * budgetBytes);
  const isTight = lacksHeadroom || share >= LEVELS.limitClients;
  const nearOom = debounce(previous?.nearOom, lacksHeadroom);
  const limitsClients = debounce(previous?.limitsClients, isTight);
  const lacksReserve = debounce(previous?.lacksReserve, share > LEVELS.limitDeletes);
  const name = stateOf(sample, nearOom.holds);
  const allowance = allowanceOf(sample, lacksReserve.holds && share > LEVELS.limitDeletes);

  const actions: Action[] = [];
  let { refusedMs = -Infinity, closedMs = -Infinity, collectedMs = -Infinity, lowestBytes = 0 } = previous ?? {};
  if (share >= LEVELS.clearCaches) actions.push('clear caches');
  if (isTight && nowMs - closedMs >= CLOSE_INTERVAL_MS) {
    actions.push('close inactive connections');
    closedMs = nowMs;
  }

  lowestBytes = Math.min(lowestBytes, allocatedBytes);
  const hasGrown = allocatedBytes >= lowestBytes + COLLECTION.growthShare * budgetBytes;
  const isConfirming = (isTight && !limitsClients.holds) || (lacksHeadroom && !nearOom.holds);
  // An idle member allocates nothing, but its clients may have released memory.
  const waitMs = hasGrown || isConfirming ? intervalMs : CONFIRMATION.intervals * intervalMs;
  if (allowance.processSpareBytes <= 0 && (hasGrown || isTight) && nowMs - collectedMs >= waitMs) {
    actions.push('collect');
    [collectedMs, lowestBytes] = [nowMs, allocatedBytes];
  }

  if (name !== 'normal') {
    actions.push('begin trouble');
    refusedMs = nowMs;
  }
  // Not at once: at the threshold, each delete and each put would change the member's readiness.
  if (nowMs - refusedMs >= CONFIRMATION.minMs) actions.push('end trouble');

  return {
    state: { name, allowance, nearOom, limitsClients, lacksReserve, refusedMs, closedMs, collectedMs, lowestBytes },
    actions,
  };
}

/**
 * What is left until collections are requested. It counts all memory of the process: what this thread has not allocated
 * may be free for reuse, but may also be the garbage of another thread.
 */
export function processSpareBytes(sample: Omit<Sample, 'allocatedBytes'>): number {
  const { budgetBytes, maxRequestBytes, ownBytes, kernelBytes, fileBytes, data } = sample;
  const { usualBytes, copies, minLevel } = LARGE_REQUESTS;
  const copyBytes = copies * Math.max(0, maxRequestBytes - usualBytes);
  const levelBytes = Math.max(minLevel * budgetBytes, LEVELS.collect * budgetBytes - copyBytes);
  return levelBytes - ownBytes - kernelBytes - fileBytes - data.reserveBytes;
}

/** What the measured memory may grow by until the member refuses the writes or the watchers of all clients. */
export function measuredRoomBytes({ budgetBytes, data }: Stored, allowance: Allowance): number {
  const levelBytes = Math.min(LEVELS.limitClients * budgetBytes - data.reserveBytes, budgetBytes - HEADROOM.minBytes);
  return levelBytes - allowance.usedBytes;
}

/** Without freed memory that the allocator keeps, since that is reused before the process grows. */
function usedBytes({ ownBytes, allocatedBytes, connectionBytes, kernelBytes, fileBytes }: Sample): number {
  const neededBytes = Math.ceil(OVERHEAD.bytes + connectionBytes + OVERHEAD.factor * allocatedBytes);
  return Math.min(ownBytes, neededBytes) + kernelBytes + fileBytes;
}

function allowanceOf(sample: Sample, lacksReserve: boolean): Allowance {
  const { budgetBytes, data } = sample;
  const used = usedBytes(sample);
  const unusedBytes = (1 - HEADROOM.share) * budgetBytes - used;
  const pressure = 1 - Math.max(0, unusedBytes) / Math.max(HEADROOM.minBytes, BACKPRESSURE.share * budgetBytes);
  return {
    usedBytes: used,
    pauseMs: BACKPRESSURE.maxMs * Math.max(0, pressure) ** 2,
    spareBytes: LEVELS.collect * budgetBytes - used - data.reserveBytes,
    processSpareBytes: processSpareBytes(sample),
    freeBytes: unusedBytes - data.reserveBytes,
    maxDeletionBytes: lacksReserve ? Math.max(budgetBytes / 32, unusedBytes / 2) : Number.POSITIVE_INFINITY,
  };
}
