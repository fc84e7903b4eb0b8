const REMEMBERED = 128;

/** How the last 128 calls of a connection ended. Late trailers are normal after a reset by the server, and an error otherwise. */
export class RecentStreams {
  /** Ring buffer. Ids of streams that were reset are negative. */
  readonly #ids: Int32Array = new Int32Array(REMEMBERED);
  #next = 0;

  add(id: number, reset: boolean): void {
    this.#ids[this.#next] = reset ? -id : id;
    this.#next = (this.#next + 1) % REMEMBERED;
  }

  /** @returns `undefined` if the stream is too old, or never existed */
  endingOf(id: number): 'ended' | 'reset' | undefined {
    if (this.#ids.includes(id)) return 'ended';
    return this.#ids.includes(-id) ? 'reset' : undefined;
  }
}
