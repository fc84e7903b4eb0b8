/*
 * One revision can delete the whole database, and its watch response then has every previous value. So a response is
 * decoded while it arrives, and only a hash of each previous version is kept.
 */
import { kv } from '@kontiki/proto';
import { CallError } from '../../session/call-error.js';
import { decodeInBatches } from '../../session/watch-batches.js';
import { hashVersion } from '../hashes.js';
import type { Change } from './source.js';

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
  batchBytes?: number,
): AsyncGenerator<readonly Change[], void, undefined> {
  const changes: Change[] = [];
  for await (const { response, isEnd } of decodeInBatches(parts, batchBytes)) {
    const { canceled, cancelReason, compactRevision, events } = response;
    if (compactRevision > 0) throw new Error(`the cluster has compacted revision ${compactRevision}`);
    if (canceled) throw new CallError(cancelReason);
    for (const event of events) changes.push(toChange(event));
    if (isEnd && changes.length === 0) continue;
    const last = changes.at(-1)?.kv.modRevision;
    yield changes.splice(0, isEnd ? changes.length : changes.findIndex(({ kv }) => kv.modRevision === last));
  }
}
