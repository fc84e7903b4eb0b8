import { type kv, rpc } from '@kontiki/proto';
import { fromLatin1, toLatin1 } from '@kontiki/std';
import type { Store, StoredKey } from '@kontiki/transfer';
import type { Flags } from '../../command-line/flag.js';
import type { Connected } from '../with-session.js';

const { range, txn } = rpc.KVDefinition.methods;

/** The cluster of a session, for import and export. Its methods throw CallError. */
export function storeOf({ session, settings, limited }: Connected, flags: Flags): Store {
  return {
    async limits() {
      // Older releases of etcd tell their status to root only, and no release tells its limits.
      const [status, auth] = await Promise.all([
        session.call(rpc.MaintenanceDefinition.methods.status, {}, limited).catch(unlessRefused),
        session.call(rpc.AuthDefinition.methods.authStatus, {}, limited).catch(unlessRefused),
      ]);
      const limit = (name: string): number | undefined => status?.limits.find((each) => each.name === name)?.value;
      const maxBytes = limit('max-request-bytes') ?? (flags.number('max-request-bytes') || undefined);
      const { credentials = { token: '' } } = settings;
      return {
        maxRequestBytes: maxBytes && Math.min(maxBytes, settings.maxRequestBytes),
        maxTxnOps: limit('max-txn-ops'),
        freeBytes: status !== undefined && status.dbSizeQuota > 0 ? status.dbSizeQuota - status.dbSizeInUse : undefined,
        isRestricted: auth?.enabled !== false && !('username' in credentials && credentials.username === 'root'),
      };
    },

    async range(from, end, { revision, limit }) {
      const request = { key: fromLatin1(from), rangeEnd: fromLatin1(end), revision, limit };
      const { kvs, more, header } = await session.call(range, request, limited);
      return { kvs: kvs.map(storedKeyOf), hasMore: more, revision: header?.revision ?? 0 };
    },

    async read(keys) {
      const success = keys.map((key) => ({
        request: { $case: 'requestRange' as const, value: { key: fromLatin1(key) } },
      }));
      const { responses } = await session.call(txn, { success }, limited);
      return responses.flatMap(({ response }) =>
        response?.$case === 'responseRange' ? response.value.kvs.map(storedKeyOf) : [],
      );
    },

    async write(puts) {
      const compare = puts.map(({ key, expected }) => ({
        key: fromLatin1(key),
        target: rpc.Compare_CompareTarget.MOD,
        targetUnion: { $case: 'modRevision' as const, value: expected },
      }));
      const success = puts.map(({ key, value, expected }) => ({
        request: {
          $case: 'requestPut' as const,
          value: { key: fromLatin1(key), value: fromLatin1(value), ignoreLease: expected > 0 },
        },
      }));
      return (await session.call(txn, { compare, success }, limited)).succeeded;
    },
  };
}

function unlessRefused(error: Error): undefined {
  if (!/permission denied|code = Unimplemented/.test(error.message)) throw error;
  return undefined;
}

function storedKeyOf({ key, value, modRevision, lease }: kv.KeyValue): StoredKey {
  const id = lease === 0n ? '' : BigInt.asUintN(64, lease).toString(16);
  return { key: toLatin1(key), value: toLatin1(value), modRevision, lease: id };
}
