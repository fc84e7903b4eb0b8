/** The rule for the bytes from one member to another. */
export interface LinkRule {
  /** The delay of each chunk. */
  readonly delayMs: number;
  /** The maximum additional random delay of each chunk; the order is kept, as in TCP. */
  readonly jitterMs: number;
  /** Infinite: no limit. */
  readonly bytesPerSecond: number;
  /**
   * `hold`: nothing arrives, and what was sent meanwhile is delivered when the link is restored, like a short outage
   * that TCP repairs. `vanish`: what is sent is lost while both ends consider the connection open (half-open); it is
   * reset when the link is restored, since a stream with missing bytes must not continue.
   */
  readonly cut: 'no' | 'hold' | 'vanish';
  /** Existing and new connections in this direction are reset, as by a firewall that rejects them. */
  readonly refuse: boolean;
}

/** A link without faults. */
export const OPEN_LINK: LinkRule = {
  delayMs: 0,
  jitterMs: 0,
  bytesPerSecond: Number.POSITIVE_INFINITY,
  cut: 'no',
  refuse: false,
};

/** The rules of all directed links of a cluster; links without a rule are open. */
export class Links {
  readonly #rules = new Map<string, LinkRule>();
  readonly #listeners = new Set<() => void>();

  /** @param from undefined: a caller that did not identify itself */
  rule(from: string | undefined, to: string | undefined): LinkRule {
    return this.#rules.get(`${from ?? ''}>${to ?? ''}`) ?? OPEN_LINK;
  }

  /** Changes properties of the rule of one direction. */
  set(from: string, to: string, change: Partial<LinkRule>): void {
    this.#rules.set(`${from}>${to}`, { ...this.rule(from, to), ...change });
    this.#changed();
  }

  /** Changes both directions. */
  setBoth(one: string, other: string, change: Partial<LinkRule>): void {
    this.set(one, other, change);
    this.set(other, one, change);
  }

  /** Removes all rules. */
  heal(): void {
    this.#rules.clear();
    this.#changed();
  }

  /** Calls `listener` after each change. @returns a function that removes it */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #changed(): void {
    for (const listener of this.#listeners) listener();
  }
}
