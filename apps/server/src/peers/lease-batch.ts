/*
 * Renewals of many leases in one request to the leader, which etcd does not have. The request has a lease id in each 8
 * bytes, big-endian, and the response the TTL of each in seconds: 0 if the lease must be renewed by `/leases`. The query
 * parameter `auth` is the auth revision at which the sender admitted the renewals; the leader responds with 409 if it
 * has another. `from` and `term` are the sender's hexadecimal id and its term, which can save a round of heartbeats.
 */
import { type HttpHandler, type HttpResponse, readingBody, textResponse } from '@kontiki/daemon/http';
import type { BatchSender } from '../consensus/leader-leases.js';
import { isStaleAuth } from '../consensus/lease-forwarder.js';
import { toRpcError } from '../rpc/calls/errors.js';

export const LEASE_BATCH_PATH = '/leases/batch';
export const STALE_AUTH_STATUS = 409;

const ITEM_BYTES = 8;
/** Twice what a follower sends. */
const MAX_LEASES = 8192;

type Ttls = readonly (number | undefined)[];

/** @param renew  resolves with the TTL of each lease, or `undefined` for one that needs a request of its own */
export function leaseBatchHandler(
  renew: (ids: readonly bigint[], authRevision?: number, sender?: BatchSender) => Promise<Ttls>,
): HttpHandler {
  return readingBody(
    async ({ method, query, body }): Promise<HttpResponse> => {
      if (method !== 'POST') return textResponse(405, 'Method Not Allowed');
      if (body.length % ITEM_BYTES !== 0) return textResponse(400, 'error unmarshalling request');
      try {
        const authRevision = query.has('auth') ? Number(query.get('auth')) : undefined;
        const renewed = await renew(decodeItems(body), authRevision, parseSender(query));
        const ttls = renewed.map((ttlSeconds) => BigInt(ttlSeconds ?? 0));
        return { status: 200, headers: { 'Content-Type': 'application/octet-stream' }, body: encodeIds(ttls) };
      } catch (error) {
        if (isStaleAuth(error)) return textResponse(STALE_AUTH_STATUS, toRpcError(error).message);
        // Not 400 as for one renewal: the sender takes that for a leader that does not know batches.
        return textResponse(503, toRpcError(error).message);
      }
    },
    { maxBodyBytes: MAX_LEASES * ITEM_BYTES },
  );
}

/** The path of a request, with its query. */
export function leaseBatchTarget(authRevision: number | undefined, sender: BatchSender | undefined): string {
  const query = authRevision === undefined ? [] : [`auth=${authRevision}`];
  if (sender !== undefined) query.push(`from=${sender.id.toString(16)}`, `term=${sender.term}`);
  return query.length === 0 ? LEASE_BATCH_PATH : `${LEASE_BATCH_PATH}?${query.join('&')}`;
}

function parseSender(query: URLSearchParams): BatchSender | undefined {
  const from = query.get('from') ?? '';
  return /^[0-9a-f]{1,16}$/.test(from) ? { id: BigInt(`0x${from}`), term: Number(query.get('term')) } : undefined;
}

export function encodeIds(ids: readonly bigint[]): Uint8Array {
  const view = new DataView(new ArrayBuffer(ids.length * ITEM_BYTES));
  for (const [i, id] of ids.entries()) view.setBigInt64(i * ITEM_BYTES, id);
  return new Uint8Array(view.buffer);
}

/** @returns undefined unless the bytes are `count` TTLs */
export function decodeTtls(bytes: Uint8Array, count: number): Ttls | undefined {
  if (bytes.length !== count * ITEM_BYTES) return undefined;
  return decodeItems(bytes).map((ttlSeconds) => (ttlSeconds > 0n ? Number(ttlSeconds) : undefined));
}

function decodeItems(bytes: Uint8Array): bigint[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return Array.from({ length: bytes.length / ITEM_BYTES }, (_, i) => view.getBigInt64(i * ITEM_BYTES));
}
