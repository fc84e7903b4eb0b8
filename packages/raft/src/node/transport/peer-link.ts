import type { Socket } from 'node:net';
import { backoffMs, type Clock, type Logger, type Random, type Timer } from '@kontiki/std';
import type { NodeId } from '../../types.js';
import { frame } from '../encoding/frames.js';
import { decodeReply, encodeHello, type Hello } from './hello.js';
import { dial, SocketReader, type TransportTls, timeoutError } from './sockets.js';

const BACKOFF = { firstMs: 50, maxMs: 1000 };
/** Time for a peer to accept a connection. */
export const ACCEPT_MS: number = 5000;
export const MAX_REPLY_BYTES: number = 64 * 1024;

export interface PeerLinkOptions {
  readonly hello: () => Hello;
  readonly tls: TransportTls | undefined;
  /** Maximum bytes that wait for the peer. */
  readonly maxQueuedBytes: number;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** The process of the peer has ended: it closed its connection and accepts no new one. */
  readonly onExit: () => void;
  readonly onRefused: (code: string, reason: string) => void;
}

/**
 * The connection on which messages to one peer are sent. It is established again whenever it breaks, with increasing pauses.
 * Messages that were queued for a broken connection are lost; none is sent twice.
 */
export class PeerLink {
  readonly #id: NodeId;
  readonly #options: PeerLinkOptions;
  #address: string;
  #socket: Socket | undefined;
  #accepted = false;
  /** Frames to send once the peer has accepted the connection. */
  #queue: Uint8Array[] = [];
  #queuedBytes = 0;
  #failures = 0;
  #retry: Timer | undefined;
  #lastProblem = '';
  #closed = false;

  constructor(id: NodeId, address: string, options: PeerLinkOptions) {
    this.#id = id;
    this.#address = address;
    this.#options = options;
    this.#dial(false);
  }

  get address(): string {
    return this.#address;
  }

  /** Connects at once, unless there is a connection: the peer is known to listen there. */
  connect(address: string): void {
    const isSame = address === this.#address;
    this.#address = address;
    if (this.#accepted || (isSame && this.#socket !== undefined)) return;
    this.#retry?.cancel();
    // Ends the attempt at the old address; the next one follows.
    if (this.#socket !== undefined) this.#socket.destroy();
    else this.#dial(false);
  }

  /** @returns false if the frames were dropped: there is no connection, or too much waits for it */
  send(frames: readonly Uint8Array[]): boolean {
    const socket = this.#socket;
    if (socket === undefined) return false;
    const waiting = this.#accepted ? socket.writableLength : this.#queuedBytes;
    if (waiting > this.#options.maxQueuedBytes) return false;
    if (this.#accepted) {
      socket.cork();
      for (const bytes of frames) socket.write(bytes);
      socket.uncork();
    } else {
      this.#queue.push(...frames);
      for (const { length } of frames) this.#queuedBytes += length;
    }
    return true;
  }

  close(): void {
    this.#closed = true;
    this.#retry?.cancel();
    this.#socket?.destroy();
  }

  /** @param wasAccepted whether the last connection was, and has just ended */
  #dial(wasAccepted: boolean): void {
    const { tls, hello, clock } = this.#options;
    const socket = dial(this.#address, tls, () => socket.write(frame(encodeHello(hello()))));
    this.#socket = socket;
    const reader = new SocketReader(socket, MAX_REPLY_BYTES);
    const timeout = clock.after(ACCEPT_MS, () =>
      socket.destroy(timeoutError(socket, this.#address, 'the peer does not accept the connection')),
    );
    void this.#read(socket, reader, timeout)
      .catch((error: unknown) => this.#warn(String(error)))
      .finally(() => {
        timeout.cancel();
        socket.destroy();
        this.#ended(reader.error, wasAccepted);
      });
  }

  async #read(socket: Socket, reader: SocketReader, timeout: Timer): Promise<void> {
    const { clock, logger, onRefused } = this.#options;
    let ping: Timer | undefined;
    try {
      for await (const content of reader.contents) {
        if (content.length === 0) continue;
        const reply = decodeReply(content);
        if (!reply.accepted) {
          this.#warn(reply.reason);
          onRefused(reply.code, reply.reason);
          return;
        }
        timeout.cancel();
        logger.debug('connected to a peer', { peer: String(this.#id), address: this.#address });
        this.#accepted = true;
        this.#failures = 0;
        this.#lastProblem = '';
        for (const bytes of this.#queue) socket.write(bytes);
        this.#clearQueue();
        ping ??= reader.keepAlive(clock);
      }
    } finally {
      ping?.cancel();
    }
  }

  #ended(error: Error | undefined, previousWasAccepted: boolean): void {
    const wasAccepted = this.#accepted;
    this.#accepted = false;
    this.#socket = undefined;
    this.#clearQueue();
    if (this.#closed) return;
    if (error !== undefined) this.#warn(error.message);
    const { clock, random, onExit } = this.#options;
    if (previousWasAccepted && (error as NodeJS.ErrnoException | undefined)?.code === 'ECONNREFUSED') onExit();
    // The first attempt follows at once: it tells whether the process of the peer has ended.
    const delayMs = wasAccepted ? 0 : backoffMs(BACKOFF, ++this.#failures, random);
    this.#retry = clock.after(delayMs, () => this.#dial(wasAccepted));
  }

  #clearQueue(): void {
    this.#queue = [];
    this.#queuedBytes = 0;
  }

  /** Logs a problem once, until there is another one or the connection works. */
  #warn(problem: string): void {
    if (problem === this.#lastProblem) return;
    this.#lastProblem = problem;
    this.#options.logger.warn('no connection to a peer', { peer: String(this.#id), address: this.#address, problem });
  }
}
