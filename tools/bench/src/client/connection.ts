import { once } from 'node:events';
import { connect as connectPlain, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { ClientTls } from '@kontiki-tools/harness';
import { framedBytes } from '../grpc-frame.js';
import {
  DEFAULT_WINDOW_BYTES,
  Flag,
  FRAME_HEADER_BYTES,
  FrameType,
  frame,
  greeting,
  messageFrameBytes,
  putFrameHeader,
  putMessageFrame,
  windowUpdate,
} from './frames.js';
import { requestHead } from './head.js';
import { Outgoing } from './outgoing.js';

/** The address of a server. */
export interface Target {
  readonly url: string;
  /** For an https server. */
  readonly tls?: ClientTls | undefined;
  readonly token?: string | undefined;
}

/** Receives what the server sends on the streams of one connection. An error that it throws ends the connection. */
export interface Receiver {
  /** A complete message without gRPC's prefix; the bytes are valid only during the call. */
  message(streamId: number, bytes: Buffer, start: number, end: number): void;
  /** The server has ended the stream, with any status. */
  ended(streamId: number): void;
  /** All messages of a read have been delivered. */
  read?(): void;
}

/** A message that spans several frames. */
interface Cut {
  /** Begins with the gRPC prefix; has the full size once that is known. */
  readonly bytes: Buffer;
  readonly have: number;
}

const PREFIX_BYTES = framedBytes(0);
/** The window of the connection and of each stream; large, so that the server does not wait for updates. */
const WINDOW_BYTES = 2 ** 30;
/** Window updates are sent for this many bytes. */
const WINDOW_PIECE_BYTES = 2 ** 22;
const READ_BYTES = 512 * 1024;

/** The place of a stream in tables, which is used again after a million calls so that they stay small. */
export function slotOf(streamId: number): number {
  return (streamId >>> 1) & 0xfffff;
}

/**
 * gRPC calls of one method, each with any number of messages, with minimal overhead, so that the load generator does
 * not limit the measurement. Received bytes are parsed in the read buffer; everything sent in one turn of the event
 * loop is one write.
 *
 * It observes the connection's send window, but not those of streams: less than 64 KiB may be in flight on each.
 *
 * Invariants: `#bytes` begins with the `#kept` bytes of an incomplete frame; a stream is in `#cut` while it has an
 * incomplete message.
 */
export class Connection {
  /** Rejects when the connection ends, for any reason. */
  readonly failed: Promise<never>;
  readonly #socket: Socket;
  readonly #receiver: Receiver;
  readonly #head: (first: boolean) => Uint8Array;
  readonly #bytes = Buffer.allocUnsafeSlow(READ_BYTES);
  #kept = 0;
  readonly #cut = new Map<number, Cut>();
  #fail!: (error: Error) => void;
  #lastId = -1;
  /** Bytes of DATA frames without a window update yet: in total, and by `slotOf`. */
  #taken = 0;
  readonly #takenOf: number[] = [];
  readonly #out = new Outgoing();
  #flushing = false;
  /** Messages that wait for the send window. */
  readonly #waiting: { readonly streamId: number; readonly message: Uint8Array; readonly last: boolean }[] = [];
  #room = DEFAULT_WINDOW_BYTES;

  private constructor({ url, tls, token }: Target, path: string, receiver: Receiver) {
    const { protocol, hostname, port, host } = new URL(url);
    const secure = protocol === 'https:';
    this.#head = requestHead({ authority: host, path, scheme: secure ? 'https' : 'http', token });
    this.#receiver = receiver;
    this.failed = new Promise((_, reject) => {
      this.#fail = reject;
    });
    this.failed.catch(() => {});
    const where = {
      host: hostname,
      port: Number(port),
      onread: {
        // Each read is placed after the rest of the last one.
        buffer: () => this.#bytes.subarray(this.#kept),
        callback: (count: number) => this.#read(count),
      },
    };
    this.#socket = secure ? connectTls({ ...where, ALPNProtocols: ['h2'], ...tls }) : connectPlain(where);
    this.#socket.setNoDelay(true);
    this.#socket.on('error', (error) => this.#fail(error));
    this.#socket.on('close', () => this.#fail(new Error('the server closed a connection')));
  }

  /** @param path `/package.Service/Method` */
  static async open(target: Target, path: string, receiver: Receiver): Promise<Connection> {
    const connection = new Connection(target, path, receiver);
    await once(connection.#socket, target.url.startsWith('https:') ? 'secureConnect' : 'connect');
    connection.#write(greeting(WINDOW_BYTES));
    return connection;
  }

  get ended(): boolean {
    return this.#socket.destroyed;
  }

  /** Begins a call. @returns its stream id */
  call(): number {
    const head = this.#head(this.#lastId < 0);
    this.#lastId += 2;
    this.#takenOf[slotOf(this.#lastId)] = 0;
    const start = this.#reserve(FRAME_HEADER_BYTES + head.length);
    const { block } = this.#out;
    block.set(head, putFrameHeader(block, start, FrameType.Headers, Flag.EndHeaders, this.#lastId, head.length));
    return this.#lastId;
  }

  /** @param message less than 16 KiB: one frame. @param last ends the request */
  send(streamId: number, message: Uint8Array, last = false): void {
    if (this.#waiting.length > 0 || this.#room < framedBytes(message.length)) {
      this.#waiting.push({ streamId, message, last });
    } else this.#send(streamId, message, last);
  }

  close(): void {
    this.#socket.destroy();
  }

  #send(streamId: number, message: Uint8Array, last: boolean): void {
    this.#room -= framedBytes(message.length);
    const start = this.#reserve(messageFrameBytes(message));
    putMessageFrame(this.#out.block, start, streamId, message, last);
  }

  #write(bytes: Uint8Array): void {
    const start = this.#reserve(bytes.length);
    this.#out.block.set(bytes, start);
  }

  /** Is sent at the end of this turn of the event loop. */
  #reserve(bytes: number): number {
    if (!this.#flushing) {
      this.#flushing = true;
      queueMicrotask(this.#flush);
    }
    return this.#out.reserve(bytes);
  }

  readonly #flush = (): void => {
    this.#flushing = false;
    if (!this.#socket.destroyed) this.#out.flush(this.#socket);
  };

  #read(count: number): boolean {
    const bytes = this.#bytes;
    const end = this.#kept + count;
    let at = 0;
    try {
      while (end - at >= FRAME_HEADER_BYTES) {
        const length = bytes.readUIntBE(at, 3);
        const next = at + FRAME_HEADER_BYTES + length;
        if (next > end) break;
        this.#frame(bytes[at + 3]!, bytes[at + 4]!, bytes.readUInt32BE(at + 5), at + FRAME_HEADER_BYTES, next);
        at = next;
      }
      this.#receiver.read?.();
    } catch (error) {
      this.#fail(error instanceof Error ? error : new Error(String(error)));
      this.#socket.destroy();
      return false;
    }
    if (at > 0) bytes.copyWithin(0, at, end);
    this.#kept = end - at;
    return true;
  }

  #frame(type: number, flags: number, streamId: number, start: number, end: number): void {
    switch (type) {
      case FrameType.Data:
        this.#data(streamId, start, end);
        if ((flags & Flag.EndStream) !== 0) this.#receiver.ended(streamId);
        return;
      case FrameType.Headers:
        if ((flags & Flag.EndStream) !== 0) this.#receiver.ended(streamId);
        return;
      case FrameType.RstStream:
        this.#receiver.ended(streamId);
        return;
      case FrameType.Settings:
        if ((flags & Flag.Ack) === 0) this.#write(frame(FrameType.Settings, Flag.Ack, 0, new Uint8Array(0)));
        return;
      case FrameType.Ping:
        if ((flags & Flag.Ack) === 0) {
          this.#write(frame(FrameType.Ping, Flag.Ack, 0, this.#bytes.subarray(start, end)));
        }
        return;
      case FrameType.GoAway:
        throw new Error(`the server ended the connection: ${this.#bytes.toString('latin1', start + 8, end)}`);
      case FrameType.WindowUpdate:
        if (streamId === 0) this.#moreRoom(this.#bytes.readUInt32BE(start));
        return;
      default:
        return;
    }
  }

  #moreRoom(bytes: number): void {
    this.#room += bytes;
    let sent = 0;
    for (const { streamId, message, last } of this.#waiting) {
      if (this.#room < framedBytes(message.length)) break;
      this.#send(streamId, message, last);
      sent++;
    }
    this.#waiting.splice(0, sent);
  }

  #data(streamId: number, start: number, end: number): void {
    let at = start;
    if (this.#cut.size > 0) at = this.#mend(streamId, start, end);
    while (at < end) {
      const body = at + PREFIX_BYTES;
      const next = body <= end ? body + this.#bytes.readUInt32BE(at + 1) : Number.POSITIVE_INFINITY;
      if (next > end) {
        this.#keep(streamId, { bytes: Buffer.allocUnsafe(PREFIX_BYTES), have: 0 }, at, end);
        break;
      }
      this.#receiver.message(streamId, this.#bytes, body, next);
      at = next;
    }
    this.#giveBack(streamId, end - start);
  }

  /** Appends to an incomplete message. @returns where the next one begins */
  #mend(streamId: number, start: number, end: number): number {
    const cut = this.#cut.get(streamId);
    return cut === undefined ? start : this.#keep(streamId, cut, start, end);
  }

  #keep(streamId: number, cut: Cut, start: number, end: number): number {
    let { bytes, have } = cut;
    let at = start;
    for (;;) {
      const more = Math.min(bytes.length - have, end - at);
      this.#bytes.copy(bytes, have, at, at + more);
      at += more;
      have += more;
      const size = have < PREFIX_BYTES ? bytes.length : PREFIX_BYTES + bytes.readUInt32BE(1);
      if (have === size && have >= PREFIX_BYTES) {
        this.#cut.delete(streamId);
        this.#receiver.message(streamId, bytes, PREFIX_BYTES, size);
        return at;
      }
      if (size > bytes.length) bytes = Buffer.concat([bytes], size);
      if (at === end) {
        this.#cut.set(streamId, { bytes, have });
        return end;
      }
    }
  }

  #giveBack(streamId: number, bytes: number): void {
    this.#taken += bytes;
    if (this.#taken >= WINDOW_PIECE_BYTES) {
      this.#write(windowUpdate(0, this.#taken));
      this.#taken = 0;
    }
    const taken = this.#takenOf[slotOf(streamId)]! + bytes;
    if (taken < WINDOW_PIECE_BYTES) {
      this.#takenOf[slotOf(streamId)] = taken;
      return;
    }
    this.#write(windowUpdate(streamId, taken));
    this.#takenOf[slotOf(streamId)] = 0;
  }
}
