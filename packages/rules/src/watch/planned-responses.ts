import type { Cursor, EventItem, PlannedEvents, PlanReader, Steps } from '@kontiki/mvcc';
import { bytesFieldBytes, numberFieldBytes } from '@kontiki/proto';
import { EventTag, WatchResponseTag } from '@kontiki/proto/tags';
import { EMPTY } from '@kontiki/std';
import { type ChunkWriter, PlannedMessage, type StoredFields } from '../response/planned-message.js';
import { DELETE, FRAGMENT } from './watch-response-encoder.js';

export interface PlannedResponsesOptions {
  readonly reader: PlanReader;
  /** The encoded fields before the events: header and id. */
  readonly head: readonly Uint8Array[];
  /** As for `WatchResponseEncoder.fragments`; infinite for a watcher that accepts no fragments. */
  readonly fragmentBytes: number;
  /** Called with the number of events of each response. */
  count(events: number): void;
}

/** Sees the content of a response while it is measured. */
interface ResponseObserver {
  event(event: EventItem): void;
  /** Gets the encoded fields other than the events. */
  head(fields: readonly Uint8Array[]): void;
}

/** The responses with the events of one large revision: a single one, or its fragments. */
export class PlannedResponses {
  readonly reader: PlanReader;
  /** Of the puts. A watcher that is behind has read them into memory to get here. */
  readonly putBytes: number;
  readonly #options: PlannedResponsesOptions;
  /** The first is one response ahead of the second. */
  readonly #measured: Cursor<EventItem>;
  readonly #sent: Cursor<EventItem>;

  constructor(planned: PlannedEvents, options: PlannedResponsesOptions) {
    this.reader = options.reader;
    this.#options = options;
    const puts = planned.changes.filter(({ type }) => type === 'put');
    this.putBytes = puts.reduce((sum, put) => sum + put.withoutPrevious().encodedKv.length, 0);
    this.#measured = options.reader.events(planned);
    this.#sent = options.reader.events(planned);
  }

  /** Measures the next response. The one before must have been read completely. @returns `undefined` at the end */
  *next(observer?: ResponseObserver): Steps<PlannedMessage | undefined> {
    const { head, fragmentBytes, count } = this.#options;
    const maxBytes = head.reduce((room, { length }) => room - length, fragmentBytes);
    const cursor = this.#measured;
    let byteLength = 0;
    let events = 0;
    let isFragment = false;
    while (!isFragment && (yield* cursor.fill())) {
      for (let event = cursor.peek(); event !== undefined; event = cursor.peek()) {
        const bytes = bytesFieldBytes(lengthOf(event));
        isFragment = events > 0 && byteLength + bytes >= maxBytes;
        if (isFragment) break;
        byteLength += bytes;
        events++;
        observer?.event(event);
        cursor.advance();
      }
    }
    if (events === 0) return undefined;
    count(events);
    const fields: StoredFields<EventItem> = { byteLength, open: () => this.#sent, encode };
    const before = [...head, isFragment ? FRAGMENT : EMPTY];
    observer?.head(before);
    return new PlannedMessage([...before, fields]);
  }
}

function lengthOf({ type, kvBytes, prevKvBytes }: EventItem): number {
  const previousBytes = prevKvBytes === undefined ? 0 : bytesFieldBytes(prevKvBytes);
  return (type === 'put' ? 0 : numberFieldBytes(DELETE)) + bytesFieldBytes(kvBytes) + previousBytes;
}

function encode(event: EventItem, chunk: ChunkWriter): void {
  chunk.fieldHead(WatchResponseTag.events, lengthOf(event));
  if (event.type === 'delete') chunk.fieldHead(EventTag.type, DELETE);
  if (!chunk.skipField(EventTag.kv, event.kvBytes)) chunk.field(EventTag.kv, event.encodedKv);
  if (event.prevKvBytes !== undefined && !chunk.skipField(EventTag.prevKv, event.prevKvBytes))
    chunk.field(EventTag.prevKv, event.encodedPrevKv!);
}
