import type { Clock } from '@kontiki/std';
import { EtcdError } from '../errors.js';
import type { Header } from '../wire/header.js';

/** What the client knew when it sent a request. A response is compared with this, not with later responses. */
export interface Mark {
  readonly generation: number;
  readonly revision: number;
}

/**
 * Makes a linearizable read of a key at a revision. No proxy answers such a read from its cache.
 *
 * @returns the header of the response; `undefined` if the revision is compacted
 * @throws EtcdError `FUTURE_REVISION` if the cluster does not have the revision yet
 */
export type Probe = (key: Uint8Array, revision: number) => Promise<Header | undefined>;

/** No cluster writes so many revisions, and no member lags so far behind. The usual bump of a restore is ten times as much. */
const MAX_GROWTH = { revisions: 100_000_000, perMs: 100 };

/**
 * Decides whether the cluster still has the history that the client has seen. It has not if it was restored from a
 * backup or has lost its data. There are two proofs: another cluster id, and a linearizable read that finds a known
 * revision to be in the future. A low revision alone proves nothing: members lag behind, and proxies have caches.
 *
 * A restore that bumps the revision shows as a jump. Revisions can still be compared then, and earlier ones count as compacted.
 */
export class History {
  /** A key that the user may read, for probes. */
  readableKey: Uint8Array = Uint8Array.of(0);
  #generation = 0;
  #bumps = 0;
  /** 0 while it is unknown. */
  #clusterId = 0n;
  #revision = 0;
  /** When the revision was last seen. */
  #seenMs = 0;
  readonly #clock: Clock;
  readonly #listeners: Map<(error: EtcdError) => void, { readonly includesBumps: boolean }> = new Map();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Increases with each new history. Revisions of different generations cannot be compared. */
  get generation(): number {
    return this.#generation;
  }

  /** Increases with each new history, and with each restore that has bumped the revision. */
  get recoveries(): number {
    return this.#generation + this.#bumps;
  }

  /** To be called before a request is sent or a stream is opened. */
  mark(): Mark {
    return { generation: this.#generation, revision: this.#revision };
  }

  /** Listeners are called in order, before the response that showed the change is used. */
  onChange(
    listener: (error: EtcdError) => void,
    { includesBumps = false }: { readonly includesBumps?: boolean } = {},
  ): () => void {
    this.#listeners.set(listener, { includesBumps });
    return () => void this.#listeners.delete(listener);
  }

  /**
   * Takes note of a response.
   *
   * @param mayBeCached  the response may be that of an earlier cluster, so its id proves nothing
   * @returns whether the response is a reason to {@link verify}
   */
  received(mark: Mark, { clusterId, revision }: Header, mayBeCached: boolean): boolean {
    // Proxies make up some headers. Those have no cluster id, and may have a future revision.
    if (clusterId === 0n || mark.generation !== this.#generation) return false;
    if (this.#clusterId !== 0n && clusterId !== this.#clusterId) {
      if (mayBeCached) return true;
      this.#change(`its id was ${this.#clusterId.toString(16)} and is ${clusterId.toString(16)}`);
    }
    this.#clusterId = clusterId;
    if (revision >= this.#revision) this.#advance(revision);
    return mark.generation === this.#generation && revision < mark.revision;
  }

  /**
   * Asks the cluster whether it has the revision of the mark. Never throws.
   *
   * @param isProven  a linearizable response was older than the mark, which counts unless the probe refutes it
   * @returns false if it is worth asking again
   */
  async verify(mark: Mark, probe: Probe, key: Uint8Array = this.readableKey, isProven = false): Promise<boolean> {
    if (mark.generation !== this.#generation) return true;
    try {
      const header = await probe(key, mark.revision);
      if (header !== undefined) this.received(mark, header, false);
    } catch (cause) {
      const { code, retryable } = cause as EtcdError;
      if (code !== 'FUTURE_REVISION' && !isProven) return !retryable;
      if (mark.generation === this.#generation) this.#change(`it no longer has revision ${mark.revision}`);
    }
    return true;
  }

  #advance(revision: number): void {
    const [before, elapsedMs] = [this.#revision, this.#clock.monotonic() - this.#seenMs];
    this.#revision = revision;
    this.#seenMs += elapsedMs;
    if (before === 0 || revision - before < MAX_GROWTH.revisions + MAX_GROWTH.perMs * elapsedMs) return;
    this.#bumps++;
    const error = historyChanged(`its revision has jumped from ${before} to ${revision}`);
    for (const [listener, { includesBumps }] of [...this.#listeners]) if (includesBumps) listener(error);
  }

  #change(proof: string): void {
    this.#generation++;
    this.#clusterId = 0n;
    this.#revision = 0;
    const error = historyChanged(proof);
    for (const listener of [...this.#listeners.keys()]) listener(error);
  }
}

export function historyChanged(proof = 'earlier revisions are void'): EtcdError {
  const message = `the cluster was restored, replaced or has lost its data (${proof}): read the state again`;
  return new EtcdError('HISTORY_CHANGED', message);
}
