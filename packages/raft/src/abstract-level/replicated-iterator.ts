import { AbstractIterator } from 'abstract-level';
import type { CheckedCursor } from '../level/checked-cursor.js';
import { bufferOf, iteratorAborted } from '../level/encodings.js';
import type { CallOptions } from '../node/options.js';

/** Adapts a cursor to `AbstractIterator`, which applies limit, signal and encodings. */
export class ReplicatedIterator extends AbstractIterator<object, Buffer, Buffer> {
  readonly #opened: Promise<CheckedCursor>;
  readonly #check: () => void;
  /** Of a seek that the cursor has not made yet. */
  #target: Buffer | undefined;

  /** @param check  throws if the database may no longer be read */
  constructor(db: object, options: CallOptions, opened: Promise<CheckedCursor>, check: () => void) {
    super(db, options);
    this.#check = check;
    this.#opened = opened.catch((error: unknown) => {
      throw options.signal?.aborted ? iteratorAborted() : error;
    });
    // The first read gets the error.
    this.#opened.catch(() => {});
  }

  async _next(): Promise<Buffer[] | undefined> {
    return (await this._nextv(1))[0];
  }

  async _nextv(size: number): Promise<Buffer[][]> {
    const cursor = await this.#opened;
    this.#check();
    if (this.#target !== undefined) cursor.seek(this.#target);
    this.#target = undefined;
    return (await cursor.nextv(size)).map((entry) => entry.map(bufferOf));
  }

  _seek(target: Buffer): void {
    this.#target = Buffer.from(target);
  }

  async _close(): Promise<void> {
    // Reads report why it could not be opened.
    await (await this.#opened.catch(() => undefined))?.close();
  }
}
