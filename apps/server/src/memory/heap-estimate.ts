/*
 * V8 ends a process whose heap reaches a limit of its own. If that limit is below the budget, it is a second budget, for
 * the part of the data that lives in the heap.
 */
import type { LeaseTable } from '@kontiki/lease';
import type { MvccStore } from '@kontiki/mvcc';
import type { DataEstimate } from './estimate.js';

/** The program, and the objects of requests in progress. */
export const HEAP_BASE_BYTES: number = 24 * 2 ** 20;

/** Bytes of the heap for one of each. A key has a share of its leaf, and one key of each leaf is also in a branch. */
const COSTS = { key: 32, keyByte: 1 / 24, keyString: 28, version: 4, listedVersion: 20, lease: 96, attachedKey: 160 };
/** So many older versions of a key can be in a plain array. */
const MAX_LISTED_VERSIONS = 64;

/** The limit of the heap if it can be reached before the budget; otherwise `undefined`. */
export function bindingHeapLimit(
  heapLimitBytes: number | undefined,
  budgetBytes: number = Number.POSITIVE_INFINITY,
): number | undefined {
  return heapLimitBytes !== undefined && heapLimitBytes < budgetBytes ? heapLimitBytes : undefined;
}

/** What the index may hold as strings. It keeps further keys outside the heap, so a member opens any number of them. */
export function keyHeapBytesOf(heapLimitBytes: number): number {
  return Math.max(0, heapLimitBytes - HEAP_BASE_BYTES) / 3;
}

/** Like `estimateData`, for the heap. A delete needs no reserve there. */
export function estimateHeap(
  { size, indexSize }: Pick<MvccStore, 'size' | 'indexSize'>,
  leases: Pick<LeaseTable, 'size' | 'attachedCount' | 'attachedKeyBytes'>,
  heapLimitBytes: number,
  renewerBytes = 0,
): DataEstimate {
  const { keys, keyBytes, oldVersions } = indexSize;
  const stringBytes = Math.min(keyBytes + keys * COSTS.keyString, keyHeapBytesOf(heapLimitBytes));
  const bytesPerKey = COSTS.key + (COSTS.keyByte * keyBytes + stringBytes) / Math.max(1, keys);
  const attachedBytes = leases.attachedCount * COSTS.attachedKey + leases.attachedKeyBytes;
  const versionBytes =
    oldVersions * COSTS.version + Math.min(oldVersions, keys * MAX_LISTED_VERSIONS) * COSTS.listedVersion;
  return {
    liveBytes: size * bytesPerKey + leases.size * COSTS.lease + attachedBytes + renewerBytes,
    historyBytes: (keys - size) * bytesPerKey + versionBytes,
    reserveBytes: 0,
  };
}
