import { type kv, rpc } from '@kontiki/proto';
import { Fifo } from '../async/fifo.js';
import type { CallExecutor } from '../calls/call-executor.js';
import type { EtcdError } from '../errors.js';
import type { WatchConsumer, WatchStream } from './stream.js';

/** With so many unread bytes, the watch is paused on the server until all are read. */
const MAX_UNREAD_BYTES = 8 * 2 ** 20;

export interface WatchEnd {
  readonly error: EtcdError;
  /** Present if a server has canceled the watch. */
  readonly response: rpc.WatchResponse | undefined;
}

/**
 * Watches on the client's shared stream, and passes on the responses with events or progress as a server sends them.
 *
 * @param onResponse  called with one at a time
 * @returns why the watch has ended
 * @throws the error of `onResponse`
 */
export async function watchResponses(
  { calls, watches }: { readonly calls: CallExecutor; readonly watches: WatchStream },
  request: Pick<rpc.WatchCreateRequest, 'key' | 'rangeEnd' | 'startRevision' | 'prevKv' | 'progressNotify'>,
  onResponse: (response: rpc.WatchResponse) => Promise<void>,
): Promise<WatchEnd> {
  const { key, rangeEnd, startRevision, prevKv, progressNotify } = request;
  const unread = new Fifo<WatchEnd | { readonly response: rpc.WatchResponse; readonly bytes: number }>();
  let unreadBytes = 0;
  let fragments: { events: kv.Event[]; bytes: number } = { events: [], bytes: 0 };
  let wake = (): void => {};
  const push = (response: rpc.WatchResponse, bytes: number): void => {
    unread.push({ response, bytes });
    unreadBytes += bytes;
    if (unreadBytes >= MAX_UNREAD_BYTES) watches.pause(consumer);
    wake();
  };
  const consumer: WatchConsumer = {
    span: { key, end: rangeEnd },
    fields: { only: undefined, prevKv, progressNotify },
    created: () => {
      fragments = { events: [], bytes: 0 };
    },
    events: (message, { isFragment }, next) => {
      const response = decode(message);
      for (const event of response.events) if (event.kv!.modRevision >= next) fragments.events.push(event);
      fragments.bytes += message.length;
      if (isFragment) return undefined;
      const { events, bytes } = fragments;
      fragments = { events: [], bytes: 0 };
      if (events.length > 0) push({ ...response, events }, bytes);
      return events.at(-1)?.kv?.modRevision;
    },
    progress: (_, message) => push(decode(message), message.length),
    // The client's event `retry` reports it.
    interrupted: () => {},
    ended: (error, message) => {
      unread.push({ error, response: message && decode(message) });
      wake();
    },
  };
  calls.history.readableKey = key;
  watches.add(consumer, startRevision);
  try {
    for (;;) {
      const next = unread.shift();
      if (next === undefined) {
        await new Promise<void>((resolve) => {
          wake = resolve;
          watches.resume(consumer);
        });
        continue;
      }
      if ('error' in next) return next;
      unreadBytes -= next.bytes;
      await onResponse(next.response);
    }
  } finally {
    watches.remove(consumer);
  }
}

/** From a copy, because the transport may reuse its memory before the response is read. */
function decode(message: Uint8Array): rpc.WatchResponse {
  return rpc.WatchResponse.decode(new Uint8Array(message));
}
