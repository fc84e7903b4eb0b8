import type { Event } from '@kontiki/mvcc';
import type { HeaderField } from '../header.js';
import type { WholeMessage } from '../response/planned-message.js';
import { groupByRevision, type ResponseEvents } from './event-revisions.js';
import { eventsBytes, putEvents } from './watch-response-encoder.js';

/** gRPC's prefix of a message: a flag for compression, and the length in four bytes. */
const PREFIX_BYTES = 5;

/** Encoded responses for the first watcher that got them, each after its gRPC prefix. */
interface Template {
  readonly bytes: Uint8Array;
  readonly idField: Uint8Array;
  /** Where each response has the id. */
  readonly idOffsets: readonly number[];
}

/** The responses of a template, for a watcher whose encoded id has the same length. */
export class FramedResponses implements WholeMessage {
  readonly byteLength: number;
  readonly count: number;
  /** The bytes of the template, if it has the same id. */
  readonly shared: Uint8Array | undefined;
  readonly #template: Template;
  readonly #idField: Uint8Array;

  constructor(template: Template, idField: Uint8Array) {
    this.byteLength = template.bytes.length;
    this.count = template.idOffsets.length;
    this.shared = idField === template.idField ? template.bytes : undefined;
    this.#template = template;
    this.#idField = idField;
  }

  writeTo(into: Uint8Array, at: number): void {
    const { bytes, idOffsets } = this.#template;
    const idField = this.#idField;
    into.set(bytes, at);
    for (const offset of idOffsets) for (let i = 0; i < idField.length; i++) into[at + offset + i] = idField[i]!;
  }
}

/** A batch of the store, divided into responses. */
export class SplitBatch {
  readonly responses: readonly ResponseEvents[];
  /** The encoded length of all events. */
  readonly eventBytes: number;
  readonly #headers: HeaderField;
  /** By the length of the encoded id. */
  readonly #templates: (Template | undefined)[] = [];

  constructor(events: readonly Event[], mergedRevision: number, headers: HeaderField) {
    this.responses = groupByRevision(events, mergedRevision);
    this.eventBytes = eventsBytes(events);
    this.#headers = headers;
  }

  framed(idField: Uint8Array): FramedResponses {
    return new FramedResponses((this.#templates[idField.length] ??= this.#encode(idField)), idField);
  }

  #encode(idField: Uint8Array): Template {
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
    return { bytes, idField, idOffsets };
  }
}
