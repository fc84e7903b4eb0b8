import {
  fromBytes,
  type ReadKeysOptions,
  type Rights,
  type Store,
  type StoredKey,
  type Transaction,
} from '@kontiki/transfer';
import type { Gateway } from './gateway.js';
import { leaseIdOf } from './leases.js';
import { fieldsOf } from './protobuf.js';
import { readQuotas } from './quotas.js';
import { decodeRange, type KeyValue } from './range-response.js';
import { decodeWatch, PROGRESS_REQUEST, type WatchBody, watchRequest } from './watch-messages.js';

interface StatusBody {
  readonly dbSizeInUse?: string;
  readonly dbSizeQuota?: string;
  readonly limits?: readonly { readonly name: string; readonly value?: string }[];
}

/** After this time a member that does not respond is an error. The cluster's own timeouts are shorter. */
const TIMEOUT_MS = 30_000;
/** Values are converted in tasks of this size. */
const SLICE_BYTES = 4 * 2 ** 20;
/** The field `responses` of a `TxnResponse`. */
const RESPONSES = 3;

/**
 * The cluster, for the actions on many keys. Its methods throw GatewayError.
 * @param serializable  reads what the member has, also without a leader. Only for an export
 */
export function transferStore(gateway: Gateway, rights: Rights, serializable = false): Store {
  const timeout = (): AbortSignal => AbortSignal.timeout(TIMEOUT_MS);
  // Fails at once instead of waiting for a leader.
  const message = (method: string, request: object): Promise<Uint8Array<ArrayBuffer>> =>
    gateway.message(method, request, timeout(), serializable ? {} : { hasleader: 'true' });
  const fieldsFor = ({ revision = 0, keysOnly = false }: ReadKeysOptions): object => ({
    revision: String(revision),
    keys_only: keysOnly,
    serializable,
  });
  return {
    async limits() {
      const status = await gateway.call<StatusBody>('maintenance/status', {}, timeout());
      const { limits = [], dbSizeQuota, dbSizeInUse } = status;
      const limit = (name: string): number | undefined =>
        Number(limits.find((each) => each.name === name)?.value) || undefined;
      return {
        maxRequestBytes: limit('max-request-bytes'),
        maxTxnOps: limit('max-txn-ops'),
        freeBytes: Number(dbSizeQuota) > 0 ? Number(dbSizeQuota) - Number(dbSizeInUse ?? 0) : undefined,
        prefixQuotas: await readQuotas(gateway, timeout()).catch(() => []),
        ...rights.limits,
      };
    },
    async range(from, end, options) {
      const request = { key: btoa(from), range_end: btoa(end), limit: String(options.limit), ...fieldsFor(options) };
      const { kvs, count, revision } = decodeRange(await message('kv/range', request));
      return { kvs: await storedKeysOf(kvs), hasMore: count > kvs.length, count, revision };
    },
    async read(keys, options = {}) {
      const success = keys.map((key) => ({ request_range: { key: btoa(key), ...fieldsFor(options) } }));
      const responses = [...fieldsOf(await message('kv/txn', { success }))].filter(
        ({ number }) => number === RESPONSES,
      );
      const ranges = responses.flatMap(({ value }) => [...fieldsOf(value as Uint8Array<ArrayBuffer>)]);
      return storedKeysOf(ranges.flatMap(({ value }) => decodeRange(value as Uint8Array<ArrayBuffer>).kvs));
    },
    async hasLease(id) {
      const request = { ID: leaseIdOf(id) };
      return (await gateway.call<{ readonly TTL?: string }>('lease/timetolive', request, timeout())).TTL !== '-1';
    },
    write: (transaction) => transact(gateway, transaction),
    async *watch({ from, end }, first, signal = new AbortController().signal) {
      const request = watchRequest(from, end, first);
      for await (const response of gateway.exchange<WatchBody>('watch', request, signal, () => PROGRESS_REQUEST)) {
        const { events, ...revisions } = decodeWatch(response);
        const changes = events.map(({ type, kv: { key, modRevision, version, value } }) => {
          const kind = type === 'delete' ? 'deleted' : version === 1 ? 'created' : 'changed';
          return { key, revision: modRevision, kind, size: value.length, start: '' } as const;
        });
        yield { changes, ...revisions };
      }
    },
  };
}

/** {@link Store.write}. @throws GatewayError */
export async function transact(gateway: Gateway, { conditions, operations }: Transaction): Promise<number | undefined> {
  const compare = conditions.map(({ key, end = '', result, revision }) => ({
    key: btoa(key),
    range_end: btoa(end),
    target: 'MOD',
    result,
    mod_revision: String(revision),
  }));
  const success = operations.map((operation) => {
    const key = btoa(operation.key);
    if (operation.type === 'delete') return { request_delete_range: { key, range_end: btoa(operation.end ?? '') } };
    const { value, lease } = operation;
    const leased = lease === undefined ? { ignore_lease: true } : lease !== '' && { lease: leaseIdOf(lease) };
    return { request_put: { key, value: btoa(value), ...leased } };
  });
  const { succeeded, header } = await gateway.call<{
    readonly header: { readonly revision: string };
    readonly succeeded?: boolean;
  }>('kv/txn', { compare, success }, AbortSignal.timeout(TIMEOUT_MS));
  return succeeded ? Number(header.revision) : undefined;
}

async function storedKeysOf(kvs: readonly KeyValue[]): Promise<readonly StoredKey[]> {
  const stored: StoredKey[] = [];
  let bytes = 0;
  for (const kv of kvs) {
    stored.push({ ...kv, value: fromBytes(kv.value) });
    bytes += kv.value.length;
    if (bytes < SLICE_BYTES) continue;
    bytes = 0;
    await new Promise((resolve) => setTimeout(resolve));
  }
  return stored;
}
