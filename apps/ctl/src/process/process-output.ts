import { forTerminal, toBytes } from '../formats/text.js';
import type { Output } from './host.js';

/** What is written in one go, or 64 KiB of it, leaves in one write. */
const BATCH_BYTES = 64 * 1024;

/** The parts of `process.stdout` that are used. */
export interface OutputStream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(bytes: Uint8Array, onWritten: () => void): unknown;
}

/** Standard output or error. */
export class ProcessOutput implements Output {
  readonly isTerminal: boolean;
  readonly #stream: OutputStream;
  /** The batch: these parts, then the text. */
  #parts: Uint8Array[] = [];
  #partsBytes = 0;
  #text = '';
  #isScheduled = false;
  #written: Promise<void> = Promise.resolve();

  /** @param isParsed  a terminal gets the same text as a pipe, except that control characters are still escaped */
  constructor(stream: OutputStream, { isParsed = false }: { readonly isParsed?: boolean } = {}) {
    this.#stream = stream;
    this.isTerminal = stream.isTTY === true && !isParsed;
  }

  get columns(): number | undefined {
    return this.#stream.columns || undefined;
  }

  write(text: string): void {
    this.#text += text;
    this.#schedule();
  }

  writeBytes(bytes: Uint8Array): void {
    // A long part leaves alone, without a copy.
    if (bytes.length >= BATCH_BYTES) this.#flush();
    this.#encodeText();
    this.#add(bytes);
    this.#schedule();
  }

  flushed(): Promise<void> {
    this.#flush();
    return this.#written;
  }

  #schedule(): void {
    if (this.#partsBytes + this.#text.length >= BATCH_BYTES) this.#flush();
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    queueMicrotask(() => {
      this.#isScheduled = false;
      this.#flush();
    });
  }

  #encodeText(): void {
    // Stored text must not control the terminal it is shown on.
    if (this.#text !== '') this.#add(toBytes(this.#stream.isTTY ? forTerminal(this.#text) : this.#text));
    this.#text = '';
  }

  #add(bytes: Uint8Array): void {
    this.#parts.push(bytes);
    this.#partsBytes += bytes.length;
  }

  #flush(): void {
    this.#encodeText();
    if (this.#parts.length === 0) return;
    const bytes = this.#parts.length === 1 ? this.#parts[0]! : Buffer.concat(this.#parts, this.#partsBytes);
    this.#parts = [];
    this.#partsBytes = 0;
    this.#written = new Promise((resolve) => this.#stream.write(bytes, () => resolve()));
  }
}
