import { fromEtcd, type KeyRange, type PinnedRevision } from '@kontiki/mvcc';
import { PreencodedRangeResponse, rpc } from '@kontiki/proto';
import {
  checkRangePermission,
  checkRangeStream,
  EncodedParts,
  type HeaderField,
  RequestError,
  toRangeOptions,
} from '@kontiki/rules';
import { type Clock, EMPTY } from '@kontiki/std';
import type { Parts } from '../member-parts.js';
import type { RangeScheduler } from './range-scheduler.js';
import type { StreamCall } from './service.js';

/** Approximate size of one response. */
const CHUNK_BYTES = 1024 * 1024;
/**
 * Time for which compaction waits for a client. A slower client can still read the whole range, unless the revision is
 * compacted: then it gets the same error as from etcd.
 */
const PIN_MS = 30_000;

export interface RangeStreamOptions {
  readonly member: Parts<'consensus' | 'store' | 'auth'>;
  readonly headers: HeaderField;
  readonly scheduler: RangeScheduler;
  readonly clock: Clock;
}

type RangeStream = StreamCall<rpc.RangeRequest, rpc.RangeStreamResponse>;

/**
 * Sends a range in several responses, which together are equal to the response of `Range`. All are read at one
 * revision. The next one is read only when the client has read the previous one, so at most two are in memory.
 */
export async function streamRange(
  options: RangeStreamOptions,
  request: rpc.RangeRequest,
  stream: RangeStream,
  maxBytes: number = CHUNK_BYTES,
): Promise<void> {
  const { member, clock } = options;
  checkRangeStream(request);
  if (!request.serializable) await member.consensus.readBarrier();
  if (member.auth.enabled) await stream.admission.admit(checkRangePermission, request);
  const header = options.headers.encode(member.consensus.revision());
  const pinned = member.store.pin(request.revision);
  const timer = clock.after(PIN_MS, () => pinned.release());
  try {
    const isSorted = request.sortTarget !== rpc.RangeRequest_SortTarget.KEY && !request.countOnly;
    if (isSorted) await sendSorted(options, pinned, request, stream, { header, maxBytes });
    else await sendChunks(options.scheduler, pinned, request, stream, { header, maxBytes });
  } finally {
    timer.cancel();
    pinned.release();
  }
}

/** A sort target without an order, which means ascending. etcd sorts each response, and so repeats or omits keys beyond its first. */
async function sendSorted(
  { member, scheduler }: RangeStreamOptions,
  pinned: PinnedRevision,
  request: rpc.RangeRequest,
  stream: RangeStream,
  { header, maxBytes }: { readonly header: Uint8Array; readonly maxBytes: number },
): Promise<void> {
  const range = fromEtcd(request.key, request.rangeEnd);
  // Without an order, only the first keys and one more are sorted.
  const limit = request.limit > 0 ? request.limit + 1 : Number.POSITIVE_INFINITY;
  const result = await scheduler.run(stream.client, async (pause) => {
    const { rest, kvs } = await pinned.rangePart(range, { limit, maxBytes }, undefined, pause);
    if (rest !== undefined && kvs.length < limit) throw new RequestError('RangeStreamSorted');
    return member.store.encoded.rangeInSlices(
      range,
      { ...toRangeOptions(request), revision: pinned.revision },
      undefined,
      pause,
    );
  });
  stream.admission.mustStill(checkRangePermission, request);
  stream.write(toStreamResponse(new PreencodedRangeResponse(header, result)));
}

async function sendChunks(
  scheduler: RangeScheduler,
  pinned: PinnedRevision,
  request: rpc.RangeRequest,
  stream: RangeStream,
  { header, maxBytes }: { readonly header: Uint8Array; readonly maxBytes: number },
): Promise<void> {
  const { client } = stream;
  const { keysOnly, countOnly } = request;
  const range = fromEtcd(request.key, request.rangeEnd);
  const limit = request.limit > 0 ? request.limit : Number.POSITIVE_INFINITY;
  let sent = 0;
  let last: readonly Uint8Array[] = [];
  let remaining: KeyRange | undefined = countOnly ? undefined : range;
  while (remaining !== undefined) {
    const from: KeyRange = remaining;
    const options = { keysOnly, limit: limit - sent, maxBytes };
    const part = await scheduler.run(client, (pause) => pinned.rangePart(from, options, undefined, pause));
    remaining = part.rest;
    sent += part.kvs.length;
    last = part.kvs;
    if (remaining === undefined || sent >= limit) break;
    stream.admission.mustStill(checkRangePermission, request);
    const response = toStreamResponse(new PreencodedRangeResponse(EMPTY, { kvs: last, more: false, count: 0 }));
    if (!stream.write(response)) await stream.drained();
    if (stream.cancelled) return;
  }
  const isComplete = remaining === undefined && !countOnly;
  const count = isComplete ? sent : await scheduler.run(client, (pause) => pinned.count(range, undefined, pause));
  stream.admission.mustStill(checkRangePermission, request);
  stream.write(
    toStreamResponse(new PreencodedRangeResponse(header, { kvs: last, more: remaining !== undefined, count })),
  );
}

function toStreamResponse(response: PreencodedRangeResponse): EncodedParts {
  return new EncodedParts([response.toStreamResponse()]);
}
