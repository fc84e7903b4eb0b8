import { randomFillSync } from 'node:crypto';
import { rpc } from '@kontiki/proto';
import type { Client } from '@kontiki-tools/harness';
import { type EtcdctlOptions, runEtcdctl } from '../etcdctl.js';
import { VALUE_BYTES } from '../key-space.js';
import type { BenchServer } from '../server.js';
import { POD_BYTES } from './kubernetes-objects.js';

/** The timeout for long calls. */
export const PATIENCE = { timeoutMs: 600_000 } as const;

/** A quota that no load reaches: 256 GiB. */
export const LARGE_QUOTA = `--quota-backend-bytes=${2 ** 38}`;

/** The prefix of all keys that `fillLarge` puts. */
export const LARGE_PREFIX = 'large/';
/** The number of keys in one transaction. */
const BATCH = 100;
const TRANSACTIONS_AT_ONCE = 16;
const PUT = rpc.PutRequest.create();

/** The prefix as a range. */
export function largeRange(): { key: Uint8Array; rangeEnd: Uint8Array } {
  return { key: Buffer.from(LARGE_PREFIX, 'latin1'), rangeEnd: Buffer.from('large0', 'latin1') };
}

export function largeKey(index: number): Uint8Array {
  return Buffer.from(`${LARGE_PREFIX}${String(index).padStart(9, '0')}`, 'latin1');
}

/** Puts this many keys with random values, with several transactions in flight, each of many puts. */
export function fillLarge(client: Client, keys: number, valueBytes: number = VALUE_BYTES): Promise<void> {
  return sendTransactions(largeTransactions(keys, valueBytes), async (request) => {
    // The response is not decoded: the client would need more time than the server.
    const { code, details, body } = await client.raw.unary('/etcdserverpb.KV/Txn', request, PATIENCE);
    if (body === undefined) throw new Error(`a transaction was answered with status ${code}: ${details}`);
  });
}

/** The encoded requests of {@link fillLarge}. */
export function* largeTransactions(keys: number, valueBytes: number = VALUE_BYTES): Generator<Uint8Array, void> {
  for (let first = 0; first < keys; first += BATCH) {
    const count = Math.min(BATCH, keys - first);
    const values = randomFillSync(Buffer.allocUnsafe(count * valueBytes));
    const success = Array.from({ length: count }, (_, i) => {
      const value = values.subarray(i * valueBytes, (i + 1) * valueBytes);
      return { request: { $case: 'requestPut' as const, value: { ...PUT, key: largeKey(first + i), value } } };
    });
    yield rpc.TxnRequest.encode({ compare: [], success, failure: [] }).finish();
  }
}

/** Sends encoded transactions, several at a time. */
export async function sendTransactions(
  requests: IterableIterator<Uint8Array>,
  send: (request: Uint8Array) => Promise<unknown>,
): Promise<void> {
  const lane = async (): Promise<void> => {
    for (const request of requests) await send(request);
  };
  await Promise.all(Array.from({ length: TRANSACTIONS_AT_ONCE }, lane));
}

/** Puts values of the size of a pod. */
export function fillGigabytes(client: Client, gigabytes: number): Promise<void> {
  return fillLarge(client, Math.ceil((gigabytes * 1e9) / POD_BYTES), POD_BYTES);
}

/**
 * Saves a snapshot as an operator does: with etcdctl, which receives, checks and writes the file.
 * @param file preferably in memory: the disk may be the server's
 */
export function saveSnapshot({ endpoint }: BenchServer, file: string, options?: EtcdctlOptions): Promise<void> {
  return runEtcdctl(endpoint, ['snapshot', 'save', file], options);
}
