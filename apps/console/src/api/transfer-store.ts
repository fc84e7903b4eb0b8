import { fromBytes, type Store, type StoredKey, toBytes } from '@kontiki/transfer';
import type { Gateway } from './gateway.js';
import type { KeyStore } from './key-store.js';
import type { KeyValue } from './range-response.js';
import type { Rights } from './rights.js';

interface StatusBody {
  readonly dbSizeInUse?: string;
  readonly dbSizeQuota?: string;
  readonly limits?: readonly { readonly name: string; readonly value?: string }[];
}

/** The cluster, for import and export. Its methods throw GatewayError. */
export function transferStore(gateway: Gateway, keys: KeyStore, rights: Rights): Store {
  return {
    async limits() {
      const { limits = [], dbSizeQuota, dbSizeInUse } = await gateway.call<StatusBody>('maintenance/status', {});
      const limit = (name: string): number | undefined =>
        Number(limits.find((each) => each.name === name)?.value) || undefined;
      return {
        maxRequestBytes: limit('max-request-bytes'),
        maxTxnOps: limit('max-txn-ops'),
        freeBytes: Number(dbSizeQuota) > 0 ? Number(dbSizeQuota) - Number(dbSizeInUse ?? 0) : undefined,
        isRestricted: !rights.isRoot,
      };
    },
    async range(from, end, options) {
      const { kvs, count, revision } = await keys.range(from, end, options);
      return { kvs: kvs.map(storedKeyOf), hasMore: count > kvs.length, revision };
    },
    read: async (names) => (await keys.getTogether(names)).map(storedKeyOf),
    async write(puts) {
      const writes = puts.map(({ key, value, expected }) => ({
        type: 'put' as const,
        key,
        value: toBytes(value),
        expected,
      }));
      return (await keys.write(writes)) !== undefined;
    },
  };
}

function storedKeyOf(kv: KeyValue): StoredKey {
  return { ...kv, value: fromBytes(kv.value) };
}
