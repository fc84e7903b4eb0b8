import type { Event } from '@kontiki/mvcc';
import type { HeaderField } from '../header.js';
import { groupByRevision, type ResponseEvents } from './event-revisions.js';
import { eventsBytes, putEvents } from './watch-response-encoder.js';

/** gRPC's prefix of a message: a flag for compression, and the length in four bytes. */
const PREFIX_BYTES = 5;

/** Encoded responses for one watcher, each after its gRPC prefix. */
export class FramedResponses {
  readonly bytes: Uint8Array;
  readonly #idField: Uint8Array;
  /** Where each response has the id of the watcher. */
  readonly #idOffsets: readonly number[];

  constructor(bytes: Uint8Array, idField: Uint8Array, idOffsets: readonly number[]) {
    this.bytes = bytes;
    this.#idField = idField;
    this.#idOffsets = idOffsets;
  }

  get count(): number {
    return this.#idOffsets.length;
  }

  /** The same responses for a watcher whose encoded id has the same length. */
  withId(idField: Uint8Array): FramedResponses {
    if (idField === this.#idField) return this;
    const bytes = this.bytes.slice();
    for (const offset of this.#idOffsets) for (let i = 0; i < idField.length; i++) bytes[offset + i] = idField[i]!;
    return new FramedResponses(bytes, idField, this.#idOffsets);
  }
}

/** A batch of the store, divided into responses. */
export class SplitBatch {
  readonly responses: readonly ResponseEvents[];
  /** The encoded length of all events. */
  readonly eventBytes: number;
  readonly #headers: HeaderField;
  /** By the length of the encoded id. */
  readonly #framed: (FramedResponses | undefined)[] = [];

  constructor(events: readonly Event[], mergedRevision: number, headers: HeaderField) {
    this.responses = groupByRevision(events, mergedRevision);
    this.eventBytes = eventsBytes(events);
    this.#headers = headers;
  }

  framed(idField: Uint8Array): FramedResponses {
    return (this.#framed[idField.length] ??= this.#encode(idField)).withId(idField);
  }

  #encode(idField: Uint8Array): FramedResponses {
    let length = this.eventBytes;
    for (const { revision } of this.responses)
      length += PREFIX_BYTES + this.#headers.byteLength(revision) + idField.length;
    const bytes = new Uint8Array(length);
    const view = new DataView(bytes.buffer);
    const idOffsets: number[] = [];
    let start = 0;
    for (const { revision, events } of this.responses) {
      const idOffset = this.#headers.write(revision, bytes, start + PREFIX_BYTES);
      idOffsets.push(idOffset);
      for (let i = 0; i < idField.length; i++) bytes[idOffset + i] = idField[i]!;
      const end = putEvents(bytes, idOffset + idField.length, events);
      view.setUint32(start + 1, end - start - PREFIX_BYTES);
      start = end;
    }
    return new FramedResponses(bytes, idField, idOffsets);
  }
}
