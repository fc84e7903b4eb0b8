import { EMPTY, varintSize, writeVarint } from '@kontiki/std';
import { VarintCursor } from './numbers.js';

const MIN_BYTES = 32;

/**
 * A list of ordinals that only grows, and takes a byte or two for each that is near the one before. A compaction may drop
 * millions of them in any order, and must fit into a member that is full of history.
 */
export class OrdinalList {
  length = 0;
  #first = 0;
  #last = 0;
  /** For each later ordinal a varint: twice its distance from the one before, plus 1 if it is lower. */
  #steps: Uint8Array = EMPTY;
  #usedBytes = 0;

  push(ordinal: number): void {
    const distance = ordinal - this.#last;
    this.#last = ordinal;
    if (this.length++ === 0) this.#first = ordinal;
    else this.#addStep(distance < 0 ? 1 - 2 * distance : 2 * distance);
  }

  /** Appends the elements `from` to before `to` to `target`. */
  copyTo(target: number[], from: number, to: number): void {
    if (from >= to) return;
    const steps = new VarintCursor(this.#steps, 0);
    let ordinal = this.#first;
    for (let index = 0; index < Math.min(to, this.length); index++) {
      const step = index === 0 ? 0 : steps.next();
      ordinal += step % 2 === 0 ? step / 2 : (1 - step) / 2;
      if (index >= from) target.push(ordinal);
    }
  }

  #addStep(step: number): void {
    if (this.#usedBytes + varintSize(step) > this.#steps.length) {
      const larger = new Uint8Array(Math.max(MIN_BYTES, 2 * this.#steps.length));
      larger.set(this.#steps);
      this.#steps = larger;
    }
    this.#usedBytes = writeVarint(this.#steps, this.#usedBytes, step);
  }
}
