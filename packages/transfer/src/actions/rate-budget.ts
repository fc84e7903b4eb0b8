import type { Key } from '../bytes.js';
import type { PrefixQuota } from '../store.js';

/** Other writes to a prefix wait for two batches: the one that was applied, and the one that is queued. */
const BATCH_SECONDS = 0.5;

/** How much of the write rates of prefixes one transaction may use, so that it delays other writes only briefly. */
export class RateBudget {
  readonly #quotas: readonly PrefixQuota[];
  readonly #seconds: number;
  readonly #used = new Map<PrefixQuota, { readonly puts: number; readonly bytes: number }>();

  constructor(quotas: readonly PrefixQuota[] = [], seconds: number = BATCH_SECONDS) {
    this.#quotas = quotas.filter(({ maxWrites, maxWriteBytes }) => maxWrites || maxWriteBytes);
    this.#seconds = seconds;
  }

  /**
   * @param value  `undefined` for a delete, which no rate limits
   * @returns whether the write fits into the transaction
   */
  add(key: Key, value: string | undefined): boolean {
    const quota = this.#quotas.find(({ prefix }) => key.startsWith(prefix));
    if (quota === undefined || value === undefined) return true;
    const before = this.#used.get(quota) ?? { puts: 0, bytes: 0 };
    const used = { puts: before.puts + 1, bytes: before.bytes + key.length + value.length };
    this.#used.set(quota, used);
    const fits = (amount: number, perSecond = 0): boolean => perSecond === 0 || amount <= perSecond * this.#seconds;
    return fits(used.puts, quota.maxWrites) && fits(used.bytes, quota.maxWriteBytes);
  }

  /** Begins the next transaction with this write. */
  restart(key: Key, value: string | undefined): void {
    this.#used.clear();
    this.add(key, value);
  }
}
