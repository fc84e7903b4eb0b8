import type { Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { type Clock, messageOf, type Timer } from '@kontiki/std';
import { enableKeepAlive, maxSilenceMs } from '@kontiki/std/node';
import type { Address } from '../client/address.js';
import { ClientConnection, type ClientConnectionOptions } from '../client/connection.js';
import { compactChunk } from './compact-chunk.js';
import { dial, lookupDelay } from './dial.js';
import { SocketWriter } from './socket-writer.js';

/** Options for `tls.connect`. A function is called for each connection, so that certificates can be renewed. */
export type TlsMaterial = ConnectionOptions | (() => ConnectionOptions | Promise<ConnectionOptions>);

export interface ClientSocketOptions extends Omit<ClientConnectionOptions, 'wake' | 'nowMs' | 'onAvailabilityChange'> {
  readonly address: Address;
  /** The address as configured, for messages. */
  readonly target: string;
  /** `undefined` if it is the address. */
  readonly serverName: string | undefined;
  readonly tls: TlsMaterial | undefined;
  readonly connectTimeoutMs: number;
  readonly clock: Clock;
  onAvailabilityChange(connection: ClientConnection): void;
  /** Whether calls wait for a connection. */
  hasWaitingCalls(): boolean;
  /** The socket is closed, or was never opened. May be called twice. */
  onClosed(socket: ClientSocket): void;
}

/** For servers that do not close their end. */
const CLOSE_GRACE_MS = 1000;

/** The socket of a client connection. Everything from one event-loop iteration is written together. */
export class ClientSocket {
  readonly connection: ClientConnection;
  readonly #options: ClientSocketOptions;
  readonly #connectTimer: Timer;
  #socket: Socket | undefined;
  #writer: SocketWriter | undefined;
  #closeTimer: Timer | undefined;
  /** Whether the socket keeps the process alive, which an idle one does not. */
  #isRef = true;

  constructor(options: ClientSocketOptions) {
    const { clock, connectTimeoutMs } = options;
    this.#options = options;
    this.connection = new ClientConnection({
      ...options,
      nowMs: clock.monotonic(),
      maxSilenceMs: 'host' in options.address ? maxSilenceMs() : undefined,
      wake: () => void setImmediate(() => this.#flush()),
      onAvailabilityChange: () => options.onAvailabilityChange(this.connection),
    });
    this.#connectTimer = clock.after(connectTimeoutMs, () => {
      // After pending socket events: this process may have been blocked, not the server.
      setImmediate(() => {
        if (this.connection.settingsReceived) return;
        const cause = lookupDelay(options.address);
        this.#socketClosed(`${cause?.message ?? 'no answer'} within ${connectTimeoutMs} ms`, cause);
      });
    });
    void this.#connect();
  }

  tick(nowMs: number): void {
    this.connection.tick(nowMs);
    this.updateRef();
  }

  async #connect(): Promise<void> {
    const { tls, address, serverName } = this.#options;
    try {
      // Always asynchronous: the channel must know this connection before it reports an error.
      const material = await (typeof tls === 'function' ? tls() : tls);
      // Closed or timed out in the meantime.
      if (this.connection.endedReason !== undefined) return;
      this.#attach(dial(address, serverName, material));
    } catch (error) {
      this.#socketClosed(textOf(error), error);
    }
  }

  #attach(socket: Socket): void {
    const { clock, pool } = this.#options;
    this.#socket = socket;
    this.#writer = new SocketWriter(socket, pool);
    socket.setNoDelay(true);
    enableKeepAlive(socket);
    socket.on('data', (chunk: Buffer) => {
      this.connection.receive(compactChunk(chunk), clock.monotonic());
      this.updateRef();
    });
    socket.on('drain', () => {
      this.connection.congested = false;
    });
    socket.on('end', () => this.#socketClosed('closed by the server'));
    socket.on('error', (error) => this.#socketClosed(textOf(error), error));
    socket.on('close', () => {
      this.#socketClosed('closed');
      this.#closeTimer?.cancel();
      this.#options.onClosed(this);
    });
    this.#flush();
  }

  #flush(): void {
    const { connection } = this;
    const socket = this.#socket;
    if (socket === undefined) {
      if (connection.endedReason !== undefined) this.#options.onClosed(this);
      return;
    }
    if (socket.destroyed) return;
    connection.outputTaken();
    this.#writer!.write(connection.output);
    if (connection.endedReason !== undefined) return this.#close(socket);
    // If the socket is full, `drain` ends the congestion.
    connection.congested = socket.writableNeedDrain && (connection.congested || socket.writableLength > 1024 * 1024);
    this.updateRef();
  }

  /** Pending output is written first. */
  #close(socket: Socket): void {
    if (this.#closeTimer !== undefined) return;
    this.#connectTimer.cancel();
    this.#closeTimer = this.#options.clock.after(CLOSE_GRACE_MS, () => socket.destroy());
    // The process must not exit before `close()` of the channel resolves.
    this.updateRef();
    // A server that has sent nothing may not be reading either, and would not notice the end.
    if (socket.bytesRead === 0) socket.destroy();
    else socket.end();
  }

  #socketClosed(reason: string, cause?: unknown): void {
    this.connection.socketClosed(`${this.#options.target}: ${reason}`, cause);
    this.#connectTimer.cancel();
    if (this.#socket === undefined) this.#options.onClosed(this);
    else this.#socket.destroy();
  }

  /** Keeps the process alive while calls use the socket or wait for it. */
  updateRef(): void {
    if (this.#socket === undefined) return;
    const isAwaited = !this.connection.isConfirmed && this.#options.hasWaitingCalls();
    const held = this.connection.calls > 0 || isAwaited || this.#closeTimer !== undefined;
    if (held === this.#isRef) return;
    this.#isRef = held;
    if (held) this.#socket.ref();
    else this.#socket.unref();
  }
}

function textOf(error: unknown): string {
  // One error for each address of the host name.
  if (error instanceof AggregateError) return error.errors.map(textOf).join(', ');
  return messageOf(error);
}
