import type { Agent, AgentOptions, ClientRequest, RequestOptions } from 'node:http';
import { connect, isIP, type NetConnectOpts, type OnReadOpts, type Socket } from 'node:net';
import type { ConnectionOptions, TLSSocket } from 'node:tls';
import { type EndpointUrl, isSecure, parseUrls } from '@kontiki/daemon/flags';
import { enableKeepAlive, systemResolver } from '@kontiki/std/node';

const { Agent: HttpAgent, request } = process.getBuiltinModule('node:http');

/** Target of a request. */
export interface DialOptions extends RequestOptions {
  /** Use TLS. */
  readonly secure?: boolean;
}

/** Makes all connections to peers. */
export interface Dialer {
  /** `agent: false` uses a new connection. */
  request(options: DialOptions): ClientRequest;
  /** Creates a connection pool. */
  createAgent(options: AgentOptions): Agent;
  /**
   * Opens a connection without Node's streams: `onRead` gets the bytes that were read.
   * @throws Error if the URL requires TLS, which is not configured
   */
  connect(url: EndpointUrl, onRead: OnRead): Socket;
  /** From now on, the certificate of every peer must be valid for this name instead of the host of its URL. */
  requireName(name: string): void;
}

/** Called with a buffer that is used again. Returns false to stop reading. */
export type OnRead = (length: number, buffer: Uint8Array) => boolean;

/** Makes TLS connections. */
export interface SecureDialer {
  connect(options: ConnectionOptions & { readonly onread?: OnReadOpts }): TLSSocket;
}

const READ_BUFFER_BYTES = 64 * 1024;

/** Connection pool for HTTP/1.1 with and without TLS. */
class PeerAgent extends HttpAgent {
  readonly #tls: SecureDialer | undefined;

  constructor(options: AgentOptions, tls: SecureDialer | undefined) {
    super(options);
    this.#tls = tls;
  }

  /** Called by Node for each new connection. `path` is that of a Unix socket. */
  override createConnection(
    options: DialOptions,
    done?: (error: Error | null, socket: Socket) => void,
  ): Socket | undefined {
    if (options.secure !== true) return connectPlain(options as NetConnectOpts);
    if (this.#tls === undefined) {
      done?.(new MissingTlsError(), undefined as never);
      return undefined;
    }
    const { host, port, path, timeout, localAddress } = options;
    return this.#tls.connect({
      ...(path ? { path } : { host: host!, port: Number(port), ...(localAddress !== undefined && { localAddress }) }),
      ...secureOptions(host),
      ...(timeout !== undefined && { timeout }),
    });
  }

  /** Key of the pool: connections with equal names are interchangeable. */
  override getName(options?: DialOptions): string {
    return `${super.getName(options as Parameters<Agent['getName']>[0])}:${options?.secure === true ? 'tls' : ''}`;
  }
}

/** A peer's URL is an https URL, but this member has no TLS files for peers. */
export class MissingTlsError extends Error {
  constructor() {
    super('the peer URL requires TLS: set --peer-cert-file and --peer-key-file, or --peer-trusted-ca-file');
  }
}

function connectPlain(options: NetConnectOpts): Socket {
  return enableKeepAlive(connect({ ...options, lookup: systemResolver.lookup }));
}

function secureOptions(host: string | null | undefined): ConnectionOptions {
  return { ...(host && isIP(host) === 0 && { servername: host }), ALPNProtocols: ['http/1.1'] };
}

/**
 * @param secure        if absent, requests to `https://` URLs fail
 * @param localAddress  from which connections are made; default: the system's choice
 */
export function createDialer(secure?: SecureDialer, localAddress?: string): Dialer {
  let required: { readonly servername: string } | undefined;
  const tls: SecureDialer | undefined = secure && {
    connect: (options) => enableKeepAlive(secure.connect({ ...options, ...required })),
  };
  const local = localAddress === undefined ? {} : { localAddress };
  const unpooled = new PeerAgent({ keepAlive: false, ...local }, tls);
  return {
    request: (options) => request({ ...options, agent: options.agent || unpooled }),
    createAgent: (options) => new PeerAgent({ ...options, ...local }, tls),
    connect(url, onRead) {
      const onread = { buffer: Buffer.allocUnsafeSlow(READ_BUFFER_BYTES), callback: onRead };
      const address = url.kind === 'unix' ? { path: url.path } : { host: url.host, port: url.port, ...local };
      if (!isSecure(url)) return connectPlain({ ...address, onread });
      if (tls === undefined) throw new MissingTlsError();
      return tls.connect({ ...address, ...secureOptions(url.kind === 'unix' ? 'localhost' : url.host), onread });
    },
    requireName(servername) {
      required = { servername };
    },
  };
}

export const plainDialer: Dialer = createDialer();

/** Calls `callback` when the connection, including TLS, is established; immediately for a reused one. */
export function onceConnected(socket: Socket, callback: () => void): void {
  if (socket.connecting) socket.once('encrypted' in socket ? 'secureConnect' : 'connect', callback);
  else callback();
}

/** Selects one of the URLs of a peer, and the next one after a failure. */
export class UrlPicker {
  #urls: readonly EndpointUrl[];
  #picked = 0;

  constructor(urls: readonly EndpointUrl[]) {
    this.#urls = urls;
  }

  /** `undefined` if the peer has no valid URL. */
  pick(): EndpointUrl | undefined {
    return this.#urls[this.#picked];
  }

  update(urls: readonly EndpointUrl[]): void {
    this.#urls = urls;
    this.#picked = 0;
  }

  /** Selects the next URL, unless another caller has reported the failure of `url` already. */
  failed(url: EndpointUrl): void {
    if (this.pick() === url) this.#picked = (this.#picked + 1) % this.#urls.length;
  }
}

/** Parses URLs and skips invalid ones. */
export function peerUrls(urls: readonly string[]): readonly EndpointUrl[] {
  return urls.flatMap((url) => {
    const parsed = parseUrls(url);
    return 'problem' in parsed ? [] : parsed.value;
  });
}

/** The `Host` of requests to a URL. */
export function hostHeader(url: EndpointUrl): string {
  return url.kind === 'unix' ? 'localhost' : url.text.slice(url.text.indexOf('//') + 2);
}

export function requestTarget(url: EndpointUrl, path: string): DialOptions {
  const secure = isSecure(url);
  if (url.kind === 'unix') return { socketPath: url.path, host: 'localhost', path, secure };
  return { host: url.host, port: url.port, path, secure };
}
