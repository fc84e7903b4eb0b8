import { AbstractIterator } from 'abstract-level';
import type { CheckedCursor } from '../level/checked-cursor.js';
import { bufferOf } from '../level/encodings.js';

/** Adapts a cursor to `AbstractIterator`, which applies limit, signal and encodings. */
export class ReplicatedIterator extends AbstractIterator<object, Buffer, Buffer> {
  readonly #opened: Promise<CheckedCursor>;
  /** Of a seek that the cursor has not made yet. */
  #target: Buffer | undefined;

  constructor(db: object, options: object, opened: Promise<CheckedCursor>) {
    super(db, options);
    this.#opened = opened;
  }

  async _next(): Promise<Buffer[] | undefined> {
    return (await this._nextv(1))[0];
  }

  async _nextv(size: number): Promise<Buffer[][]> {
    const cursor = await this.#opened;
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
