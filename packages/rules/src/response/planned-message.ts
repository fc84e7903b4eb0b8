import type { Cursor, Steps } from '@kontiki/mvcc';
import { putFieldHead } from '@kontiki/proto';
import { assert } from '@kontiki/std';

/** A message, or a part of one, that is in memory. */
export interface WholeMessage {
  readonly byteLength: number;
  /** Writes exactly `byteLength` bytes at `at`. */
  writeTo(into: Uint8Array, at: number): void;
}

/** Fields that are read from the store when they are sent. */
export interface StoredFields<Item> {
  readonly byteLength: number;
  /** The items of the cursor, from its position on, must have at least that length. */
  open(): Cursor<Item>;
  encode(item: Item, chunk: ChunkWriter): void;
}

export type Piece = Uint8Array | StoredFields<unknown>;

/** Tag and length of a field. */
const head = new Uint8Array(11);

/** Fills a chunk with items. Of an item that began in an earlier chunk, the bytes that were sent are skipped. */
export class ChunkWriter {
  at = 0;
  readonly #into: Uint8Array;
  #skipped = 0;
  #itemBytes = 0;

  constructor(into: Uint8Array) {
    this.#into = into;
  }

  get isFull(): boolean {
    return this.at === this.#into.length;
  }

  /** The length of the current item, including what was skipped or did not fit. */
  get itemBytes(): number {
    return this.#itemBytes;
  }

  beginItem(sentBytes: number): void {
    this.#skipped = sentBytes;
    this.#itemBytes = 0;
  }

  bytes(bytes: Uint8Array): void {
    const start = Math.min(this.#skipped, bytes.length);
    const length = Math.min(bytes.length - start, this.#into.length - this.at);
    this.#into.set(length === bytes.length ? bytes : bytes.subarray(start, start + length), this.at);
    this.at += length;
    this.#skipped -= start;
    this.#itemBytes += bytes.length;
  }

  /** Writes a tag of one byte, and a length or number. */
  fieldHead(tag: number, value: number): void {
    if (this.#skipped > 0 || this.#into.length - this.at < head.length) {
      return this.bytes(head.subarray(0, putFieldHead(head, 0, tag, value)));
    }
    const start = this.at;
    this.at = putFieldHead(this.#into, start, tag, value);
    this.#itemBytes += this.at - start;
  }

  /** Passes a field of which no byte belongs into this chunk, so that it need not be read. @returns false if one does */
  skipField(tag: number, length: number): boolean {
    const fieldBytes = putFieldHead(head, 0, tag, length) + length;
    if (!this.isFull && this.#skipped < fieldBytes) return false;
    this.#skipped -= Math.min(this.#skipped, fieldBytes);
    this.#itemBytes += fieldBytes;
    return true;
  }

  field(tag: number, bytes: Uint8Array): void {
    this.fieldHead(tag, bytes.length);
    this.bytes(bytes);
  }
}

/** A message whose length is known, and whose bytes are produced in order. It holds one cursor at a time. */
export class PlannedMessage {
  readonly byteLength: number;
  /** What a log may say about the message. */
  readonly summary: unknown;
  readonly #pieces: readonly Piece[];
  #next = 0;
  #cursor: Cursor<unknown> | undefined;
  /** What was sent of the current piece, and of its current item. */
  #pieceBytes = 0;
  #itemBytes = 0;

  constructor(pieces: readonly Piece[], summary?: unknown) {
    this.#pieces = pieces;
    this.summary = summary;
    this.byteLength = pieces.reduce((sum, { byteLength }) => sum + byteLength, 0);
  }

  /** The same message for another reader. Only for the responses of `measureResponse`, which can be read repeatedly. */
  reopen(): PlannedMessage {
    return new PlannedMessage(this.#pieces, this.summary);
  }

  /** Fills `into` with the next bytes. @returns their number, which is smaller only at the end */
  *read(into: Uint8Array): Steps<number> {
    const chunk = new ChunkWriter(into);
    while (!chunk.isFull && this.#next < this.#pieces.length) {
      const piece = this.#pieces[this.#next]!;
      if (piece instanceof Uint8Array) {
        const start = chunk.at;
        chunk.beginItem(this.#pieceBytes);
        chunk.bytes(piece);
        this.#pieceBytes += chunk.at - start;
      } else if (piece.byteLength > 0) {
        this.#cursor ??= piece.open();
        assert(yield* this.#cursor.fill(), 'pinned versions have the length that was measured');
        this.#writeItems(piece, this.#cursor, chunk);
      }
      if (this.#pieceBytes < piece.byteLength) continue;
      this.#next++;
      this.#cursor = undefined;
      this.#pieceBytes = 0;
    }
    return chunk.at;
  }

  #writeItems(piece: StoredFields<unknown>, cursor: Cursor<unknown>, chunk: ChunkWriter): void {
    while (!chunk.isFull && this.#pieceBytes < piece.byteLength) {
      const item = cursor.peek();
      if (item === undefined) return;
      const start = chunk.at;
      chunk.beginItem(this.#itemBytes);
      piece.encode(item, chunk);
      this.#pieceBytes += chunk.at - start;
      this.#itemBytes += chunk.at - start;
      if (this.#itemBytes < chunk.itemBytes) return;
      this.#itemBytes = 0;
      cursor.advance();
    }
  }
}
