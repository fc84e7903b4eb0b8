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
}

export function estimatedBytes({ data, fileBytes }: Stored): number {
  return Math.ceil(BASE_BYTES + data.liveBytes + data.historyBytes + fileBytes);
}

/** @param isNearOom  whether the measured memory stays close to the budget, whatever the estimate says */
export function stateOf(stored: Stored, isNearOom: boolean): MemoryState {
  const { budgetBytes, data } = stored;
  const total = estimatedBytes(stored) / budgetBytes;
  if (isNearOom) return total >= THRESHOLDS.exhausted ? 'exhausted' : 'critical';
  if (total < THRESHOLDS.full) return 'normal';
  // A store can be above its budget after a restore. Kubernetes must still update objects to delete them, so existing
  // keys alone never lead beyond `full`.
  const share = total - Math.max(0, (BASE_BYTES + data.liveBytes) / budgetBytes - THRESHOLDS.full);
  if (share >= THRESHOLDS.exhausted) return 'exhausted';
  return share >= THRESHOLDS.critical ? 'critical' : 'full';
}
