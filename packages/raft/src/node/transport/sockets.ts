import { connect, isIPv6, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { Clock, Timer } from '@kontiki/std';
import { enableKeepAlive, systemResolver } from '@kontiki/std/node';
import { RaftError } from '../../errors.js';
import { FrameReader, frame } from '../encoding/frames.js';

/** A frame without content, sent every second in both directions. */
const PING: Uint8Array = frame(new Uint8Array(0));
const PING_MS = 1000;
/** A connection on which nothing has arrived for this many seconds is closed. */
const MAX_SILENT_PINGS: number = 5;

/**
 * Certificates for connections between members. Each member presents its certificate, and accepts only those that `ca` has
 * signed; a certificate must be valid for the host in the member's address. All in PEM form.
 */
export interface TransportTls {
  readonly ca: string | Uint8Array;
  readonly cert: string | Uint8Array;
  readonly key: string | Uint8Array;
}

/** Splits `host:port`; IPv6 hosts are in brackets. Throws RaftError INVALID_OPTIONS. */
export function parseAddress(address: string): { readonly host: string; readonly port: number } {
  const [, bracketed, plain, digits] = /^(?:\[([^\]]+)\]|([^:[\]]+)):(\d{1,5})$/.exec(address) ?? [];
  const host = bracketed ?? plain;
  const port = Number(digits);
  if (host === undefined || port > 65_535) {
    throw new RaftError('INVALID_OPTIONS', `the address of a member must have the form host:port, is '${address}'`);
  }
  return { host, port };
}

export function formatAddress(host: string, port: number): string {
  return `${isIPv6(host) ? `[${host}]` : host}:${port}`;
}

/** Starts to connect; `connected` runs when data can be written. */
export function dial(address: string, tls: TransportTls | undefined, connected: () => void): Socket {
  const { host, port } = parseAddress(address);
  const { lookup } = systemResolver;
  const socket =
    tls === undefined
      ? connect({ host, port, lookup, noDelay: true }, connected)
      : connectTls({ host, port, lookup, ca: pem(tls.ca), cert: pem(tls.cert), key: pem(tls.key) }, connected);
  socket.setNoDelay(true);
  return enableKeepAlive(socket);
}

/** The error for a connection that has timed out. It names DNS if the lookup is the cause. */
export function timeoutError(socket: Socket, address: string, otherwise: string): Error {
  const delay = socket.connecting ? systemResolver.explainDelay(parseAddress(address).host) : undefined;
  return new Error(delay ?? otherwise);
}

export function pem(text: string | Uint8Array): string | Buffer {
  return typeof text === 'string' ? text : Buffer.from(text);
}

/**
 * Reads the frames of a socket one after the other. The socket stays open when a caller stops reading, so that it can be told why.
 */
export class SocketReader {
  /** The contents of the frames until the socket ends. Throws RaftError INVALID_MESSAGE. */
  readonly contents: AsyncGenerator<Uint8Array, void, undefined>;
  /** The error with which the socket ended, if it did. */
  error: Error | undefined;
  readonly #socket: Socket;
  /** Continues a read that waits for the socket. */
  #wake: (() => void) | undefined;
  #silentPings = 0;
  readonly #frames: FrameReader;

  constructor(socket: Socket, maxFrameBytes: number) {
    this.#socket = socket;
    this.#frames = new FrameReader(maxFrameBytes);
    this.contents = this.#read();
    for (const event of ['readable', 'end', 'close']) socket.on(event, () => this.#wake?.());
    // Followed by `close`.
    socket.on('error', (error) => (this.error = error));
  }

  set maxFrameBytes(bytes: number) {
    this.#frames.maxBytes = bytes;
  }

  /** Sends pings, and closes the socket when none arrive. Counts them, because a blocked event loop reads nothing either. */
  keepAlive(clock: Clock): Timer {
    return clock.every(PING_MS, () => {
      if (this.#wake !== undefined) this.#silentPings++;
      if (this.#silentPings > MAX_SILENT_PINGS) this.#socket.destroy(new Error('the other member does not respond'));
      else if (this.#socket.writableLength === 0) this.#socket.write(PING);
    });
  }

  async *#read(): AsyncGenerator<Uint8Array, void, undefined> {
    for (;;) {
      const chunk = await this.#chunk();
      if (chunk === undefined) return;
      yield* this.#frames.read(chunk);
    }
  }

  async #chunk(): Promise<Uint8Array | undefined> {
    for (;;) {
      const chunk = this.#socket.read() as Buffer | null;
      if (chunk !== null) {
        this.#silentPings = 0;
        // Not a Buffer, whose `slice` does not copy.
        return new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
      }
      if (this.#socket.readableEnded || this.#socket.destroyed) return undefined;
      await new Promise<void>((resolve) => (this.#wake = resolve));
      this.#wake = undefined;
    }
  }
}
