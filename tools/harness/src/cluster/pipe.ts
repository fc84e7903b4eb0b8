import type { LinkRule } from './link.js';

/** The operations on both ends of a direction that a pipe needs. */
export interface PipeEnds {
  /** Forwards bytes; false: the receiver is slow, and `drained` will be called. */
  write(bytes: Uint8Array): boolean;
  /** Forwards the end of the stream. */
  end(): void;
  pauseSource(): void;
  resumeSource(): void;
}

/** The clock and timers that a pipe needs. */
export interface PipeTime {
  now(): number;
  /** Calls `wake` once after `ms`. @returns a function that cancels it */
  after(ms: number, wake: () => void): () => void;
  /** 0 ≤ n < 1 */
  chance(): number;
}

interface Piece {
  /** Undefined: the end of the stream. */
  readonly bytes: Uint8Array | undefined;
  readonly dueAt: number;
}

/** The maximum number of buffered bytes in one direction before its source is paused. */
const MAX_BYTES_UNDER_WAY = 4 * 1024 * 1024;

/**
 * One direction of a connection under a rule: delivers chunks in order, each not before it is due.
 *
 * `lost` is set once bytes were dropped: nothing may be delivered from then on.
 */
export class Pipe {
  readonly #ends: PipeEnds;
  readonly #time: PipeTime;
  readonly #rule: () => LinkRule;
  readonly #queue: Piece[] = [];
  #bytesUnderWay = 0;
  #freeAt = 0;
  #dueAt = 0;
  #slow = false;
  #paused = false;
  #ended = false;
  #lost = false;
  #cancelWake: (() => void) | undefined;

  constructor(ends: PipeEnds, rule: () => LinkRule, time: PipeTime) {
    this.#ends = ends;
    this.#rule = rule;
    this.#time = time;
  }

  get lost(): boolean {
    return this.#lost;
  }

  /** Bytes arrived from the source. */
  push(bytes: Uint8Array): void {
    const { cut, bytesPerSecond, delayMs, jitterMs } = this.#rule();
    if (cut === 'vanish' || this.#lost) {
      this.#lost = true;
      return;
    }
    const now = this.#time.now();
    this.#freeAt = Math.max(now, this.#freeAt) + (bytes.length / bytesPerSecond) * 1_000;
    this.#dueAt = Math.max(this.#dueAt, this.#freeAt + delayMs + (jitterMs === 0 ? 0 : this.#time.chance() * jitterMs));
    this.#queue.push({ bytes, dueAt: this.#dueAt });
    this.#bytesUnderWay += bytes.length;
    this.pump();
  }

  /** The source has ended its stream. */
  end(): void {
    if (this.#ended || this.#lost) return;
    this.#ended = true;
    if (this.#rule().cut === 'vanish') {
      this.#lost = true;
      return;
    }
    this.#queue.push({ bytes: undefined, dueAt: this.#dueAt });
    this.pump();
  }

  /** The receiver accepts bytes again. */
  drained(): void {
    this.#slow = false;
    this.pump();
  }

  /** Delivers what is due. Called by timers and after changes of the rule. */
  pump(): void {
    this.#cancelWake?.();
    this.#cancelWake = undefined;
    const { cut } = this.#rule();
    if (cut === 'vanish' && this.#queue.length > 0) this.#lose();
    while (cut === 'no' && !this.#slow) {
      const piece = this.#queue[0];
      if (piece === undefined) break;
      const wait = piece.dueAt - this.#time.now();
      if (wait > 0) {
        this.#cancelWake = this.#time.after(wait, () => this.pump());
        break;
      }
      this.#queue.shift();
      if (piece.bytes === undefined) this.#ends.end();
      else {
        this.#bytesUnderWay -= piece.bytes.length;
        this.#slow = !this.#ends.write(piece.bytes);
      }
    }
    this.#throttle();
  }

  /** The connection cannot continue: nothing is delivered, and it is reset when the link is restored. */
  abandon(): void {
    this.#lose();
    this.#throttle();
  }

  /** Drops buffered bytes and cancels the timer. */
  close(): void {
    this.#cancelWake?.();
    this.#cancelWake = undefined;
    this.#queue.length = 0;
    this.#bytesUnderWay = 0;
  }

  #lose(): void {
    this.#lost = true;
    this.#queue.length = 0;
    this.#bytesUnderWay = 0;
  }

  #throttle(): void {
    const full = this.#bytesUnderWay > MAX_BYTES_UNDER_WAY;
    if (full === this.#paused) return;
    this.#paused = full;
    if (full) this.#ends.pauseSource();
    else this.#ends.resumeSource();
  }
}
