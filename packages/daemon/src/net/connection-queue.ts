import type { Socket } from 'node:net';
import type { Clock, Timer } from '@kontiki/std';
import type { IdleConnections } from './idle-connections.js';

/** A connection that waits takes about 2 KiB, and what its client has sent. */
const MAX_WAITING = 1024;
const MAX_WAIT_MS = 10_000;
const CHECK_MS = 100;

interface Waiting {
  readonly untilMs: number;
  serve(): void;
  refuse(): void;
}

/** Has new connections wait, in order and without a handshake, while there is no memory for them. */
export class ConnectionQueue {
  /** Whether one more connection fits. */
  hasRoom: () => boolean = () => true;
  readonly #clock: Clock;
  readonly #idle: IdleConnections | undefined;
  readonly #waiting = new Map<Socket, Waiting>();
  #timer: Timer | undefined;
  #open = 0;

  /** @param idle  connections that are closed when a new one has to wait */
  constructor(clock: Clock, idle?: IdleConnections) {
    this.#idle = idle;
    this.#clock = clock;
  }

  /** Connections that are being served. */
  get open(): number {
    return this.#open;
  }

  /** @param refuse  called instead of `serve` if too many wait, or this one for too long. Must close the socket */
  add(socket: Socket, serve: () => void, refuse: () => void): void {
    if (this.#waiting.size === 0 && this.hasRoom()) return this.#serve(socket, serve);
    this.#idle?.closeOldest();
    if (this.#waiting.size === MAX_WAITING) return refuse();
    this.#waiting.set(socket, { untilMs: this.#clock.monotonic() + MAX_WAIT_MS, serve, refuse });
    socket.once('close', () => this.#waiting.delete(socket));
    this.#timer ??= this.#clock.every(CHECK_MS, () => this.#check());
  }

  /** Closes the connections that wait. */
  closeAll(): void {
    for (const socket of this.#waiting.keys()) socket.destroy();
    this.#check();
  }

  #serve(socket: Socket, serve: () => void): void {
    this.#open++;
    socket.once('close', () => this.#open--);
    serve();
  }

  #check(): void {
    for (const [socket, { untilMs, serve, refuse }] of this.#waiting) {
      if (!socket.destroyed) {
        if (this.hasRoom()) this.#serve(socket, serve);
        else if (this.#clock.monotonic() >= untilMs) refuse();
        else return;
      }
      this.#waiting.delete(socket);
    }
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}
