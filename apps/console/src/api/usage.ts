import { endOfPrefix, type Key, type Rights } from '@kontiki/transfer';
import type { Gateway } from './gateway.js';

/** Some versions of keys. */
export interface Amount {
  readonly count: number;
  readonly bytes: number;
  /** Whether `bytes` is computed from a sample. */
  readonly isEstimate: boolean;
}

export interface Amounts {
  readonly current: Amount;
  /** Replaced and deleted versions. */
  readonly history: Amount;
  /** Within the window. */
  readonly written: Amount;
}

export interface UsageEntry extends Amounts {
  /** `rest`: all keys from `key` on. */
  readonly kind: 'key' | 'folder' | 'rest';
  readonly key: Key;
}

export interface Usage {
  readonly entries: readonly UsageEntry[];
  /** 0: writes are not known. */
  readonly windowSeconds: number;
}

export interface UsageQuery {
  readonly prefix: Key;
  readonly separator: string;
  /** Leaves out the keys before it. */
  readonly from?: Key;
}

/**
 * What the entries of a folder take. If the user may read only some of its keys, the entries are her prefixes in it.
 * @throws GatewayError
 */
export async function readUsage(gateway: Gateway, rights: Rights, query: UsageQuery): Promise<Usage> {
  if (rights.canRead(query.prefix, endOfPrefix(query.prefix))) return measure(gateway, query);
  const entries: UsageEntry[] = [];
  let windowSeconds = 0;
  for (const prefix of rights.readablePrefixes.filter((each) => each.startsWith(query.prefix))) {
    const usage = await measure(gateway, { prefix, separator: query.separator });
    entries.push({ kind: 'folder', key: prefix, ...totalOf(usage.entries) });
    windowSeconds = usage.windowSeconds;
  }
  return { entries, windowSeconds };
}

export function totalOf(entries: readonly Amounts[]): Amounts {
  const sum = (name: keyof Amounts): Amount => ({
    count: entries.reduce((count, entry) => count + entry[name].count, 0),
    bytes: entries.reduce((bytes, entry) => bytes + entry[name].bytes, 0),
    isEstimate: entries.some((entry) => entry[name].isEstimate),
  });
  return { current: sum('current'), history: sum('history'), written: sum('written') };
}

async function measure(gateway: Gateway, { prefix, separator, from = '' }: UsageQuery): Promise<Usage> {
  const request = { prefix: btoa(prefix), separator: btoa(separator), from: btoa(from) };
  const { entries = [], windowMs = 0 } = await gateway.call<UsageBody>('kv/usage', request);
  return {
    entries: entries.map(({ kind, key, current, history, written }) => ({
      kind: kind === undefined ? 'key' : kind === 'FOLDER' ? 'folder' : 'rest',
      key: atob(key),
      current: amountOf(current),
      history: amountOf(history),
      written: amountOf(written),
    })),
    windowSeconds: Number(windowMs) / 1000,
  };
}

function amountOf({ count, bytes, estimated = false }: AmountBody = {}): Amount {
  return { count: Number(count ?? 0), bytes: Number(bytes ?? 0), isEstimate: estimated };
}

interface AmountBody {
  readonly count?: string;
  readonly bytes?: string;
  readonly estimated?: boolean;
}

interface UsageBody {
  readonly entries?: readonly ({ readonly kind?: 'FOLDER' | 'REST'; readonly key: string } & Partial<
    Record<keyof Amounts, AmountBody>
  >)[];
  readonly windowMs?: string;
}
