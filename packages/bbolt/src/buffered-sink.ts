import type { PageSink } from './ports.js';

const BUFFER_BYTES = 1 << 20;

/**
 * Writes to a sink in large buffers: one is filled while the previous one is written.
 *
 * Invariant: writes are in order and do not overlap; there is none after a failed one.
 */
export class BufferedSink {
  readonly #sink: PageSink;
  #filling: Uint8Array = new Uint8Array(BUFFER_BYTES);
  #filled = 0;
  /** Position of the current buffer in the file. */
  #position: number;
  readonly #free: Uint8Array[] = [];
  /** Full buffers that are not written yet. */
  #unwritten = 0;
  /** Resolve when all full buffers are written, and when all except the last one are. They never reject. */
  #last: Promise<void> = Promise.resolve();
  #beforeLast: Promise<void> = Promise.resolve();
  #failure: { readonly error: unknown } | undefined;

  constructor(sink: PageSink, position: number) {
    this.#sink = sink;
    this.#position = position;
  }

  /** Copies the bytes. Never waits. */
  append(bytes: Uint8Array): void {
    let rest = bytes;
    while (this.#filled + rest.length > BUFFER_BYTES) {
      const room = BUFFER_BYTES - this.#filled;
      this.#filling.set(rest.subarray(0, room), this.#filled);
      this.#filled = BUFFER_BYTES;
      rest = rest.subarray(room);
      this.#writeBuffer();
    }
    this.#filling.set(rest, this.#filled);
    this.#filled += rest.length;
  }

  get hasRoom(): boolean {
    return this.#unwritten <= 1 && this.#failure === undefined;
  }

  /** If defined, must be awaited before more is appended, to limit the memory. Rejects with the error of the sink. */
  get room(): Promise<void> | undefined {
    return this.hasRoom ? undefined : this.#after(this.#beforeLast);
  }

  /** Writes all appended bytes. */
  async flush(): Promise<void> {
    if (this.#filled > 0) this.#writeBuffer();
    await this.#after(this.#last);
  }

  /** Resolves when no write is in progress, also after a failure. */
  settled(): Promise<void> {
    return this.#last;
  }

  async #after(written: Promise<void>): Promise<void> {
    await written;
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  #writeBuffer(): void {
    this.#beforeLast = this.#last;
    this.#last = this.#write(this.#last, this.#filling, this.#filled, this.#position);
    this.#position += this.#filled;
    this.#filling = this.#free.pop() ?? new Uint8Array(BUFFER_BYTES);
    this.#filled = 0;
  }

  async #write(before: Promise<void>, buffer: Uint8Array, length: number, position: number): Promise<void> {
    this.#unwritten++;
    await before;
    try {
      if (this.#failure === undefined) await this.#sink.write(buffer.subarray(0, length), position);
    } catch (error) {
      this.#failure = { error };
    }
    this.#unwritten--;
    if (this.#free.length === 0) this.#free.push(buffer);
  }
}
