import { varintSize } from '@kontiki/std';
import { PutResponseTag, ResponseHeaderTag, ResponseOpTag, TxnResponseTag } from '../gen/tags.js';
import { putFieldHead } from './fields.js';

/** A tag with a value or a length of one byte. */
const HEAD_BYTES = 2;

/** The fields of a TxnResponse without its header: `succeeded`, and the response of one put with its revision. */
export class SucceededPutFields {
  readonly byteLength: number;
  readonly #revision: number;

  constructor(revision: number) {
    this.#revision = revision;
    this.byteLength = 4 * HEAD_BYTES + 1 + varintSize(revision);
  }

  writeTo(into: Uint8Array, start: number): void {
    // Each message is the last field of the one around it, so all have the same end.
    const end = start + this.byteLength;
    let at = putFieldHead(into, start, TxnResponseTag.succeeded, 1);
    at = putFieldHead(into, at, TxnResponseTag.responses, end - at - HEAD_BYTES);
    at = putFieldHead(into, at, ResponseOpTag.responsePut, end - at - HEAD_BYTES);
    at = putFieldHead(into, at, PutResponseTag.header, end - at - HEAD_BYTES);
    putFieldHead(into, at, ResponseHeaderTag.revision, this.#revision);
  }
}
