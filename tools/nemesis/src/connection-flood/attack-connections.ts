import type { Socket } from 'node:net';
import type { Stage, Target } from './stages.js';

/** Limit on concurrent attempts, so that the attacker itself is not the bottleneck. */
const DIALS_AT_ONCE = 16;
const TRICKLE_MS = 1000;

/** Keeps a number of connections in a stage, and replaces those that are closed. */
export class AttackConnections {
  readonly #stage: Stage;
  readonly #port: number;
  readonly #addresses: readonly string[];
  readonly #sockets = new Set<Socket>();
  readonly #trickleTimer: NodeJS.Timeout;
  #dialling = 0;
  #dials = 0;
  #stopped = false;

  /** @param addresses local addresses, used in turn */
  constructor(stage: Stage, port: number, addresses: readonly string[]) {
    this.#stage = stage;
    this.#port = port;
    this.#addresses = addresses;
    this.#trickleTimer = setInterval(() => {
      if (stage.trickle !== undefined) for (const socket of this.#sockets) socket.write(stage.trickle);
    }, TRICKLE_MS);
  }

  /** Number of open connections in the stage, and of all attempts. */
  get counts(): { readonly open: number; readonly dials: number } {
    return { open: this.#sockets.size, dials: this.#dials };
  }

  keep(count: number): void {
    while (!this.#stopped && this.#dialling < DIALS_AT_ONCE && this.#sockets.size + this.#dialling < count) {
      this.#dialling++;
      void this.#open().then((again) => {
        this.#dialling--;
        if (again) this.keep(count);
        else setTimeout(() => this.keep(count), 10);
      });
    }
  }

  stop(): void {
    this.#stopped = true;
    clearInterval(this.#trickleTimer);
    for (const socket of this.#sockets) socket.destroy();
  }

  async #open(): Promise<boolean> {
    const target: Target = { port: this.#port, localAddress: this.#addresses[this.#dials++ % this.#addresses.length]! };
    try {
      const socket = await this.#stage.open(target);
      if (this.#stopped) socket.destroy();
      else if (!socket.destroyed) this.#hold(socket);
      return true;
    } catch {
      // Refused: retried a little later.
      return false;
    }
  }

  #hold(socket: Socket): void {
    this.#sockets.add(socket);
    // The end of a connection is only reported while it is read.
    socket.resume();
    socket.once('close', () => this.#sockets.delete(socket));
  }
}
