import type { Key } from '../bytes.js';
import { nameOf } from '../entries.js';
import { TransferError } from '../messages.js';
import type { PrefixQuota } from '../store.js';

/** The parts of a step that decide how it changes the size of a prefix. */
interface Write {
  readonly key: Key;
  readonly value: string | undefined;
  /** The value that is replaced or deleted; absent for a new key, and in plans that only delete. */
  readonly before?: { readonly length: number };
  readonly source?: { readonly key: Key; readonly isRemoved: boolean };
  readonly needs?: readonly Key[];
}

/** Refuses writes that together would grow a prefix beyond its quota, so that none of them is made. @throws TransferError */
export function checkPrefixQuotas(writes: readonly Write[], quotas: readonly PrefixQuota[]): void {
  const excess = excessOf(quotas, usageAfter(writes, quotas));
  if (excess !== undefined) throw excess;
}

/**
 * Orders writes so that each of several transactions fits: those that free room come first if the others need it.
 * @throws TransferError if the others would be refused even then
 */
export function orderForRoom<Item extends Write>(
  writes: readonly Item[],
  quotas: readonly PrefixQuota[],
): readonly Item[] {
  const others = writes.filter((write) => !freesRoom(write));
  if (excessOf(quotas, usageAfter(others, quotas)) === undefined) return writes;
  const freeing = writes.filter(freesRoom);
  checkPrefixQuotas(others, usageAfter(freeing, quotas));
  return [...freeing, ...others];
}

/** Whether a write frees room, and may be taken before the others. */
export function freesRoom({ value, before, needs = [] }: Write): boolean {
  if (needs.length > 0) return false;
  return value === undefined || value.length < (before?.length ?? 0);
}

/** Whether the server has refused a write because its prefix is full. It has checked the permissions before that. */
export function isPrefixFull(error: unknown): boolean {
  return error instanceof Error && error.message.includes('prefix quota exceeded:');
}

function usageAfter(writes: readonly Write[], quotas: readonly PrefixQuota[]): readonly PrefixQuota[] {
  const usages = new Map(quotas.map((quota) => [quota.prefix, { ...quota }]));
  const lengths = new Set(quotas.map(({ prefix }) => prefix.length));
  const add = (sign: 1 | -1, key: Key, value: { readonly length: number } | undefined): void => {
    for (const length of lengths) {
      const usage = usages.get(key.slice(0, length));
      if (usage === undefined || value === undefined) continue;
      usage.keys += sign;
      usage.bytes += sign * (key.length + value.length);
      return;
    }
  };
  for (const { key, value, before, source } of writes) {
    add(1, key, value);
    add(-1, key, before);
    if (source?.isRemoved) add(-1, source.key, value);
  }
  return [...usages.values()];
}

function excessOf(before: readonly PrefixQuota[], after: readonly PrefixQuota[]): TransferError | undefined {
  for (const [at, quota] of before.entries()) {
    for (const [unit, limit] of [
      ['keys', quota.maxKeys],
      ['bytes', quota.maxBytes],
    ] as const) {
      const needed = after[at]![unit];
      if (limit === 0 || needed <= Math.max(limit, quota[unit])) continue;
      return new TransferError('transfer.prefixQuota', {
        prefix: nameOf(quota.prefix),
        flag: `--max-${unit}`,
        limit,
        needed,
      });
    }
  }
  return undefined;
}
