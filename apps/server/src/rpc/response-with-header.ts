import type { HeaderField } from '@kontiki/rules';
import type { ResponseFields } from '../apply/waiter.js';
import type { OutgoingMessage } from './service.js';

/** A response that is written as its header followed by its other fields. */
export class ResponseWithHeader implements OutgoingMessage {
  readonly byteLength: number;
  readonly #headers: HeaderField;
  readonly #revision: number;
  readonly #fields: ResponseFields;

  constructor(headers: HeaderField, revision: number, fields: ResponseFields) {
    this.#headers = headers;
    this.#revision = revision;
    this.#fields = fields;
    this.byteLength = headers.byteLength(revision) + fields.byteLength;
  }

  writeTo(into: Uint8Array, start: number): void {
    this.#fields.writeTo(into, this.#headers.write(this.#revision, into, start));
  }
}
