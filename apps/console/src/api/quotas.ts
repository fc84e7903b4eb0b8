import type { Key } from '@kontiki/transfer';
import type { Gateway } from './gateway.js';

type Limit = 'maxBytes' | 'maxKeys' | 'maxWrites' | 'maxWriteBytes';

/** A limit of 0 means that there is none. */
export interface Quota extends Readonly<Record<Limit | 'bytes' | 'keys', number>> {
  readonly prefix: Key;
  /** `bytes` and `keys` are incomplete. */
  readonly isCounting: boolean;
}

interface QuotasBody {
  readonly quotas?: readonly {
    readonly quota: { readonly prefix: string } & Partial<Record<Limit, string>>;
    readonly bytes?: string;
    readonly keys?: string;
    readonly counting?: boolean;
  }[];
}

/** The quotas of the prefixes that the user may read. It needs no leader. @throws GatewayError */
export async function readQuotas(gateway: Gateway, signal: AbortSignal): Promise<readonly Quota[]> {
  const { quotas = [] } = await gateway.call<QuotasBody>('quota/list', { local: true }, signal);
  return quotas.map(({ quota, bytes = 0, keys = 0, counting = false }) => ({
    prefix: atob(quota.prefix),
    bytes: Number(bytes),
    keys: Number(keys),
    isCounting: counting,
    maxBytes: Number(quota.maxBytes ?? 0),
    maxKeys: Number(quota.maxKeys ?? 0),
    maxWrites: Number(quota.maxWrites ?? 0),
    maxWriteBytes: Number(quota.maxWriteBytes ?? 0),
  }));
}

/** Whether a role is the stored form of a quota. */
export function isQuotaRole(name: string): boolean {
  return /^kontiki-quota:[\w/.%-]+\?generation=[1-9]\d*(?:&max-(?:bytes|keys|writes|write-bytes)=[1-9]\d*)*$/.test(
    name,
  );
}
