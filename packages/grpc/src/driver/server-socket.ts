import type { Socket } from 'node:net';
import type { Clock } from '@kontiki/std';
import type { Budget } from '../limits/guards.js';
import type { GrpcLimits } from '../limits/limits.js';
import type { CallInfo, RequestCounter } from '../method.js';
import type { PlainHttpHandler } from '../plain-http.js';
import { Connection } from '../server/connection.js';
import type { ServerContext } from '../server/server-context.js';
import type { TurnScheduler, WaitingConnection } from '../timing/turn-scheduler.js';
import { compactChunk } from './compact-chunk.js';
import { SerialWriter } from './serial-writer.js';

/** What is known about an accepted socket. */
export interface AcceptOptions {
  /** Bytes that were already read from the socket. */
  readonly head?: Uint8Array;
  /** Authenticated identity of the client. @see CallInfo.identity */
  readonly identity?: string | undefined;
  /** Handles requests that are not gRPC. By default they are rejected. */
  readonly web?: PlainHttpHandler;
  /** Called when the client's first SETTINGS frame has arrived. */
  readonly onGreeted?: () => void;
  /** Called with the headers of the first request, before its handler. Must not throw. */
  readonly onFirstCall?: ((call: Pick<CallInfo, 'client' | 'metadata'>) => void) | undefined;
  /** Is raised for each request of the connection. */
  readonly counter?: RequestCounter | undefined;
}

/** Approximate costs in milliseconds, to share the main thread between connections: see docs/benchmarks. */
const CHUNK_COST = 0.005;
const CALL_COST = 0.008;
const RECEIVED_BYTE_COST = 5e-6;
const SENT_BYTE_COST = 3e-7;
/** Chunks that may wait for their turn before reading is paused. */
const MAX_WAITING_CHUNKS = 2;
/** Without data in either direction for so long, a client counts as idle. One that sends as much as it can is never idle so long. */
const IDLE_MS = 50;
/** A TLS socket that has carried less has only its first buffers. */
const GROWN_BYTES = 32 * 1024;
/** A shorter output fits the buffers of the operating system, so that its end does not show that the client reads. */
const BACKLOG_BYTES = 16 * 1024;

/** The server of a socket. */
export interface SocketHost {
  readonly shared: ServerContext;
  readonly clock: Clock;
  readonly turns: TurnScheduler;
  readonly tlsBuffers: Budget;
  /** `flush` must be called once in this event-loop iteration. */
  scheduleFlush(socket: ServerSocket): void;
  /** `flush` must be called within a few milliseconds. */
  scheduleLateFlush(socket: ServerSocket): void;
  /** The connection has processed received bytes. */
  received(): void;
  closed(socket: ServerSocket): void;
}

/**
 * The socket of a server connection. All responses of one event-loop iteration are written together. If the socket does
 * not accept the output, reading is paused, so that a client that does not read responses cannot send more requests.
 */
export class ServerSocket implements WaitingConnection {
  readonly connection: Connection;
  readonly #socket: Socket;
  readonly #host: SocketHost;
  readonly #maxUnsentBytes: number;
  readonly #writer: SerialWriter;
  /** Set until it was called. */
  #onSettingsReceived: (() => void) | undefined;
  /** Nothing is read because the client does not read. */
  #paused = false;
  /** Received data that waits for the turn of this connection, as counted in the shared budget. */
  readonly #waiting: Buffer[] = [];
  /** Turns that came while the client did not read. */
  #missedTurns = 0;
  /** Output that the socket has not accepted, as counted in the shared budget. */
  #unsentBytes = 0;
  /** What the writer had sent at the last {@link findStalled}, if more was waiting then. */
  #sentBytesAtCheck = -1;
  #stalledBytes = 0;
  #closeAtMs: number = Number.POSITIVE_INFINITY;
  /** When data was last processed or written. */
  #lastActiveMs: number;

  constructor(
    socket: Socket,
    host: SocketHost,
    { head, identity, web, onGreeted, onFirstCall, counter }: AcceptOptions,
  ) {
    this.#socket = socket;
    this.#host = host;
    this.#maxUnsentBytes = host.shared.limits.maxUnsentBytes;
    this.#writer = new SerialWriter(socket, {
      pool: host.shared.pool,
      tlsBuffers: 'encrypted' in socket ? host.tlsBuffers : undefined,
      onWritten: () => this.#onWritten(),
    });
    this.#onSettingsReceived = onGreeted;
    this.#lastActiveMs = host.clock.monotonic();
    let isConstructing = true;
    this.connection = new Connection({
      shared: host.shared,
      peer: peerOf(socket),
      identity,
      httpHandler: web,
      onFirstCall,
      counter,
      nowMs: host.clock.monotonic(),
      wake: () => {
        if (!isConstructing) host.scheduleFlush(this);
      },
      wakeLater: () => host.scheduleLateFlush(this),
      flushNow: () => !isConstructing && this.#writer.write(this.connection.output),
    });
    isConstructing = false;
    host.scheduleFlush(this);
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => this.#onData(compactChunk(chunk)));
    socket.on('end', () => {
      for (const chunk of this.#takeWaiting()) this.#receive(chunk);
      this.#socketClosed('closed by the client');
    });
    socket.on('error', (error) => this.#socketClosed(error.message));
    socket.on('close', () => {
      this.#socketClosed('closed');
      this.#writer.close();
      this.#countUnsent(0);
      this.#takeWaiting();
      host.closed(this);
    });
    if (head !== undefined && head.length > 0) {
      this.#onData(Buffer.from(head));
    }
    socket.resume();
  }

  #onData(chunk: Buffer): void {
    if (this.#waiting.length === 0 && this.#mayProcess(chunk)) return this.#receive(chunk);
    this.#waiting.push(chunk);
    this.#host.shared.received.reserve(chunk.length);
    this.#host.turns.enqueue(this);
    if (this.#waiting.length === MAX_WAITING_CHUNKS) this.#socket.pause();
  }

  /** Whether it is not necessary to wait for a turn. */
  #mayProcess(chunk: Buffer): boolean {
    const { clock, turns } = this.#host;
    if (turns.isFree) return true;
    const nowMs = clock.monotonic();
    if (nowMs - this.#lastActiveMs >= IDLE_MS) {
      turns.quietRequest(nowMs);
      if (turns.isFreeForIdle) return true;
    }
    return turns.isFreeForUrgent && (turns.isNext(this) || this.connection.isUrgent(chunk));
  }

  receiveNext(): void {
    if (this.#paused) {
      this.#missedTurns++;
      return;
    }
    const chunk = this.#waiting.shift();
    // The connection was closed meanwhile.
    if (chunk === undefined) return;
    this.#host.shared.received.release(chunk.length);
    this.#receive(chunk);
    if (this.#waiting.length === MAX_WAITING_CHUNKS - 1 && !this.#paused) this.#socket.resume();
  }

  #takeWaiting(): Buffer[] {
    this.#host.shared.received.release(this.#waitingBytes);
    return this.#waiting.splice(0);
  }

  get #waitingBytes(): number {
    return this.#waiting.reduce((bytes, { length }) => bytes + length, 0);
  }

  #receive(chunk: Buffer): void {
    const { clock, turns } = this.#host;
    const { calls } = this.connection;
    const lastId = calls.lastId;
    const startedMs = clock.monotonic();
    this.connection.receive(chunk, startedMs);
    // Ids of calls are odd.
    const callsCost = ((calls.lastId - lastId) / 2) * CALL_COST;
    this.#lastActiveMs = clock.monotonic();
    const tookMs = this.#lastActiveMs - startedMs;
    // Calls cause more work later: entries of the log are applied, and responses are written.
    turns.worked(this, tookMs + callsCost, CHUNK_COST + callsCost + chunk.length * RECEIVED_BYTE_COST);
    this.#host.received();
    if (this.#onSettingsReceived === undefined || !this.connection.settingsReceived) return;
    this.#onSettingsReceived();
    this.#onSettingsReceived = undefined;
  }

  /** Writes the output. Closes the socket if the connection has ended. */
  flush(): void {
    const { connection } = this;
    const { clock, turns } = this.#host;
    const startedMs = clock.monotonic();
    connection.outputTaken();
    const { bytes } = connection.output;
    this.#writer.write(connection.output);
    this.#lastActiveMs = clock.monotonic();
    turns.worked(this, this.#lastActiveMs - startedMs, (bytes - connection.output.bytes) * SENT_BYTE_COST);
    this.#followOutput();
  }

  #onWritten(): void {
    if (this.#unsentBytes >= BACKLOG_BYTES) this.connection.socketDrained(this.#host.clock.monotonic());
    if (this.#writer.unsentBytes === 0 && this.connection.output.bytes > 0) this.flush();
    else this.#followOutput();
  }

  #followOutput(): void {
    const { connection } = this;
    const unsentBytes = this.#writer.unsentBytes + connection.output.bytes;
    this.#countUnsent(unsentBytes);
    if (connection.endedReason !== undefined) this.#close(unsentBytes === 0);
    else if (unsentBytes === 0) this.#resume();
    else if (connection.congested || unsentBytes > this.#maxUnsentBytes) this.#pause();
  }

  tick(nowMs: number): void {
    this.connection.tick(nowMs);
    if (nowMs >= this.#closeAtMs) this.#socket.destroy();
  }

  /** Queued by the calls and by the socket. */
  get queuedBytes(): number {
    return this.connection.heldBytes.queued + this.#unsentBytes;
  }

  /** The part of {@link queuedBytes} that has not moved between the last two calls of {@link findStalled}. */
  get stalledBytes(): number {
    return Math.min(this.#stalledBytes, this.queuedBytes);
  }

  findStalled(): void {
    const { sentBytes } = this.#writer;
    const ofSocket = sentBytes === this.#sentBytesAtCheck ? this.#unsentBytes : 0;
    this.#sentBytesAtCheck = this.#unsentBytes > 0 ? sentBytes : -1;
    this.#stalledBytes = ofSocket + this.connection.calls.sender.data.findStalled();
  }

  /** Whether it has been idle since that time, and is a TLS socket whose buffers have grown: only closing frees them. */
  hasIdleBuffers(sinceMs: number): boolean {
    const socket = this.#socket;
    if (!('encrypted' in socket) || !this.connection.isIdle || this.#lastActiveMs > sinceMs) return false;
    return socket.bytesRead + this.#writer.sentBytes >= GROWN_BYTES;
  }

  get receivedBytes(): number {
    return this.connection.heldBytes.received + this.#waitingBytes;
  }

  /** Closes the connection because of a limit on all connections together, and releases its memory. */
  drop(limit: keyof GrpcLimits): void {
    this.connection.drop(limit);
    this.destroy();
  }

  destroy(): void {
    this.#countUnsent(0);
    this.#takeWaiting();
    this.#socket.destroy();
  }

  #countUnsent(unsentBytes: number): void {
    const { queued } = this.#host.shared;
    queued.release(this.#unsentBytes);
    this.#unsentBytes = this.#socket.destroyed ? 0 : unsentBytes;
    queued.reserve(this.#unsentBytes);
  }

  #pause(): void {
    this.connection.congested = true;
    if (this.#paused) return;
    this.#paused = true;
    this.#socket.pause();
  }

  #resume(): void {
    this.connection.congested = false;
    if (!this.#paused) return;
    this.#paused = false;
    for (; this.#missedTurns > 0; this.#missedTurns--) this.#host.turns.enqueue(this);
    if (this.#waiting.length < MAX_WAITING_CHUNKS) this.#socket.resume();
  }

  /** Pending output is written first. Received data is ignored. */
  #close(isWritten: boolean): void {
    if (isWritten && this.#socket.writable) this.#socket.end();
    if (this.#closeAtMs !== Number.POSITIVE_INFINITY) return;
    const { clock, shared } = this.#host;
    this.#closeAtMs = clock.monotonic() + shared.limits.closeGraceMs;
    this.#takeWaiting();
    this.#socket.resume();
  }

  #socketClosed(reason: string): void {
    this.connection.socketClosed(reason);
  }
}

function peerOf(socket: Socket): string {
  const { remoteAddress, remotePort } = socket;
  if (remoteAddress !== undefined) {
    // A listener for both families reports an IPv4 client as ::ffff:10.0.0.1.
    const host = remoteAddress.replace(/^::ffff:(?=\d+\.)/, '');
    return host.includes(':') ? `[${host}]:${remotePort}` : `${host}:${remotePort}`;
  }
  const address = socket.address() as { readonly path?: string } | string;
  return (typeof address === 'string' ? address : address.path) ?? '';
}
