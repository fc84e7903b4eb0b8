import type { Amount } from './types.js';

/** What is known about a version without reading it: its exact length, or whether it may be among the few long ones. */
export type LengthHint = number | 'short' | 'long';

/**
 * Counts versions, and chooses those that are read to know their size.
 *
 * A plain sample would miss the fifty values of a megabyte among a million short ones. So lengths that the log knows are
 * added as they are, and versions that may be long have a sample of their own (stratified sampling).
 */
export class Tally {
  readonly #short: Reservoir;
  readonly #long: Reservoir;
  #knownCount = 0;
  #knownBytes = 0;

  constructor(maxSamples: number) {
    this.#short = new Reservoir(maxSamples);
    this.#long = new Reservoir(maxSamples);
  }

  add(ordinal: number, hint: LengthHint): void {
    if (typeof hint === 'number') {
      this.#knownCount++;
      this.#knownBytes += hint;
    } else (hint === 'short' ? this.#short : this.#long).add(ordinal);
  }

  /** The ordinals whose lengths {@link amount} needs. */
  get samples(): readonly number[] {
    return [...this.#short.ordinals, ...this.#long.ordinals];
  }

  amount(lengths: ReadonlyMap<number, number>): Amount {
    let count = this.#knownCount;
    let bytes = this.#knownBytes;
    let isEstimate = false;
    for (const { ordinals, seen } of [this.#short, this.#long]) {
      if (seen === 0) continue;
      const sampledBytes = ordinals.reduce((sum, ordinal) => sum + lengths.get(ordinal)!, 0);
      count += seen;
      bytes += Math.round(sampledBytes * (seen / ordinals.length));
      isEstimate ||= seen > ordinals.length;
    }
    return { count, bytes, isEstimate };
  }
}

/** A uniform sample of limited size (Vitter's algorithm R). Hashes take the place of random numbers. */
class Reservoir {
  readonly ordinals: number[] = [];
  seen = 0;
  readonly #size: number;

  constructor(size: number) {
    this.#size = size;
  }

  add(ordinal: number): void {
    const at = this.seen++ < this.#size ? this.ordinals.length : Math.floor(fractionOf(ordinal) * this.seen);
    if (at < this.#size) this.ordinals[at] = ordinal;
  }
}

/** Spreads integers evenly over [0, 1), with the finalizer of MurmurHash3. */
function fractionOf(integer: number): number {
  let hash = Math.imul(integer ^ (integer >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return ((hash ^ (hash >>> 16)) >>> 0) / 2 ** 32;
}
