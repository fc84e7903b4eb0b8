import type { Host, Output } from './host.js';

const CLEAR_LINE = '\r\x1b[K';
const INTERVAL_MS = 500;

/** A line at the bottom of a terminal that changes, below what is logged. Programs that read along do not get it. */
export class StatusLine implements Pick<Output, 'write' | 'isTerminal'> {
  readonly #output: Output;
  readonly #now: () => number;
  #text = '';
  #shownMs = Number.NEGATIVE_INFINITY;

  constructor({ stderr, now }: Pick<Host, 'stderr' | 'now'>) {
    this.#output = stderr;
    this.#now = now;
  }

  get isTerminal(): boolean {
    return this.#output.isTerminal;
  }

  show(text: string): void {
    if (!this.#output.isTerminal || this.#now() - this.#shownMs < INTERVAL_MS) return;
    this.#shownMs = this.#now();
    this.#text = text;
    this.#draw(text);
  }

  /** Writes whole lines above the status. */
  write(text: string): void {
    if (this.#text !== '') this.#draw('');
    this.#output.write(text);
    if (this.#text !== '') this.#draw(this.#text);
  }

  close(): void {
    if (this.#text === '') return;
    this.#draw('');
    this.#text = '';
    // At once, because standard output has its own batch, which may be written first.
    void this.#output.flushed();
  }

  #draw(text: string): void {
    this.#output.writeBytes(Buffer.from(CLEAR_LINE + text));
  }
}
