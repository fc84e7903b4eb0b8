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
}

/** Refuses writes that together would grow a prefix beyond its quota, so that none of them is made. @throws TransferError */
export function checkPrefixQuotas(writes: readonly Write[], quotas: readonly PrefixQuota[]): void {
  const growths = new Map(quotas.map(({ prefix }) => [prefix, { keys: 0, bytes: 0 }]));
  const lengths = new Set(quotas.map(({ prefix }) => prefix.length));
  const add = (sign: 1 | -1, key: Key, value: { readonly length: number } | undefined): void => {
    for (const length of lengths) {
      const growth = growths.get(key.slice(0, length));
      if (growth === undefined || value === undefined) continue;
      growth.keys += sign;
      growth.bytes += sign * (key.length + value.length);
      return;
    }
  };
  for (const { key, value, before, source } of writes) {
    add(1, key, value);
    add(-1, key, before);
    if (source?.isRemoved) add(-1, source.key, value);
  }
  for (const { prefix, keys, bytes, maxKeys, maxBytes } of quotas) {
    const check = (flag: string, used: number, growth: number, limit: number): void => {
      if (limit === 0 || growth <= 0 || used + growth <= limit) return;
      throw new TransferError('transfer.prefixQuota', { prefix: nameOf(prefix), flag, limit, needed: used + growth });
    };
    check('--max-keys', keys, growths.get(prefix)!.keys, maxKeys);
    check('--max-bytes', bytes, growths.get(prefix)!.bytes, maxBytes);
  }
}
