/*
 * The memory that stored data needs, computed from counts that are equal on members with equal data. The costs include
 * the overhead of the allocator and the garbage collector, and were measured with keys in random order.
 */
import type { LeaseTable } from '@kontiki/lease';
import type { MvccStore } from '@kontiki/mvcc';

/** Bytes of memory for one of each. A lease's cost includes its entry in a list of all leases. */
const COSTS = { key: 112, keyByte: 1.3, version: 64, lease: 256, attachedKey: 128, detachingKey: 64 };

export interface DataEstimate {
  /** Existing keys and leases, and `reserveBytes`. Deletes and revocations reduce it. */
  readonly liveBytes: number;
  /** Old versions and deleted keys. Compaction reduces it. */
  readonly historyBytes: number;
  /** Kept free so that one request can delete all keys. */
  readonly reserveBytes: number;
}

export const NO_DATA: DataEstimate = { liveBytes: 0, historyBytes: 0, reserveBytes: 0 };

/**
 * @param factor        multiplies all costs, so that tests can fill a member with few keys
 * @param renewerBytes  what this member remembers of the last renewers of leases, which differs between members
 */
export function estimateData(
  { size, indexSize, deletionBytes }: Pick<MvccStore, 'size' | 'indexSize' | 'deletionBytes'>,
  leases: Pick<LeaseTable, 'size' | 'attachedCount'>,
  factor = 1,
  renewerBytes = 0,
): DataEstimate {
  const { keys, keyBytes, oldVersions } = indexSize;
  const bytesPerKey = COSTS.key + (COSTS.keyByte * keyBytes) / Math.max(1, keys);
  const leaseBytes = leases.size * COSTS.lease + leases.attachedCount * COSTS.attachedKey + renewerBytes;
  const reserveBytes = deletionBytes + leases.attachedCount * COSTS.detachingKey;
  return {
    liveBytes: factor * (size * bytesPerKey + leaseBytes + reserveBytes),
    historyBytes: factor * ((keys - size) * bytesPerKey + oldVersions * COSTS.version),
    reserveBytes: factor * reserveBytes,
  };
}
