const TWO_POW_32 = 0x1_0000_0000;

/**
 * Generates ids of requests and leases, unique across members and restarts: 2 bytes of the member id, 5 bytes of the
 * start time in milliseconds, then a counter that carries into the time. The layout is etcd's, so ids do not collide
 * with those of an earlier process of the same member, which may have been an etcd.
 */
export class RequestIds {
  /** Combines two numbers into a bigint without arithmetic on bigints: lower half first. */
  readonly #halves = new Uint32Array(2);
  readonly #id = new BigUint64Array(this.#halves.buffer);
  readonly #prefix: number;
  /** The lower 6 bytes. */
  #suffix: number;

  constructor(memberId: bigint, startedMs: number) {
    this.#prefix = Number(BigInt.asUintN(16, memberId));
    this.#suffix = (Math.floor(startedMs) % 2 ** 40) * 0x100;
  }

  next(): bigint {
    return this.idOf(this.advance());
  }

  idOf(sequence: number): bigint {
    this.#halves[0] = lowOf(sequence);
    this.#halves[1] = this.highOf(sequence);
    return this.#id[0]!;
  }

  /**
   * Generates the next id and returns its lower 6 bytes: one more than those of the last id, except for an overflow to
   * 0 every 34 years.
   */
  advance(): number {
    this.#suffix = (this.#suffix + 1) % 2 ** 48;
    return this.#suffix;
  }

  /**
   * Upper half of the id with the sequence number that {@link advance} returned; {@link lowOf} returns the lower half.
   */
  highOf(sequence: number): number {
    return this.#prefix * 0x1_0000 + Math.floor(sequence / TWO_POW_32);
  }

  /** Sequence number of an id, given its halves; `undefined` for an id of another member. */
  sequenceOf(low: number, high: number): number | undefined {
    return high >>> 16 === this.#prefix ? (high & 0xffff) * TWO_POW_32 + low : undefined;
  }

  /** A positive 63-bit id, never 0. */
  nextLease(): bigint {
    return BigInt.asUintN(63, this.next());
  }
}

export function lowOf(sequence: number): number {
  return sequence >>> 0;
}
