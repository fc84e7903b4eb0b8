import { DEFAULT_TABLE_BYTES, INDEXING, literal, NOT_INDEXED, TableSizeUpdates } from './literal.js';
import type { Field } from './static-table.js';

const STATIC_FIELDS = 61;
const STATUS_200 = 0x88;
const CONTENT_TYPE_INDEX = 31;
/** Room for all indexed fields: four entries of 213 bytes together. So nothing is ever evicted. */
const NEEDED_TABLE_BYTES = 256;

/** Maximum length of a block without the fields of `encodeFields`. */
export const MAX_FIXED_BLOCK_BYTES = 128;

/** A field that is added to the peer's table when it is first sent, and takes one byte afterwards. */
interface RepeatedField {
  /** With incremental indexing; `plain` without, for peers without a table. */
  readonly indexing: Uint8Array;
  readonly plain: Uint8Array;
}

const CONTENT_TYPE = repeatedField(contentTypeOf(''), CONTENT_TYPE_INDEX);
const ACCEPT_ENCODING = repeatedField({ name: 'grpc-accept-encoding', value: 'identity,gzip' }, 0);
const STATUS_OK = repeatedField({ name: 'grpc-status', value: '0' }, 0);
const NO_MESSAGE = repeatedField({ name: 'grpc-message', value: '' }, 0);

/** Encodes the response headers of one connection, nearly always the same few fields. */
export class ResponseEncoder {
  /** Number of fields in the table; and the number of each repeated field, 0 if it is not in the table. */
  #added = 0;
  #contentType = 0;
  #acceptEncoding = 0;
  #statusOk = 0;
  #noMessage = 0;
  #indexing = true;
  /** Agreed size of the peer's table. */
  #tableBytes: number = DEFAULT_TABLE_BYTES;
  readonly #sizeUpdates = new TableSizeUpdates();

  /** The peer has changed SETTINGS_HEADER_TABLE_SIZE. @see RFC 7541 §4.2 */
  setTableLimit(bytes: number): void {
    const wanted = Math.min(bytes, DEFAULT_TABLE_BYTES);
    if (wanted === this.#tableBytes) return;
    // A table that is too small is emptied and not used, which is simpler than tracking evictions.
    this.#indexing = wanted >= NEEDED_TABLE_BYTES;
    this.#tableBytes = this.#indexing ? wanted : 0;
    if (!this.#indexing) this.#added = this.#contentType = this.#acceptEncoding = this.#statusOk = this.#noMessage = 0;
    this.#sizeUpdates.add(this.#tableBytes);
  }

  /**
   * Headers of a response.
   * @param subtype  follows `application/grpc+` in the content type; at most 32 characters, '' for none
   * @returns the offset after them
   */
  encodeHeaders(into: Uint8Array, at: number, subtype = ''): number {
    let end = this.#sizeUpdates.write(into, at);
    into[end++] = STATUS_200;
    if (subtype === '') {
      end = this.#writeRepeated(CONTENT_TYPE, this.#contentType, into, end);
      if (this.#contentType === 0 && this.#indexing) this.#contentType = ++this.#added;
    } else {
      const bytes = literal(contentTypeOf(subtype), NOT_INDEXED, CONTENT_TYPE_INDEX);
      into.set(bytes, end);
      end += bytes.length;
    }
    end = this.#writeRepeated(ACCEPT_ENCODING, this.#acceptEncoding, into, end);
    if (this.#acceptEncoding === 0 && this.#indexing) this.#acceptEncoding = ++this.#added;
    return end;
  }

  /** Trailers with status OK. Some clients wait for the empty message that gRPC for Go sends. @returns the offset after them */
  encodeOk(into: Uint8Array, at: number): number {
    let end = this.#writeRepeated(STATUS_OK, this.#statusOk, into, this.#sizeUpdates.write(into, at));
    if (this.#statusOk === 0 && this.#indexing) this.#statusOk = ++this.#added;
    end = this.#writeRepeated(NO_MESSAGE, this.#noMessage, into, end);
    if (this.#noMessage === 0 && this.#indexing) this.#noMessage = ++this.#added;
    return end;
  }

  /** Other fields, as literals without indexing. */
  encodeFields(fields: readonly Field[]): Uint8Array {
    const sizes = new Uint8Array(16);
    const parts: Uint8Array[] = [sizes.subarray(0, this.#sizeUpdates.write(sizes, 0))];
    for (const field of fields) parts.push(literal(field, NOT_INDEXED, 0));
    return Buffer.concat(parts);
  }

  #writeRepeated(field: RepeatedField, number: number, into: Uint8Array, at: number): number {
    if (number > 0) {
      into[at] = 0x80 | (STATIC_FIELDS + 1 + this.#added - number);
      return at + 1;
    }
    const bytes = this.#indexing ? field.indexing : field.plain;
    into.set(bytes, at);
    return at + bytes.length;
  }
}

export function contentTypeOf(subtype: string): Field {
  return { name: 'content-type', value: subtype === '' ? 'application/grpc' : `application/grpc+${subtype}` };
}

function repeatedField(field: Field, nameIndex: number): RepeatedField {
  return { indexing: literal(field, INDEXING, nameIndex), plain: literal(field, NOT_INDEXED, nameIndex) };
}
