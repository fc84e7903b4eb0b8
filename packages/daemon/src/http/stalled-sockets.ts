import type { Socket } from 'node:net';
import type { Clock } from '@kontiki/std';

/** Output that has not moved for so long is stalled. */
const STALL_MS = 1000;

/** Finds the sockets whose clients have stopped reading, by comparing them with earlier calls. */
export class StalledSockets {
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #seen = new WeakMap<Socket, { readonly sentBytes: number; readonly sinceMs: number }>();

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock;
  }

  among(sockets: Iterable<Socket>): Socket[] {
    const nowMs = this.#clock.monotonic();
    return [...sockets].filter((socket) => {
      if (socket.destroyed || socket.writableLength === 0) return false;
      const sentBytes = socket.bytesWritten - socket.writableLength;
      const seen = this.#seen.get(socket);
      if (seen?.sentBytes === sentBytes) return nowMs - seen.sinceMs >= STALL_MS;
      this.#seen.set(socket, { sentBytes, sinceMs: nowMs });
      return false;
    });
  }
}
