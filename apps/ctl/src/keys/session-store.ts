import { type DeepPartial, type kv, rpc } from '@kontiki/proto';
import { fromLatin1, toLatin1 } from '@kontiki/std';
import type { Store, StoredKey, Transaction } from '@kontiki/transfer';
import { leaseHexOf, leaseIdOf } from '../formats/lease-hex.js';
import { listQuotas, withRateDelay } from '../session/bulk-writes.js';
import { failedWith } from '../session/error-kinds.js';
import { historyOf } from '../session/replay.js';
import type { Session } from '../session/session.js';

const { range, txn } = rpc.KVDefinition.methods;

export interface StoreOptions {
  readonly limited: { readonly timeoutMs: number };
  /** The largest request that a server accepts if it does not tell; 0 if the user has not said it either. */
  readonly maxRequestBytes: number;
}

/** The cluster of a session, for the actions on many keys. Its methods throw CallError. */
export function storeOf(session: Session, { limited, maxRequestBytes }: StoreOptions): Store {
  const { settings } = session;
  let forWrites = limited;
  return {
    ...historyOf(session, limited),

    async limits() {
      // Older releases of etcd tell their status to root only, and no release tells its limits.
      const [status, auth, quotas] = await Promise.all([
        session.call(rpc.MaintenanceDefinition.methods.status, {}, limited).catch(unlessRefused),
        session.call(rpc.AuthDefinition.methods.authStatus, {}, limited).catch(unlessRefused),
        listQuotas(session, limited),
      ]);
      forWrites = withRateDelay(limited, quotas);
      const limit = (name: string): number | undefined => status?.limits.find((each) => each.name === name)?.value;
      const maxBytes = limit('max-request-bytes') ?? (maxRequestBytes || undefined);
      const { credentials = { token: '' } } = settings;
      return {
        maxRequestBytes: maxBytes && Math.min(maxBytes, settings.maxRequestBytes),
        maxTxnOps: limit('max-txn-ops'),
        freeBytes: status !== undefined && status.dbSizeQuota > 0 ? status.dbSizeQuota - status.dbSizeInUse : undefined,
        prefixQuotas: quotas,
        isRestricted: auth?.enabled !== false && !('username' in credentials && credentials.username === 'root'),
      };
    },

    async range(from, end, options) {
      const request = { key: fromLatin1(from), rangeEnd: fromLatin1(end), ...options };
      const { kvs, more, count, header } = await session.call(range, request, limited);
      return { kvs: kvs.map(storedKeyOf), hasMore: more, count, revision: header?.revision ?? 0 };
    },

    async read(keys, options) {
      const success = keys.map((key) => ({
        request: { $case: 'requestRange' as const, value: { key: fromLatin1(key), ...options } },
      }));
      const { responses } = await session.call(txn, { success }, limited);
      return responses.flatMap(({ response }) =>
        response?.$case === 'responseRange' ? response.value.kvs.map(storedKeyOf) : [],
      );
    },

    async hasLease(id) {
      return (await session.call(rpc.LeaseDefinition.methods.leaseTimeToLive, { ID: leaseIdOf(id) }, limited)).TTL >= 0;
    },

    async write({ conditions, operations }) {
      const compare = conditions.map(({ key, end = '', result, revision }) => ({
        key: fromLatin1(key),
        rangeEnd: fromLatin1(end),
        result: rpc.Compare_CompareResult[result],
        target: rpc.Compare_CompareTarget.MOD,
        targetUnion: { $case: 'modRevision' as const, value: revision },
      }));
      const { succeeded, header } = await session.call(txn, { compare, success: operations.map(requestOf) }, forWrites);
      return succeeded ? header!.revision : undefined;
    },
  };
}

function requestOf(operation: Transaction['operations'][number]): DeepPartial<rpc.RequestOp> {
  const key = fromLatin1(operation.key);
  if (operation.type === 'delete')
    return { request: { $case: 'requestDeleteRange', value: { key, rangeEnd: fromLatin1(operation.end ?? '') } } };
  const { value, lease } = operation;
  const put = { key, value: fromLatin1(value), lease: leaseIdOf(lease), ignoreLease: lease === undefined };
  return { request: { $case: 'requestPut', value: put } };
}

function unlessRefused(error: Error): undefined {
  if (!failedWith(error, 'PermissionDenied', 'unimplemented')) throw error;
  return undefined;
}

function storedKeyOf({ key, value, createRevision, modRevision, lease }: kv.KeyValue): StoredKey {
  return { key: toLatin1(key), value: toLatin1(value), createRevision, modRevision, lease: leaseHexOf(lease) };
}
