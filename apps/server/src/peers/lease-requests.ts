import {
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  type Routes,
  readingBody,
  type StreamedHttpResponse,
  textResponse,
} from '@kontiki/daemon/http';
import { LeaseError } from '@kontiki/lease';
import { lease, rpc } from '@kontiki/proto';
import { TimeToLiveEncoder, type TimeToLiveResponse } from '../consensus/time-to-live.js';
import { ServerError } from '../errors.js';
import { toRpcError } from '../rpc/calls/errors.js';

/** Lease requests that members forward to the leader, because only the leader knows the remaining time. */
export interface LeasePorts {
  /**
   * Renews a lease. Resolves with its TTL in seconds; 0 if it does not exist. Must reject with ServerError
   * TimeoutWaitAppliedIndex if committed entries are not applied in time, and with LeaseError NOT_PRIMARY if this
   * member does not lead.
   */
  renew(id: bigint, signal: AbortSignal): Promise<number>;
  /** Resolves with undefined if the lease does not exist. Must reject as `renew` does. */
  timeToLive(id: bigint, keys: boolean): Promise<RemainingLease | undefined>;
}

export type RemainingLease = Pick<TimeToLiveResponse, 'TTL' | 'grantedTTL' | 'keys'>;

/** Of the only field of `LeaseInternalResponse`. */
const RESPONSE_TAG = (1 << 3) | 2;
/** A longer response is encoded as the peer reads it. */
const CHUNK_BYTES = 16 * 1024;
const NO_HEADER: rpc.ResponseHeader = { clusterId: 0n, memberId: 0n, revision: 0, raftTerm: 0 };

/** Handles `/leases` (renewals) and `/leases/internal` (remaining time). Requests and responses are protobuf. */
export function leaseHandlers(ports: LeasePorts): Routes {
  return new Map<string, HttpHandler>([
    [
      '/leases',
      protobufHandler(rpc.LeaseKeepAliveRequest, async ({ ID }, signal) => {
        const TTL = await ports.renew(ID, signal);
        return TTL === 0 ? undefined : rpc.LeaseKeepAliveResponse.encode({ header: undefined, ID, TTL }).finish();
      }),
    ],
    [
      '/leases/internal',
      protobufHandler(lease.LeaseInternalRequest, async ({ LeaseTimeToLiveRequest: query }) => {
        const { ID, keys } = query ?? { ID: 0n, keys: false };
        const remaining = await ports.timeToLive(ID, keys);
        if (remaining === undefined) return undefined;
        const encoder = new TimeToLiveEncoder({ header: NO_HEADER, ID, ...remaining }, RESPONSE_TAG);
        return encoder.byteLength <= CHUNK_BYTES ? encoder.take(CHUNK_BYTES) : chunksOf(encoder);
      }),
    ],
  ]);
}

async function* chunksOf(encoder: TimeToLiveEncoder): AsyncGenerator<Uint8Array> {
  for (let chunk = encoder.take(CHUNK_BYTES); chunk.length > 0; chunk = encoder.take(CHUNK_BYTES)) yield chunk;
}

/** @param handle  resolves with the encoded response; `undefined` if the lease does not exist */
function protobufHandler<T>(
  type: { decode(bytes: Uint8Array): T },
  handle: (request: T, signal: AbortSignal) => Promise<Uint8Array | AsyncIterable<Uint8Array> | undefined>,
): HttpHandler {
  return readingBody(async ({ method, body, signal }: HttpRequest): Promise<HttpResponse | StreamedHttpResponse> => {
    if (method !== 'POST') return textResponse(405, 'Method Not Allowed');
    let request: T;
    try {
      request = type.decode(body);
    } catch {
      // The sender has no use for the reason.
      return textResponse(400, 'error unmarshalling request');
    }
    try {
      const response = await handle(request, signal);
      if (response === undefined) return textResponse(404, 'lease not found');
      const head = { status: 200, headers: { 'Content-Type': 'application/protobuf' } };
      return response instanceof Uint8Array ? { ...head, body: response } : { ...head, body: response };
    } catch (error) {
      if (error instanceof LeaseError && error.code === 'NOT_FOUND') return textResponse(404, 'lease not found');
      if (error instanceof ServerError && error.condition === 'TimeoutWaitAppliedIndex') {
        return textResponse(408, 'apply waiting timeout');
      }
      return textResponse(400, toRpcError(error).message);
    }
  });
}
