/* The memory states of a member, and the requests that each admits. docs/reference/overload.md prints the table. */
import type { DataEstimate } from './estimate.js';

/** In order of severity. */
export const MEMORY_STATES = ['normal', 'full', 'critical', 'exhausted'] as const;
export type MemoryState = (typeof MEMORY_STATES)[number];

export type RequestClass = 'growth' | 'update' | 'control plane' | 'cleanup';

/** The states in which each class of requests is admitted. */
export const ADMISSION: Readonly<Record<RequestClass, readonly MemoryState[]>> = {
  growth: ['normal'],
  update: ['normal', 'full'],
  'control plane': ['normal', 'full', 'critical'],
  cleanup: ['normal', 'full', 'critical', 'exhausted'],
};

/** The estimate at which each state begins, as a share of the budget. */
export const THRESHOLDS = { full: 0.9, critical: 0.95, exhausted: 0.98 } as const;

/** Node, the program and the buffers of a busy member without data. */
const BASE_BYTES = 52 * 2 ** 20;

export interface Stored {
  readonly budgetBytes: number;
  readonly data: DataEstimate;
  /** The files of the member that are on tmpfs. */
  readonly fileBytes: number;
  /** What is needed without data. Default: that of a process. */
  readonly baseBytes?: number;
  /** The same for V8's heap, if its limit is below the budget. */
  readonly heap?: Stored | undefined;
}

export function estimatedBytes({ data, fileBytes, baseBytes = BASE_BYTES }: Stored): number {
  return Math.ceil(baseBytes + data.liveBytes + data.historyBytes + fileBytes);
}

/** The process or its heap, whichever the data fills more. */
export function fullestOf(stored: Stored): Stored {
  const { heap } = stored;
  const shareOf = (each: Stored): number => estimatedBytes(each) / each.budgetBytes;
  return heap !== undefined && shareOf(heap) > shareOf(stored) ? heap : stored;
}

/** @param isNearOom  whether the measured memory stays close to the budget, whatever the estimate says */
export function stateOf(stored: Stored, isNearOom: boolean): MemoryState {
  const state = stateWithin(stored, isNearOom);
  const ofHeap = stored.heap === undefined ? state : stateWithin(stored.heap, false);
  return MEMORY_STATES.indexOf(ofHeap) > MEMORY_STATES.indexOf(state) ? ofHeap : state;
}

function stateWithin(stored: Stored, isNearOom: boolean): MemoryState {
  const { budgetBytes, data, baseBytes = BASE_BYTES } = stored;
  const total = estimatedBytes(stored) / budgetBytes;
  if (isNearOom) return total >= THRESHOLDS.exhausted ? 'exhausted' : 'critical';
  if (total < THRESHOLDS.full) return 'normal';
  // A store can be above its budget after a restore. Kubernetes must still update objects to delete them, so existing
  // keys alone never lead beyond `full`.
  const share = total - Math.max(0, (baseBytes + data.liveBytes) / budgetBytes - THRESHOLDS.full);
  if (share >= THRESHOLDS.exhausted) return 'exhausted';
  return share >= THRESHOLDS.critical ? 'critical' : 'full';
}
