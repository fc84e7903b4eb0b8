import type { Socket } from 'node:net';
import type { Clock } from '@kontiki/std';
import { addressPrefix } from '../address/address-prefix.js';
import { MaxCountIndex } from './max-count-index.js';

/** Limits for connections that have not sent a complete request yet. */
export interface PendingConnectionLimits {
  /** From accepting the connection to its first request or HTTP/2 SETTINGS frame, including a TLS handshake. */
  readonly firstRequestTimeoutMs: number;
  /**
   * Beyond this, the oldest connections of the same address that are at least `minPendingMs` old are closed, unless
   * another one has sent its first request within that time: then they are waiting for the server.
   */
  readonly maxPendingPerAddress: number;
  /** Long enough for real clients to send their first bytes, even if many reconnect at once after a restart. */
  readonly minPendingMs: number;
  /** Beyond this, the oldest connection of the address with the most is closed, whatever its age. */
  readonly maxPending: number;
}

export const DEFAULT_PENDING_LIMITS: PendingConnectionLimits = {
  firstRequestTimeoutMs: 10_000,
  maxPendingPerAddress: 256,
  minPendingMs: 1000,
  maxPending: 4096,
};

interface PendingConnection {
  readonly sinceMs: number;
  readonly address: string;
  cancelTimeout(): void;
}

/**
 * Accepted connections that have not sent a complete request yet. Each has a deadline. If one address has too many, its
 * oldest connections are closed earlier, so that other clients are not affected.
 */
export class PendingConnections {
  readonly #limits: PendingConnectionLimits;
  readonly #clock: Clock;
  /** Oldest first, as the sets of `#byAddress`. */
  readonly #all = new Map<Socket, PendingConnection>();
  readonly #byAddress = new Map<string, Set<Socket>>();
  /** When a connection of each set of `#byAddress` last sent its first request. */
  readonly #servedMs = new WeakMap<ReadonlySet<Socket>, number>();
  readonly #countByAddress = new MaxCountIndex();

  constructor(limits: PendingConnectionLimits, clock: Clock) {
    this.#limits = limits;
    this.#clock = clock;
  }

  get size(): number {
    return this.#all.size;
  }

  /** @returns the number of older connections that were closed because of the limits */
  add(socket: Socket): number {
    const { firstRequestTimeoutMs, maxPending, maxPendingPerAddress, minPendingMs } = this.#limits;
    const sinceMs = this.#clock.monotonic();
    const address = addressPrefix(socket.remoteAddress ?? '');
    const deadline = this.#clock.after(firstRequestTimeoutMs, () => socket.destroy());
    this.#all.set(socket, { sinceMs, address, cancelTimeout: () => deadline.cancel() });
    const sameAddress = this.#byAddress.getOrInsertComputed(address, () => new Set()).add(socket);
    this.#countByAddress.increment(address);
    // Clients of a unix socket have no address that could tell them apart.
    let closed = address === '' ? 0 : this.#closeExcess(sameAddress, maxPendingPerAddress, sinceMs - minPendingMs);
    for (; this.#all.size > maxPending; closed++) {
      this.#closeOldest(this.#byAddress.get(this.#countByAddress.largest!)!);
    }
    return closed;
  }

  /** The connection has sent its first request, or is closed. */
  remove(socket: Socket): void {
    const pending = this.#all.get(socket);
    if (pending === undefined) return;
    pending.cancelTimeout();
    this.#all.delete(socket);
    const sameAddress = this.#byAddress.get(pending.address);
    sameAddress?.delete(socket);
    if (sameAddress !== undefined && !socket.destroyed) this.#servedMs.set(sameAddress, this.#clock.monotonic());
    this.#countByAddress.decrement(pending.address);
    if (sameAddress?.size === 0) this.#byAddress.delete(pending.address);
  }

  closeAll(): void {
    for (const socket of [...this.#all.keys()]) socket.destroy();
  }

  /** Closes the oldest sockets beyond `max`, but none accepted after `latestMs`. */
  #closeExcess(sockets: ReadonlySet<Socket>, max: number, latestMs: number): number {
    if ((this.#servedMs.get(sockets) ?? latestMs) > latestMs) return 0;
    let closed = 0;
    for (; sockets.size > max; closed++) {
      const [oldest] = sockets;
      if (this.#all.get(oldest!)!.sinceMs > latestMs) break;
      this.#closeOldest(sockets);
    }
    return closed;
  }

  #closeOldest(sockets: ReadonlySet<Socket>): void {
    const [oldest] = sockets;
    oldest!.destroy();
    this.remove(oldest!);
  }
}
