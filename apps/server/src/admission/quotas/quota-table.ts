import type { Key } from '@kontiki/mvcc';
import type { Parts } from '../../member-parts.js';
import { Account } from './account.js';
import { decodeRecord, effectiveRecords, type Limits, type QuotaRecord } from './records.js';

const NO_LIMITS: Limits = { maxBytes: 0, maxKeys: 0, maxWrites: 0, maxWriteBytes: 0 };

/** The quotas that the roles of this member describe. It follows their changes, also those by a snapshot. */
export class QuotaTable {
  readonly #member: Parts<'auth' | 'store'>;
  #records: ReadonlyMap<string, QuotaRecord> = new Map();
  #accounts: readonly Account[] = [];

  constructor(member: Parts<'auth' | 'store'>) {
    this.#member = member;
    member.auth.onChange(() => this.#load());
    this.#load();
  }

  /** In the order of their prefixes. */
  get accounts(): readonly Account[] {
    return this.#accounts;
  }

  /** Including those that do not apply. */
  get records(): readonly QuotaRecord[] {
    return [...this.#records.values()];
  }

  accountOf(key: Key): Account | undefined {
    const at = this.#member.store.totals.indexOf(key);
    return at < 0 ? undefined : this.#accounts[at];
  }

  #load(): void {
    const records = new Map<string, QuotaRecord>();
    for (const role of this.#member.auth.roleNames()) {
      const record = this.#records.get(role) ?? decodeRecord(role);
      if (record !== undefined) records.set(role, record);
    }
    this.#records = records;
    const effective = effectiveRecords(records.values());
    const totals = this.#member.store.totals.track(effective.map(({ prefix }) => prefix));
    const before = new Map(this.#accounts.map((account) => [account.prefix, account]));
    this.#accounts = effective.map(({ prefix, limits }, at) => {
      const account = before.get(prefix) ?? new Account(prefix, totals[at]!, limits);
      before.delete(prefix);
      account.change(limits);
      return account;
    });
    for (const removed of before.values()) removed.change(NO_LIMITS);
  }
}
