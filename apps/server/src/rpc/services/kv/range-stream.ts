import { RpcError } from '@kontiki/daemon/grpc';
import { type Cursor, fromEtcd, type RangeItem, type Steps } from '@kontiki/mvcc';
import { bytesFieldBytes, errors, PreencodedRangeResponse, putBytesField, type rpc } from '@kontiki/proto';
import { RangeResponseTag } from '@kontiki/proto/tags';
import { EncodedParts, type HeaderField, RequestError, toRangeOptions } from '@kontiki/rules';
import { checkRangePermission, checkRangeStream } from '@kontiki/rules/internal';
import { EMPTY } from '@kontiki/std';
import type { Parts } from '../../../member-parts.js';
import { RELEASE_TEXTS } from '../../../reads/compaction-holds.js';
import type { PlanSender } from '../../../reads/plan-sender.js';
import type { RangeScheduler } from '../../../reads/range-scheduler.js';
import type { StreamCall } from '../../service.js';

/** Approximate size of one response. */
const CHUNK_BYTES = 1024 * 1024;
/** Entries are copied into blocks of this size. */
const BLOCK_BYTES = 64 * 1024;

export interface RangeStreamOptions {
  readonly member: Parts<'consensus' | 'store' | 'auth'>;
  readonly headers: HeaderField;
  readonly scheduler: RangeScheduler;
  readonly plans: Pick<PlanSender, 'holds'>;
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
  const { member, scheduler, plans } = options;
  checkRangeStream(request);
  if (!request.serializable) await member.consensus.readBarrier();
  if (member.auth.enabled) await stream.admission.admit(checkRangePermission, request);
  while (member.store.paused !== undefined) await member.store.paused;
  const header = options.headers.encode(member.consensus.revision());
  const { planned } = member.store;
  const selection = planned.range(fromEtcd(request.key, request.rangeEnd), toRangeOptions(request));
  const reader = planned.reader(selection.revision);
  reader.pin();
  let failure: Error | undefined;
  let stopWaiting: (() => void) | undefined;
  const hold = plans.holds.limit({
    isInTheWay: () => reader.isInTheWay,
    waitsForClient: () => stopWaiting !== undefined,
    release(reason) {
      // A stalled client gets the error of etcd, whose compaction does not wait for it at all.
      failure =
        reason === 'stalled'
          ? new RequestError('Compacted')
          : new RpcError(errors.GrpcCode.Unavailable, RELEASE_TEXTS[reason].client);
      reader.release();
      // While this function waits, it keeps a replaced index in memory.
      if (reason === 'blocks the member') stopWaiting?.();
    },
  });
  const check = (): void => {
    if (failure !== undefined) throw failure;
  };
  const drained = async (): Promise<void> => {
    await new Promise<void>((resolve) => {
      stopWaiting = resolve;
      void stream.drained().then(resolve);
    });
    stopWaiting = undefined;
  };
  const run = <T>(steps: Steps<T>): Promise<T> =>
    scheduler.run(stream.client, (pause) => reader.run(steps, pause, check));
  const send = (response: PreencodedRangeResponse): boolean => {
    stream.admission.mustStill(checkRangePermission, request);
    const encoded = response.toStreamResponse();
    hold.progressed(encoded.byteLength);
    return stream.write(new EncodedParts([encoded]));
  };
  try {
    const { plan } = selection;
    const counted = { ...selection, plan: { ...plan, countOnly: true } };
    const { count } = await run(reader.measure(counted, { packs: false, held: { heldBytes: 0 }, maxHeldBytes: 0 }));
    const cursor = reader.entries(selection, { packs: false, mayRepeat: true });
    while (!stream.cancelled) {
      const { kvs, isLast } = await run(nextEntries(cursor, maxBytes));
      if (isLast)
        return void send(
          new PreencodedRangeResponse(header, { kvs, more: !plan.countOnly && count > plan.limit, count }),
        );
      if (!send(new PreencodedRangeResponse(EMPTY, { kvs, more: false, count: 0 }))) await drained();
    }
  } finally {
    hold.cancel();
    reader.release();
  }
}

/** Copies entries until they have `maxBytes`. @param cursor  of entries that are not packed */
function* nextEntries(
  cursor: Cursor<RangeItem>,
  maxBytes: number,
): Steps<{ readonly kvs: readonly RangeItem[]; readonly isLast: boolean }> {
  const kvs: RangeItem[] = [];
  let block: Uint8Array = EMPTY;
  let used = 0;
  for (let bytes = 0; ; cursor.advance()) {
    const entry = (cursor.peek() ?? ((yield* cursor.fill()) ? cursor.peek() : undefined)) as Uint8Array | undefined;
    if (entry === undefined || bytes >= maxBytes) {
      return { kvs: [...kvs, { fields: block.subarray(0, used) }], isLast: entry === undefined };
    }
    const length = bytesFieldBytes(entry.length);
    if (used + length > block.length) {
      kvs.push({ fields: block.subarray(0, used) });
      [block, used] = [new Uint8Array(Math.max(BLOCK_BYTES, length)), 0];
    }
    used = putBytesField(block, used, RangeResponseTag.kvs, entry);
    bytes += entry.length;
  }
}
