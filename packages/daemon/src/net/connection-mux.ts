import { createServer, type Server, type Socket } from 'node:net';
import { assert, type Clock, type Logger } from '@kontiki/std';
import { enableKeepAlive } from '@kontiki/std/node';
import { addressPrefix } from '../address/address-prefix.js';
import { remoteAddressOf } from '../address/remote-address.js';
import { type EndpointUrl, isSecure } from '../flags/urls.js';
import { type WarningReason, withReason } from '../log/warning-reason.js';
import { HandshakeScheduler } from '../tls/handshake-scheduler.js';
import type { HandshakeHandler, TlsHandshaker } from '../tls/handshaker.js';
import { type BindOptions, bindTo, boundUrl } from './bind.js';
import { ConnectionLimit } from './connection-limit.js';
import type { ConnectionQueue } from './connection-queue.js';
import { detectProtocol, type Protocol } from './detect-protocol.js';
import { hasOperatorSetting } from './operator-setting.js';
import { DEFAULT_PENDING_LIMITS, type PendingConnectionLimits, PendingConnections } from './pending-connections.js';

/** What is known of a connection when its handler takes it over. */
export interface ConnectionInfo {
  readonly secure: boolean;
  readonly protocol: 'http1' | 'http2';
  /** The user that the client certificate logs in as; `undefined` if there is none, or certificates are no logins. */
  readonly identity: string | undefined;
  /** Whether the client asks for this server even if it refuses others. @see hasOperatorSetting */
  readonly isOperator?: boolean;
  /** Must be called at the first complete request or HTTP/2 SETTINGS frame. Until then the connection is pending. */
  onFirstRequest(): void;
}

type ConnectionSecurity = Pick<ConnectionInfo, 'secure' | 'identity'>;

/** Takes over a connection. The bytes that were read to detect its protocol are back in the socket. */
export type ConnectionHandler = (socket: Socket, connection: ConnectionInfo) => void;

/** Handlers by protocol. Connections of a protocol without a handler are closed. */
export interface ProtocolHandlers {
  /** For HTTP/2, which all gRPC clients speak. */
  readonly grpc?: ConnectionHandler;
  readonly http?: ConnectionHandler;
}

export interface ListenOptions extends BindOptions {
  /** The kind of callers, for the log. Default: clients. */
  readonly side?: 'client' | 'peer';
  readonly clock: Clock;
  readonly logger: Logger;
  /** Required if a URL is a secure one. */
  readonly tls?: TlsHandshaker | undefined;
  /** Whether a client's address must match the SANs of its certificate, as etcd demands on addresses for metrics. */
  readonly checkAddress?: boolean;
  readonly limits?: Partial<PendingConnectionLimits>;
  /** Connections beyond it are closed at once. Shared by the listeners of a process. Default: its file descriptors. */
  readonly connectionLimit?: ConnectionLimit;
  /** In which new connections wait while memory is short. Default: none wait. */
  readonly queue?: ConnectionQueue | undefined;
  /** Whether connections wait, without a handshake and without a time limit, until {@link ConnectionMux.release}. */
  readonly isHeld?: boolean;
}

/** Warnings with the same message are limited within this period, so that a flood of connections does not flood the log. */
const WARNING_PERIOD_MS = 10_000;
/** Rejected handshakes logged per period: enough to see that clients fail for several reasons. */
const MAX_REJECTIONS_LOGGED = 10;
const PLAINTEXT: ConnectionSecurity = { secure: false, identity: undefined };

interface PortSecurity {
  readonly tls: boolean;
  readonly plaintext: boolean;
}

/**
 * Listens on every URL and dispatches each connection to gRPC or HTTP by its first bytes, as cmux does for etcd. Two URLs
 * may name one port, with TLS and without: the first bytes tell these apart, too.
 *
 * A connection without a complete request is closed after `firstRequestTimeoutMs`, or earlier if there are many. After
 * that its handler is responsible for timeouts. `close` closes all connections.
 *
 * @throws Error with a human-readable message if an address cannot be bound; none stays bound then
 */
export async function listen(
  urls: readonly EndpointUrl[],
  protocols: ProtocolHandlers,
  options: ListenOptions,
): Promise<ConnectionMux> {
  const mux = new ConnectionMux(protocols, options);
  try {
    for (const sameAddress of groupByAddress(urls)) await mux.open(sameAddress);
    return mux;
  } catch (error) {
    await mux.close(0);
    throw error;
  }
}

/** Open listeners and the connections they accepted. Created by {@link listen}. */
export class ConnectionMux {
  readonly #protocols: ProtocolHandlers;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #tls: TlsHandshaker | undefined;
  readonly #checkAddress: boolean;
  readonly #connectionLimit: ConnectionLimit;
  readonly #queue: ConnectionQueue | undefined;
  readonly #side: 'client' | 'peer';
  readonly #bindOptions: BindOptions;
  readonly #servers: Server[] = [];
  readonly #urls = new Map<string, string>();
  readonly #sockets = new Set<Socket>();
  readonly #pendingConnections: PendingConnections;
  readonly #handshakes: HandshakeScheduler;
  /** The current period of each message: how often it was logged, and when the period ends. */
  readonly #warnings = new Map<string, { logged: number; readonly endMs: number }>();
  /** Connections that wait for {@link release}; `undefined` after it. */
  #held: Map<Socket, PortSecurity> | undefined;
  #closing = false;
  #onEmpty: (() => void) | undefined;

  constructor(protocols: ProtocolHandlers, options: ListenOptions) {
    this.#protocols = protocols;
    this.#clock = options.clock;
    this.#logger = options.logger;
    this.#pendingConnections = new PendingConnections({ ...DEFAULT_PENDING_LIMITS, ...options.limits }, options.clock);
    this.#handshakes = new HandshakeScheduler(options.clock);
    this.#tls = options.tls;
    this.#checkAddress = options.checkAddress ?? false;
    this.#queue = options.queue;
    this.#side = options.side ?? 'client';
    this.#bindOptions = options;
    this.#connectionLimit = options.connectionLimit ?? ConnectionLimit.ofProcess();
    this.#held = options.isHeld === true ? new Map() : undefined;
  }

  /** The URLs as bound: with the port that the system chose for port 0. */
  get urls(): readonly string[] {
    return [...this.#urls.values()];
  }

  /** The URLs as configured, to those as bound. */
  get boundUrls(): ReadonlyMap<string, string> {
    return this.#urls;
  }

  /** Numbers of open connections, and of those that have not sent a complete request. */
  get connections(): { readonly all: number; readonly pending: number } {
    return { all: this.#sockets.size, pending: this.#pendingConnections.size };
  }

  /** @param urls  of one address: a secure one, a plaintext one, or both */
  async open(urls: readonly EndpointUrl[]): Promise<void> {
    const security: PortSecurity = { tls: urls.some(isSecure), plaintext: !urls.every(isSecure) };
    assert(!security.tls || this.#tls !== undefined, 'a secure address has a certificate');
    const server = createServer({ noDelay: true }, (socket) => this.#accept(enableKeepAlive(socket), security));
    await bindTo(server, urls[0]!, this.#bindOptions);
    for (const url of urls) this.#urls.set(url.text, boundUrl(server, url));
    server.on('error', (error) => this.#logger.error('listener failed', { url: urls[0]!.text, error }));
    this.#servers.push(server);
  }

  /** Serves the connections that were held, and all later ones. Idempotent. */
  release(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const [socket, security] of held) if (!socket.destroyed) this.#admit(socket, security);
  }

  /**
   * Stops accepting, closes the pending connections, waits for the handlers to close theirs (the caller must have them do
   * so), and destroys what is still open after `graceMs`.
   */
  async close(graceMs: number): Promise<void> {
    this.#closing = true;
    for (const server of this.#servers) server.close();
    this.#pendingConnections.closeAll();
    this.#queue?.closeAll();
    for (const socket of this.#held?.keys() ?? []) socket.destroy();
    if (this.#sockets.size === 0) return;
    const timer = this.#clock.after(graceMs, () => {
      for (const socket of this.#sockets) socket.destroy();
    });
    await new Promise<void>((resolve) => {
      const before = this.#onEmpty;
      this.#onEmpty = () => {
        before?.();
        resolve();
      };
    });
    timer.cancel();
  }

  #accept(socket: Socket, security: PortSecurity): void {
    // Without a listener, an error before the connection has a handler would end the process.
    socket.on('error', ignore);
    if (this.#closing || !this.#connectionLimit.acquire()) {
      if (!this.#closing)
        this.#warnRateLimited('too many connections', { 'connections-max': this.#connectionLimit.max });
      socket.destroy();
      return;
    }
    this.#sockets.add(socket);
    socket.once('close', () => this.#onSocketClosed(socket));
    if (this.#held === undefined) this.#admit(socket, security);
    else this.#held.set(socket, security);
  }

  #admit(socket: Socket, security: PortSecurity): void {
    const queue = this.#queue;
    if (queue === undefined) return this.#serve(socket, security);
    const refuse = (): void => {
      const fields = { 'remote-addr': remoteAddressOf(socket), connections: queue.open };
      this.#warnRateLimited(
        'closed a new connection for lack of memory: close others, or give the member more',
        fields,
      );
      socket.destroy();
    };
    queue.add(socket, () => this.#serve(socket, security), refuse);
  }

  #serve(socket: Socket, security: PortSecurity): void {
    const closed = this.#pendingConnections.add(socket);
    if (closed > 0) this.#warnRateLimited('too many silent connections; closed the oldest', { closed });
    detectProtocol(socket, (protocol, head) => {
      if (security.tls && (protocol === 'tls' || !security.plaintext)) this.#startTlsHandshake(socket, protocol);
      else this.#dispatch(socket, protocol, socket, PLAINTEXT, head);
    });
  }

  #startTlsHandshake(socket: Socket, protocol: Protocol): void {
    const refused = (error: string, serverName = '', reason?: WarningReason): void => {
      if (this.#closing) return;
      const fields = { 'remote-addr': remoteAddressOf(socket), 'server-name': serverName, error };
      this.#warnOfRejection(fields, reason);
    };
    if (protocol !== 'tls') {
      refused('tls: first record does not look like a TLS handshake', '', 'peer-sent-no-tls');
      socket.destroy();
      return;
    }
    const secured: HandshakeHandler['secured'] = (secure, identity) => {
      secure.on('error', ignore);
      const security = { secure: true, identity };
      detectProtocol(secure, (inner, head) => this.#dispatch(socket, inner, secure, security, head));
    };
    const tls = this.#tls!;
    const start = (): void => {
      if (!socket.destroyed) tls.accept(socket, { refused, secured, checkAddress: this.#checkAddress });
    };
    const address = addressPrefix(socket.remoteAddress ?? '');
    void tls.refresh().then(() => this.#handshakes.schedule(address, start));
  }

  /** @param socket  carries the protocol: the accepted connection itself, or TLS on it */
  #dispatch(
    accepted: Socket,
    protocol: Protocol,
    socket: Socket,
    security: ConnectionSecurity,
    head: Uint8Array,
  ): void {
    const { grpc, http } = this.#protocols;
    const handler = protocol === 'http2' ? grpc : protocol === 'http1' ? http : undefined;
    if (handler === undefined || (protocol !== 'http1' && protocol !== 'http2')) {
      if (protocol === 'tls' && !security.secure) {
        const fields = {
          'remote-addr': remoteAddressOf(socket),
          error: 'got a TLS handshake, but this address has no TLS',
        };
        this.#warnOfRejection(fields, 'peer-sent-tls');
      }
      socket.destroy();
      return;
    }
    try {
      const isOperator = protocol === 'http2' && hasOperatorSetting(head);
      handler(socket, {
        ...security,
        protocol,
        isOperator,
        onFirstRequest: () => this.#pendingConnections.remove(accepted),
      });
    } catch (error) {
      this.#logger.error('failed to serve a new connection', { protocol, error });
      socket.destroy();
    }
  }

  #onSocketClosed(socket: Socket): void {
    this.#pendingConnections.remove(socket);
    this.#held?.delete(socket);
    this.#sockets.delete(socket);
    this.#connectionLimit.release();
    if (this.#sockets.size === 0) this.#onEmpty?.();
  }

  #warnOfRejection(
    fields: Readonly<Record<string, unknown>>,
    forPeer: WarningReason = 'peer-connection-rejected',
  ): void {
    const reason = this.#side === 'peer' ? forPeer : undefined;
    this.#warnRateLimited(
      `rejected connection on ${this.#side} endpoint`,
      withReason(reason, fields),
      MAX_REJECTIONS_LOGGED,
    );
  }

  /** @param maxLogged  of the same message within {@link WARNING_PERIOD_MS} */
  #warnRateLimited(message: string, fields: Readonly<Record<string, unknown>>, maxLogged = 1): void {
    const nowMs = this.#clock.monotonic();
    const last = this.#warnings.get(message);
    const period = last !== undefined && nowMs < last.endMs ? last : { endMs: nowMs + WARNING_PERIOD_MS, logged: 0 };
    this.#warnings.set(message, period);
    if (period.logged++ < maxLogged) this.#logger.warn(message, fields);
  }
}

/** Groups URLs of the same host and port, or of the same unix socket. */
function groupByAddress(urls: readonly EndpointUrl[]): Iterable<readonly EndpointUrl[]> {
  const groups = new Map<string, EndpointUrl[]>();
  for (const url of urls) {
    const address = url.text.slice(url.text.indexOf('://'));
    groups.getOrInsert(address, []).push(url);
  }
  return groups.values();
}

function ignore(): void {}
