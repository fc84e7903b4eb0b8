/*
 * How much memory a member may spend on values that are read repeatedly.
 * See docs/decisions/README.md#the-memory-budget.
 */

const MIB = 2 ** 20;

/** The cache gets a share of the budget beyond `baseBytes`. */
const MAXIMUM = { baseBytes: 512 * MIB, share: 1 / 4, bytes: 2048 * MIB };
/** It grows while the member uses less than the first share of its budget, and is emptied from the second on. */
const MEMBER_LEVELS = { grow: 0.5, release: 0.65 };
/** The same for the memory in use on the machine: without a limit, other programs need the same memory. */
const MACHINE_LEVELS = { grow: 0.7, release: 0.85 };

export interface MemoryUse {
  readonly usedBytes: number;
  readonly totalBytes: number;
}

/**
 * @param cachedBytes  the current size of the cache, which both uses include
 * @param member  what counts against its budget
 * @param machine  without what the system can reclaim; absent if unknown
 */
export function hotCacheLimit(cachedBytes: number, member: MemoryUse, machine?: MemoryUse): number {
  const allowedBy = ({ usedBytes, totalBytes }: MemoryUse, { grow, release }: typeof MEMBER_LEVELS): number =>
    usedBytes >= release * totalBytes ? 0 : cachedBytes + Math.max(0, grow * totalBytes - usedBytes);
  return Math.min(
    Math.max(0, MAXIMUM.share * (member.totalBytes - MAXIMUM.baseBytes)),
    MAXIMUM.bytes,
    allowedBy(member, MEMBER_LEVELS),
    machine === undefined ? Number.POSITIVE_INFINITY : allowedBy(machine, MACHINE_LEVELS),
  );
}
