import { once, setMaxListeners } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, type TLSSocket } from 'node:tls';
import { type Clock, type Logger, noopLogger, type OptionNames, type Random } from '@kontiki/std';
import { enableKeepAlive, systemClock, systemRandom } from '@kontiki/std/node';
import type { Transport } from '../../driver/ports.js';
import { RaftError } from '../../errors.js';
import type { Message, SnapshotMessage } from '../../message.js';
import { checker } from '../../options.js';
import type { NodeId, Snapshot, SnapshotMeta } from '../../types.js';
import { ByteWriter, invalid } from '../encoding/bytes.js';
import { decodeMessage, writeMessage } from '../encoding/encode-message.js';
import { frame } from '../encoding/frames.js';
import { checkTls } from './check-tls.js';
import { type Exchange, exchange, nextContent } from './exchange.js';
import { decodeHello, encodeAcceptance, encodeReply, type Hello } from './hello.js';
import { ACCEPT_MS, PeerLink } from './peer-link.js';
import { chunksInMemory, collect, receivedChunks, sendSnapshot } from './snapshot-transfer.js';
import { formatAddress, parseAddress, pem, SocketReader, type TransportTls } from './sockets.js';

/** The part of a `RaftDriver` that a transport calls. */
export interface MessageReceiver {
  receive(message: Message): void;
  reportUnreachable(id: NodeId): void;
  reportSnapshot(id: NodeId, delivered: boolean): void;
  reportProcessExit(id: NodeId): void;
}

/** Where the data of snapshots is read and stored, so that it need not fit into memory. */
export interface SnapshotStreams {
  /** The data of a snapshot for another member. */
  read(snapshot: Snapshot): AsyncIterable<Uint8Array>;
  /** Stores the data of a received snapshot, durably. @returns the `data` of the snapshot that the driver receives */
  write(meta: SnapshotMeta, chunks: AsyncIterable<Uint8Array>): Promise<Uint8Array>;
}

/** A peer as it introduced itself. */
export type PeerIntroduction = Pick<Hello, 'from' | 'identity' | 'address' | 'description'>;

export interface TcpTransportOptions {
  readonly id: NodeId;
  /** `host:port` to listen on; port 0 selects a free one. */
  readonly listen: string;
  /** `host:port` at which peers reach this member. Default: where it listens. */
  readonly address?: string;
  /** Members of clusters with different names refuse each other. Default ''. */
  readonly cluster?: string;
  /** Differs between two data directories of the same member. For `admit`. Default ''. */
  readonly identity?: string;
  /** Required unless `listen` is a loopback address. With `false`, the network must be private. */
  readonly tls?: TransportTls | false;
  /** Maximum bytes of one message, and of a snapshot in memory. Default 64 MiB. */
  readonly maxMessageBytes?: number;
  /** Maximum bytes that wait for one peer; further messages are dropped, and sent again by Raft. Default 64 MiB. */
  readonly maxQueuedBytes?: number;
  /** Default: the data of snapshots is in memory, at most `maxMessageBytes`. */
  readonly snapshots?: SnapshotStreams;
  /** What this member tells a peer in each handshake, for its `admit` and its `probe`. Default: nothing. */
  readonly describe?: (peer: NodeId) => string;
  /** Decides about a peer that connects; if it rejects, the peer is refused with the message of the error. */
  readonly admit?: (peer: PeerIntroduction) => Promise<void>;
  /** Called when a peer refuses this member; `code` is that of a RaftError, or empty. */
  readonly onRefused?: (peer: NodeId, code: string, reason: string) => void;
  readonly clock?: Clock;
  readonly random?: Random;
  /** Receives a warning for every peer that cannot be reached or is refused, with its address and the reason. */
  readonly logger?: Logger;
}

const OPTION_NAMES: OptionNames<TcpTransportOptions> = {
  id: true,
  listen: true,
  address: true,
  cluster: true,
  identity: true,
  tls: true,
  maxMessageBytes: true,
  maxQueuedBytes: true,
  snapshots: true,
  describe: true,
  admit: true,
  onRefused: true,
  clock: true,
  random: true,
  logger: true,
};

/** Connections that have not introduced themselves; further ones are closed. */
const MAX_PENDING = 100;
const MAX_HELLO_BYTES = 64 * 1024;
const MAX_MESSAGE_BYTES = 64 * 1024 * 1024;

/**
 * Sends messages between members over TCP. Each member connects to all others, and sends on its own connections; a snapshot has a
 * connection for itself. A peer tells its address when it connects.
 */
export class TcpTransport implements Transport {
  /** `host:port` at which peers reach this member. */
  readonly address: string;
  readonly #options: TcpTransportOptions;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #server: Server;
  readonly #links = new Map<NodeId, PeerLink>();
  /** All connections from others, also those whose TLS handshake has not ended. */
  readonly #connections = new Set<Socket>();
  /** Accepted connections, with the member that has introduced itself. */
  readonly #sockets = new Map<Socket, NodeId | undefined>();
  /** Peers to which a snapshot is being sent. */
  readonly #snapshotsTo = new Set<NodeId>();
  readonly #closing = new AbortController();
  #pending = 0;
  #receiver: MessageReceiver | undefined;

  /** Resolves when peers can connect. @throws RaftError INVALID_OPTIONS; the error of the socket, such as EADDRINUSE */
  static async listen(options: TcpTransportOptions): Promise<TcpTransport> {
    const { host, port } = parseAddress(options.listen);
    checker.options('TcpTransport.listen', options, OPTION_NAMES);
    checkTls(options.tls, [options.listen]);
    const tls = options.tls || undefined;
    const server =
      tls === undefined
        ? createServer({ noDelay: true })
        : createTlsServer({
            ca: pem(tls.ca),
            cert: pem(tls.cert),
            key: pem(tls.key),
            requestCert: true,
            rejectUnauthorized: true,
            handshakeTimeout: ACCEPT_MS,
          });
    server.listen({ host, port });
    await once(server, 'listening');
    const actual = formatAddress(host, (server.address() as AddressInfo).port);
    return new TcpTransport(options, server, options.address ?? actual);
  }

  private constructor(options: TcpTransportOptions, server: Server, address: string) {
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
    this.#logger = options.logger ?? noopLogger;
    this.#server = server;
    this.address = address;
    // One for each probe and snapshot.
    setMaxListeners(0, this.#closing.signal);
    server.on(options.tls ? 'secureConnection' : 'connection', (socket: Socket) => this.#accept(socket));
    server.on('connection', (socket: Socket) => {
      enableKeepAlive(socket);
      this.#connections.add(socket.on('close', () => this.#connections.delete(socket)));
    });
    server.on('tlsClientError', (error: Error, socket: TLSSocket) => {
      this.#warn(socket, 'unknown', handshakeProblem(error, socket));
      socket.destroy();
    });
    // Such as too many open files: the connection is lost, its peer will try again.
    server.on('error', (error) => this.#logger.warn('cannot accept a connection', { error: String(error) }));
  }

  /** Delivers messages to this driver. Until then they are dropped. */
  attach(receiver: MessageReceiver): void {
    this.#receiver = receiver;
  }

  /** Connects to a peer, unless it is connected. */
  connect(id: NodeId, address: string): void {
    const link = this.#links.get(id);
    if (id === this.#options.id || this.#closing.signal.aborted) return;
    parseAddress(address);
    if (link !== undefined) {
      link.connect(address);
      return;
    }
    this.#links.set(
      id,
      new PeerLink(id, address, {
        hello: () => this.#hello('messages', id),
        tls: this.#options.tls || undefined,
        maxQueuedBytes: this.#options.maxQueuedBytes ?? 64 * 1024 * 1024,
        clock: this.#clock,
        random: this.#options.random ?? systemRandom,
        logger: this.#logger,
        onExit: () => this.#receiver?.reportProcessExit(id),
        onRefused: (code, reason) => this.#options.onRefused?.(id, code, reason),
      }),
    );
  }

  /** Whether `connect` was called for the peer, or it has connected. */
  isKnown(id: NodeId): boolean {
    return this.#links.has(id);
  }

  /** Where a known peer listens. */
  addressOf(id: NodeId): string | undefined {
    return this.#links.get(id)?.address;
  }

  /**
   * Makes a handshake with a member on a connection of its own.
   *
   * @returns what its `describe` says; undefined if it has none
   * @throws Error with the reason, if it refuses this member or does not answer in time
   */
  probe(id: NodeId, address: string, timeoutMs: number): Promise<string | undefined> {
    return exchange(
      { ...this.#exchange('messages', id, address), timeoutMs },
      async (_, __, description) => description,
    );
  }

  /** Whether a snapshot is on its way to a peer. */
  isSendingSnapshot(id: NodeId): boolean {
    return this.#snapshotsTo.has(id);
  }

  /** Closes the connections with a peer. It may connect again, if it is admitted. */
  disconnect(id: NodeId): void {
    this.#links.get(id)?.close();
    this.#links.delete(id);
    for (const [socket, peer] of this.#sockets) if (peer === id) socket.destroy();
  }

  send(messages: readonly Message[]): void {
    const frames = new Map<NodeId, Uint8Array[]>();
    for (const message of messages) {
      if (message.type === 'snapshot') {
        void this.#sendSnapshot(message);
        continue;
      }
      const writer = new ByteWriter();
      writeMessage(writer, message);
      const bytes = frame(writer.finish());
      frames.getOrInsert(message.to, []).push(bytes);
    }
    for (const [id, batch] of frames) {
      if (this.#links.get(id)?.send(batch) !== true) this.#receiver?.reportUnreachable(id);
    }
  }

  /** Closes all connections. Later messages are dropped. */
  async close(): Promise<void> {
    this.#closing.abort();
    this.#receiver = undefined;
    for (const id of [...this.#links.keys()]) this.disconnect(id);
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    for (const socket of [...this.#sockets.keys(), ...this.#connections]) socket.destroy();
    await closed;
  }

  #hello(purpose: Hello['purpose'], to: NodeId): Hello {
    const { id, cluster = '', identity = '', describe } = this.#options;
    return { purpose, cluster, from: id, to, identity, address: this.address, description: describe?.(to) };
  }

  #exchange(purpose: Hello['purpose'], to: NodeId, address: string): Exchange {
    const hello = this.#hello(purpose, to);
    const tls = this.#options.tls || undefined;
    return { address, tls, hello, clock: this.#clock, timeoutMs: ACCEPT_MS, signal: this.#closing.signal };
  }

  async #sendSnapshot(message: SnapshotMessage): Promise<void> {
    const { to, snapshot } = message;
    const address = this.#links.get(to)?.address;
    // The driver repeats a snapshot only after a report; a second one would compete with the first.
    if (this.#snapshotsTo.has(to)) return;
    this.#snapshotsTo.add(to);
    let delivered = false;
    try {
      if (address === undefined) throw new Error('its address is unknown');
      const chunks = this.#options.snapshots?.read(snapshot) ?? chunksInMemory(snapshot);
      await sendSnapshot(message, chunks, this.#exchange('snapshot', to, address));
      delivered = true;
    } catch (error) {
      if (!this.#closing.signal.aborted) {
        this.#logger.warn('could not send a snapshot', { peer: String(to), address, error: String(error) });
      }
    }
    this.#snapshotsTo.delete(to);
    this.#receiver?.reportSnapshot(to, delivered);
  }

  #accept(socket: Socket): void {
    if (this.#pending >= MAX_PENDING || this.#closing.signal.aborted) {
      socket.destroy();
      return;
    }
    this.#sockets.set(socket, undefined);
    socket.on('close', () => this.#sockets.delete(socket));
    void this.#serve(socket);
  }

  async #serve(socket: Socket): Promise<void> {
    const reader = new SocketReader(socket, MAX_HELLO_BYTES);
    let peer: Hello | undefined;
    try {
      peer = await this.#introduce(socket, reader);
      if (peer === undefined) return;
      reader.maxFrameBytes = this.#options.maxMessageBytes ?? MAX_MESSAGE_BYTES;
      const ping = reader.keepAlive(this.#clock);
      try {
        if (peer.purpose === 'messages') await this.#receiveMessages(peer, reader);
        else await this.#receiveSnapshot(peer, socket, reader);
      } finally {
        ping.cancel();
      }
      socket.end();
    } catch (error) {
      if (this.#closing.signal.aborted) return;
      this.#warn(socket, peer === undefined ? 'unknown' : String(peer.from), String(error));
      // The peer logs the reason too, if it is one.
      if (!socket.destroyed) socket.end(frame(encodeReply(error)), () => socket.destroy());
    }
  }

  /** Reads and answers the hello. @returns undefined if the connection ended before */
  async #introduce(socket: Socket, reader: SocketReader): Promise<Hello | undefined> {
    const timeout = this.#clock.after(ACCEPT_MS, () => socket.destroy());
    this.#pending++;
    try {
      const first = await reader.contents.next();
      if (first.done === true) return undefined;
      const hello = decodeHello(first.value);
      const { id, cluster = '', admit } = this.#options;
      if (hello.cluster !== cluster) {
        throw new RaftError('INVALID_OPTIONS', `this is cluster '${cluster}', and not '${hello.cluster}'`);
      }
      if (hello.to !== id) throw new RaftError('INVALID_OPTIONS', `this is member ${id}, and not ${hello.to}`);
      await admit?.(hello);
      this.#sockets.set(socket, hello.from);
      this.connect(hello.from, hello.address);
      socket.write(frame(encodeAcceptance(this.#options.describe?.(hello.from))));
      return hello;
    } finally {
      this.#pending--;
      timeout.cancel();
    }
  }

  async #receiveMessages(peer: Hello, reader: SocketReader): Promise<void> {
    for await (const content of reader.contents) {
      if (content.length > 0) this.#receiver?.receive(checked(decodeMessage(content), peer));
    }
  }

  async #receiveSnapshot(peer: Hello, socket: Socket, reader: SocketReader): Promise<void> {
    const first = await nextContent(reader.contents);
    if (first === undefined) return;
    const message = checked(decodeMessage(first), peer);
    if (message.type !== 'snapshot') throw invalid(`is a ${message.type} instead of a snapshot`);
    const { meta } = message.snapshot;
    const chunks = receivedChunks(reader.contents);
    const data = await (this.#options.snapshots?.write(meta, chunks) ??
      collect(chunks, this.#options.maxMessageBytes ?? MAX_MESSAGE_BYTES));
    this.#receiver?.receive({ ...message, snapshot: { meta, data } });
    socket.write(frame(encodeReply()));
  }

  #warn(socket: Socket, peer: string, problem: string): void {
    if (this.#closing.signal.aborted) return;
    // A socket that is closed has none.
    const { remoteAddress, remotePort = 0 } = socket;
    const address = remoteAddress === undefined ? 'unknown' : formatAddress(remoteAddress, remotePort);
    this.#logger.warn('refused a peer', { peer, address, problem });
  }
}

/** Whichever side rejects a certificate, Node reports only that the connection has ended. */
function handshakeProblem(error: NodeJS.ErrnoException, { authorizationError }: TLSSocket): string {
  if (authorizationError) return `its certificate is not accepted: ${authorizationError}`;
  return error.code === 'ECONNRESET'
    ? "it has ended the TLS handshake; it may not accept this member's certificate"
    : error.message;
}

/** Throws RaftError INVALID_MESSAGE if the message is not from the peer that sent it. */
function checked(message: Message, { from, to }: Hello): Message {
  // A forwarded proposal has the id of the member that made it.
  const isForwarded = message.type === 'propose' || message.type === 'transferLeader';
  if (message.to !== to || (message.from !== from && !isForwarded)) {
    throw invalid(`is from member ${message.from} to ${message.to}, on a connection from ${from} to ${to}`);
  }
  return message;
}
