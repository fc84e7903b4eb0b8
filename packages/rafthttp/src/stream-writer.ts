import { hexId } from '@kontiki/cluster';
import type { Message } from '@kontiki/raft';
import { assert, type Timer } from '@kontiki/std';
import type { PeerContext } from './context.js';
import type { EndlessResponse } from './endless-response.js';
import type { Traffic } from './metrics.js';
import type { StreamKind } from './stream-reader.js';
import { Watchdog } from './watchdog.js';
import { ByteQueue } from './wire/byte-queue.js';
import { estimateBytes } from './wire/codec.js';
import type { FrameEncoder } from './wire/frames.js';

export interface StreamWriterOptions<M extends Message> {
  readonly kind: StreamKind;
  readonly peer: bigint;
  readonly traffic: Traffic;
  createEncoder(): FrameEncoder<M>;
  onUp(): void;
  onDown(reason: string): void;
}

/**
 * Maximum size of one write. The write timeout applies to each chunk, not to a whole frame, so that a large frame can
 * take longer on a slow connection.
 */
const CHUNK_BYTES = 64 * 1024;

/**
 * Writes one stream to a peer: the endless response to the request of its {@link StreamReader}.
 *
 * - There is at most one connection. A new one replaces the previous one.
 * - Messages are encoded only when the socket can accept them. The number and size of waiting messages is limited.
 * - When a connection ends, its waiting messages are dropped. No message is sent twice.
 */
export class StreamWriter<M extends Message> {
  readonly #options: StreamWriterOptions<M>;
  readonly #context: PeerContext;
  readonly #watchdog: Watchdog;
  #response: EndlessResponse | undefined;
  #encoder: FrameEncoder<M> | undefined;
  #heartbeat: Timer | undefined;
  #waiting: M[] = [];
  #waitingBytes = 0;
  /** Encoded bytes that are not written yet. */
  #unwritten: ByteQueue = new ByteQueue();
  /** The socket accepts no more bytes until `drain`. */
  #isFull = false;
  /** Whether anything was written since the last keepalive interval. */
  #hasWritten = false;

  constructor(options: StreamWriterOptions<M>, context: PeerContext) {
    this.#options = options;
    this.#context = context;
    this.#watchdog = new Watchdog(context.clock, context.limits.writeMs, () => {
      this.detach('write timeout');
    });
  }

  get isUp(): boolean {
    return this.#response !== undefined;
  }

  attach(response: EndlessResponse): void {
    this.detach('replaced by a newer connection');
    this.#response = response;
    this.#encoder = this.#options.createEncoder();
    response.on('drain', () => this.#drained(response));
    response.on('error', (error) => this.#ended(response, error.message));
    response.on('close', () => this.#ended(response, 'closed by the peer'));
    this.#heartbeat = this.#context.clock.every(this.#context.limits.readMs / 3, () => this.#keepAlive());
    this.#options.onUp();
  }

  /** Queues a message until {@link flush}. @returns false if there is no connection or the queue is full, and it was dropped */
  send(message: M): boolean {
    if (this.#response === undefined) return false;
    const { streamMessages, streamBytes } = this.#context.limits;
    const bytes = estimateBytes(message);
    if (this.#waiting.length >= streamMessages) return false;
    // A message above the limit is accepted if no other one waits.
    if (this.#waitingBytes > 0 && this.#waitingBytes + bytes > streamBytes) return false;
    this.#waiting.push(message);
    this.#waitingBytes += bytes;
    return true;
  }

  /** Closes the connection, if there is one. */
  detach(reason: string): void {
    if (this.#response !== undefined) this.#ended(this.#response, reason);
  }

  /** Writes what waits, and closes the connection. A removed member learns from these messages that its removal is committed. */
  stop(): void {
    const response = this.#response;
    if (response === undefined) return;
    this.flush();
    this.#ended(response, 'stopped', !this.#isFull);
  }

  /** Writes the queued messages together. What the socket does not accept follows by itself. */
  flush(): void {
    const response = this.#response;
    while (response !== undefined && response === this.#response && !this.#isFull) {
      this.#encode();
      if (this.#unwritten.length === 0) return;
      this.#write(response, this.#unwritten.take(Math.min(this.#unwritten.length, CHUNK_BYTES))!);
    }
  }

  /** Encodes waiting messages until there is a full chunk. */
  #encode(): void {
    let count = 0;
    while (count < this.#waiting.length && this.#unwritten.length < CHUNK_BYTES) {
      const message = this.#waiting[count++]!;
      for (const part of this.#encoder!.encode(message)) this.#unwritten.push(part);
      this.#waitingBytes -= estimateBytes(message);
    }
    if (count === 0) return;
    if (count === this.#waiting.length) this.#waiting = [];
    else this.#waiting.splice(0, count);
    assert(this.#waiting.length > 0 || this.#waitingBytes === 0, 'a message has changed while it waited');
  }

  #write(response: EndlessResponse, bytes: Uint8Array): void {
    this.#hasWritten = true;
    this.#options.traffic.sentBytes.add(bytes.length);
    if (response.write(bytes)) return;
    this.#isFull = true;
    this.#watchdog.start();
  }

  #drained(response: EndlessResponse): void {
    if (response !== this.#response) return;
    this.#isFull = false;
    this.#watchdog.stop();
    this.flush();
  }

  #keepAlive(): void {
    const idle = !this.#hasWritten && !this.#isFull;
    this.#hasWritten = false;
    if (idle && this.#response !== undefined) {
      assert(this.#unwritten.length === 0, 'a keepalive would be written into the middle of a frame');
      this.#write(this.#response, this.#encoder!.linkHeartbeat());
      this.#hasWritten = false;
    }
  }

  /** @param isFlushed  delivers what was written before the connection is closed */
  #ended(response: EndlessResponse, reason: string, isFlushed = false): void {
    if (response !== this.#response) return;
    const { peer, kind, traffic, onDown } = this.#options;
    const { events, logger } = this.#context;
    this.#response = undefined;
    this.#encoder = undefined;
    this.#heartbeat?.cancel();
    this.#watchdog.stop();
    this.#isFull = false;
    const lost = this.#waiting.length + Math.min(this.#unwritten.length, 1);
    this.#waiting = [];
    this.#waitingBytes = 0;
    this.#unwritten = new ByteQueue();
    if (isFlushed) this.#finish(response);
    else response.destroy();
    logger.info('stream to remote peer ended', { stream: kind, 'remote-peer-id': hexId(peer), reason });
    if (lost > 0) {
      traffic.sentFailures.add(lost);
      events.reportUnreachable(peer);
    }
    onDown(reason);
  }

  /** Closes the connection when everything written has been passed to the operating system, or after the write timeout. */
  #finish(response: EndlessResponse): void {
    const timer = this.#context.clock.after(this.#context.limits.writeMs, () => response.destroy());
    response.on('close', () => timer.cancel());
    response.end(() => response.destroy());
  }
}
