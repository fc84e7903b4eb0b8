import { withReason } from '@kontiki/daemon/log';
import type { Clock, Counter, Gauge, Logger } from '@kontiki/std';

export interface LinkStatusOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Id of the peer, for the log. */
  readonly peer: string;
  readonly active: Gauge;
  readonly disconnected: Counter;
}

/** Direction of the message stream. */
export type Direction = 'in' | 'out';

/** Connection status of a peer. It is active while the message streams of both directions are open. */
export class LinkStatus {
  readonly #options: LinkStatusOptions;
  readonly #up = new Set<Direction>();
  #sinceMs: number | undefined;

  constructor(options: LinkStatusOptions) {
    this.#options = options;
    options.active.set(0);
  }

  /** Monotonic time since when the peer is active; `undefined` if it is not. */
  get activeSince(): number | undefined {
    return this.#sinceMs;
  }

  up(direction: Direction): void {
    const { clock, logger, peer, active } = this.#options;
    // etcd's text. Bitnami's entry script waits for it.
    logger.info('established TCP streaming connection with remote peer', { 'remote-peer-id': peer, direction });
    this.#up.add(direction);
    if (this.#up.size < 2 || this.#sinceMs !== undefined) return;
    this.#sinceMs = clock.monotonic();
    active.set(1);
    logger.info('peer became active', { 'peer-id': peer });
  }

  down(direction: Direction, reason: string): void {
    this.#up.delete(direction);
    if (this.#sinceMs === undefined) return;
    const { logger, peer, active, disconnected } = this.#options;
    this.#sinceMs = undefined;
    active.set(0);
    disconnected.add();
    logger.warn('peer became inactive', withReason('peer-disconnected', { 'peer-id': peer, error: reason }));
  }
}
