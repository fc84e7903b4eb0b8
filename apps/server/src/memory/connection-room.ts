/** From this share of the budget on, new connections wait. Some always fit, or nobody could delete keys. */
const LEVEL = 0.92;
/** Many plain connections lower it, down to this. */
const MIN_PLAIN_LEVEL = 0.8;
/** One connection for so many bytes of the budget fits: in all, and beyond those that were open below that level. */
const BYTES_PER_FREE_CONNECTION = { inAll: 2 ** 19, more: 2 ** 21 };
/** What a connection takes beside the heap and buffers. */
const PLAIN_BYTES = 32 * 1024;
/** With TLS: the most that it takes, and by how much it grows with its first long response. */
const TLS_BYTES = { most: 128 * 1024, growth: 48 * 1024 };

/** What the connections of clients take of a budget, and whether another one fits. */
export class ConnectionRoom {
  readonly #budgetBytes: number;
  readonly #connections: { readonly open: number };
  readonly #hasTls: boolean;
  /** How many were open when the use was last below their level. */
  #fitting = 0;

  constructor(budgetBytes: number, connections: { readonly open: number }, hasTls: boolean) {
    this.#budgetBytes = budgetBytes;
    this.#connections = connections;
    this.#hasTls = hasTls;
  }

  get open(): number {
    return this.#connections.open;
  }

  /** What they take beside the heap and buffers. */
  get bytes(): number {
    return this.open * (this.#hasTls ? TLS_BYTES.most : PLAIN_BYTES);
  }

  /** To be called with each measurement. @param usedShare  of the budget, without the reserve */
  onMeasured(usedShare: number): void {
    if (usedShare < this.#level) this.#fitting = this.open;
  }

  fitsAnother(usedShare: number): boolean {
    const { inAll, more } = BYTES_PER_FREE_CONNECTION;
    const free = Math.max(this.#budgetBytes / inAll, this.#fitting + this.#budgetBytes / more);
    return usedShare < this.#level || this.open < free;
  }

  /** Connections are objects in the heap, and a collection that moves many of them needs room. */
  get #level(): number {
    const perByte = this.open / this.#budgetBytes;
    if (this.#hasTls) return LEVEL - perByte * TLS_BYTES.growth;
    return Math.max(MIN_PLAIN_LEVEL, LEVEL - (perByte * PLAIN_BYTES) / 2);
  }
}
