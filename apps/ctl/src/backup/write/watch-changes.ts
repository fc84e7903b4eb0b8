/*
 * One revision can delete the whole database, and its watch response then has every previous value. So a response is
 * decoded while it arrives, and only a hash of each previous version is kept.
 *
 * The option `fragment` of a watch would not do: the time that etcd needs for a fragment grows with the square of its
 * events, which is minutes for a delete of 100,000 small keys.
 */
import { kv, rpc } from '@kontiki/proto';
import { VARINT_TRUNCATED, VarintReader } from '@kontiki/std';
import { CallError } from '../../session/call-error.js';
import { hashVersion } from '../hashes.js';
import type { Change } from './source.js';

/** A longer response is decoded in batches of about this size. */
const BATCH_BYTES = 256 * 1024;
const LENGTH_DELIMITED = 2;

/** The result shares no memory with the event, whose bytes are those of a whole response. */
export function toChange({ type, kv: version, prevKv }: kv.Event): Change {
  return {
    type,
    kv: { ...version!, key: Buffer.from(version!.key), value: Buffer.from(version!.value) },
    previous: prevKv && { hash: hashVersion(kv.KeyValue.encode(prevKv).finish()), lease: prevKv.lease },
  };
}

/**
 * Makes one response of those that have arrived together, since concatenated messages are a message. A member sends a
 * response for each revision, and each would cost a write to the backup's temporary file.
 * @param parts  see {@link readChanges}
 */
export function joinResponses(parts: readonly Uint8Array[]): readonly Uint8Array[] {
  const lastEnd = parts.findLastIndex(({ length }) => length === 0);
  return parts.filter(({ length }, i) => length > 0 || i === lastEnd);
}

/**
 * Implements `SourceConnection.watch`.
 * @param parts  of the encoded responses; an empty part ends each response
 * @throws CallError if the member cancels the watch
 */
export async function* readChanges(
  parts: AsyncIterable<Uint8Array>,
  batchBytes: number = BATCH_BYTES,
): AsyncGenerator<readonly Change[], void, undefined> {
  const changes: Change[] = [];
  let held: Uint8Array[] = [];
  let heldBytes = 0;
  let neededBytes = batchBytes;
  for await (const part of parts) {
    const isEnd = part.length === 0;
    if (!isEnd) held.push(part);
    heldBytes += part.length;
    if (!isEnd && heldBytes < neededBytes) continue;
    const bytes = held.length === 1 ? held[0]! : Buffer.concat(held);
    const { end, nextEnd } = isEnd ? { end: bytes.length, nextEnd: 0 } : wholeFields(bytes);
    [held, heldBytes] = [end < bytes.length ? [bytes.subarray(end)] : [], bytes.length - end];
    neededBytes = Math.max(batchBytes, nextEnd - end);
    // Any sequence of whole fields is a message.
    const { canceled, cancelReason, compactRevision, events } = rpc.WatchResponse.decode(bytes.subarray(0, end));
    if (compactRevision > 0) throw new Error(`the cluster has compacted revision ${compactRevision}`);
    if (canceled) throw new CallError(cancelReason);
    for (const event of events) changes.push(toChange(event));
    if (isEnd && changes.length === 0) continue;
    const last = changes.at(-1)?.kv.modRevision;
    yield changes.splice(0, isEnd ? changes.length : changes.findIndex(({ kv }) => kv.modRevision === last));
  }
}

/** @returns where the complete fields of a watch response end, and where the next one does if that is known */
function wholeFields(bytes: Uint8Array): { readonly end: number; readonly nextEnd: number } {
  const varint = new VarintReader();
  for (let end = 0; ; ) {
    const tag = varint.read(bytes, end, bytes.length);
    let nextEnd = tag < 0 ? tag : varint.read64(bytes, varint.end, bytes.length);
    if (nextEnd === VARINT_TRUNCATED) return { end, nextEnd: end };
    if (nextEnd < 0) throw new Error('the member has sent an invalid watch response');
    if ((tag & 7) === LENGTH_DELIMITED) nextEnd += varint.low;
    if (nextEnd > bytes.length) return { end, nextEnd };
    end = nextEnd;
  }
}
