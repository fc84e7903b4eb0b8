import type { Socket } from 'node:net';
import type { Clock } from '@kontiki/std';

/** Connections that were used more recently are kept, so that a flood cannot displace working clients. */
const MIN_IDLE_MS = 120_000;

/**
 * The HTTP/1.1 connections of a process that wait for their next request. They have no timeout, because simple clients
 * fail on a connection that the server has closed. They are closed when their descriptors or memory are needed.
 */
export class IdleConnections {
  readonly #clock: Pick<Clock, 'monotonic'>;
  /** Oldest first. */
  readonly #sinceMs = new Map<Socket, number>();

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock;
  }

  add(socket: Socket): void {
    if (!socket.destroyed) this.#sinceMs.set(socket, this.#clock.monotonic());
  }

  /** Must be called when the connection is used again, or has closed. */
  remove(socket: Socket): void {
    this.#sinceMs.delete(socket);
  }

  /** Closes up to `max` connections that have been idle for long, the oldest first. @returns how many */
  closeOldest(max: number = Number.POSITIVE_INFINITY): number {
    const latestMs = this.#clock.monotonic() - MIN_IDLE_MS;
    let closed = 0;
    for (const [socket, sinceMs] of this.#sinceMs) {
      if (closed === max || sinceMs > latestMs) break;
      this.remove(socket);
      socket.destroy();
      closed++;
    }
    return closed;
  }
}
