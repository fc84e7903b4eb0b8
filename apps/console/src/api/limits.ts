import type { Store } from '@kontiki/transfer';

/** What one transaction may have. */
export interface TxnLimits {
  readonly maxOps: number;
  /** Of its keys and values, with {@link OPERATION_BYTES} for each write. */
  readonly maxBytes: number;
}

/** Upper bounds of what the encoding adds to a write with its condition, and to a transaction with its user. */
export const OPERATION_BYTES = 56;
const REQUEST_BYTES = 256;

/** Those of the member, or else etcd's defaults. @throws GatewayError */
export async function readTxnLimits(store: Pick<Store, 'limits'>): Promise<TxnLimits> {
  const { maxTxnOps = 128, maxRequestBytes = 1.5 * 2 ** 20 } = await store.limits();
  return { maxOps: maxTxnOps, maxBytes: maxRequestBytes - REQUEST_BYTES };
}
