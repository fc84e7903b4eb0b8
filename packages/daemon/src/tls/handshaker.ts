import { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import {
  type ConnectionOptions,
  connect,
  createSecureContext,
  createServer,
  type SecureContext,
  type Server,
  TLSSocket,
} from 'node:tls';
import type { Clock, Logger } from '@kontiki/std';
import { explainTlsRefusal, systemResolver } from '@kontiki/std/node';
import { remoteAddressOf, unmapped } from '../address/remote-address.js';
import { keyIdOf, PeerCertificate, presentedWith } from './certificate.js';
import type { Purpose } from './certificate-extensions.js';
import { readFields } from './certificate-fields.js';
import { findRevoked, identityOf, rejectionReason } from './certificate-policy.js';
import { ChainVerifier } from './chain-verifier.js';
import { checkPeerAddress, type NameService } from './check-peer-address.js';
import { contextOptions } from './context.js';
import type { CredentialReloader } from './credential-reloader.js';
import { type Lifetime, lifetimesOf } from './lifetimes.js';
import type { TlsSide, TlsVersions } from './options.js';

export interface TlsHandshakerOptions {
  readonly side: Pick<TlsSide, 'allowedNames' | 'checkAddress' | 'identifiesUsers'>;
  readonly credentials: CredentialReloader;
  readonly versions: TlsVersions;
  /** ALPN names, the preferred one first. Clients without ALPN may use any protocol. */
  readonly protocols: readonly string[];
  /** Whether the certificates of dialled servers are verified. */
  readonly verifyServers: boolean;
  readonly dns: NameService;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The outcome of a handshake: one of these is called. */
export interface HandshakeHandler {
  /** Whether this client's address must match its certificate, although the side does not demand that. */
  readonly checkAddress?: boolean;
  /** The certificate, if any, is accepted. Nothing has been read from the socket yet. @see identityOf */
  secured(socket: TLSSocket, identity: string | undefined): void;
  /** The connection is closed. @param serverName  the name that the client requested (SNI) */
  refused(reason: string, serverName?: string): void;
}

/** What is made of the credentials. */
interface Contexts {
  readonly listen: SecureContext;
  readonly dial: SecureContext;
  /** Created for the first probe. */
  probe?: SecureContext;
  /** `undefined` without a CA file. */
  readonly verifier: ChainVerifier | undefined;
}

/**
 * Performs TLS handshakes on accepted and dialled connections and verifies the peer certificate. If a certificate is revoked
 * later, its connections are closed.
 */
export class TlsHandshaker {
  readonly #options: TlsHandshakerOptions;
  /** For clients that need no certificate. */
  #server: Server;
  #protocols: readonly string[];
  #contexts: Contexts;
  readonly #handshakes = new Map<Socket, HandshakeHandler>();
  /** Open connections with a certificate. */
  readonly #open = new Map<
    TLSSocket,
    Pick<PeerCertificate, 'serials' | 'commonName' | 'anchor' | 'fromMs' | 'untilMs'>
  >();
  /** Read when they are first asked for. */
  #lifetimes: readonly Lifetime[] | undefined;

  constructor(options: TlsHandshakerOptions) {
    this.#options = options;
    const { credentials, protocols } = options;
    this.#contexts = this.#createContexts();
    this.#protocols = protocols;
    this.#server = this.#createServer();
    credentials.onChange(() => this.#onCredentialsChanged());
  }

  /** Sets whether clients that offer both HTTP/1.1 and HTTP/2 get HTTP/1.1 instead of the configured preference. */
  preferHttp1(isPreferred: boolean): void {
    const { protocols } = this.#options;
    const offered = isPreferred ? [...new Set(['http/1.1', ...protocols])] : protocols;
    if (offered[0] === this.#protocols[0]) return;
    this.#protocols = offered;
    this.#server = this.#createServer();
  }

  /** Resolves when replaced files are in use. @see CredentialReloader.refresh */
  refresh(): Promise<void> {
    return this.#options.credentials.refresh();
  }

  /** @see CredentialReloader.hasInvalidFiles */
  get hasInvalidFiles(): boolean {
    return this.#options.credentials.hasInvalidFiles;
  }

  /** Of the certificates and CAs that new connections use. */
  lifetimes(): readonly Lifetime[] {
    this.#lifetimes ??= lifetimesOf(this.#options.credentials.current);
    return this.#lifetimes;
  }

  /** For each open connection with a certificate: its common name, its dates, and the key id of its CA. */
  *clients(): Iterable<{ readonly ca: string } & Pick<Lifetime, 'name' | 'fromMs' | 'untilMs'>> {
    const ids = new Map<X509Certificate, string>();
    for (const { anchor, commonName, fromMs, untilMs } of this.#open.values()) {
      if (anchor === undefined) continue;
      yield { ca: ids.getOrInsertComputed(anchor, keyIdOf), name: commonName ?? '', fromMs, untilMs };
    }
  }

  /**
   * Takes over an accepted connection. Bytes read from it must be back in the socket. The caller limits the time, and
   * waits for {@link refresh} first.
   */
  accept(socket: Socket, handler: HandshakeHandler): void {
    if (this.#contexts.verifier !== undefined) return this.#acceptWithCertificate(socket, handler);
    this.#handshakes.set(socket, handler);
    this.#server.emit('connection', socket);
  }

  /** `tls.connect`, with the certificate policy applied to the server. */
  connect(options: ConnectionOptions): TLSSocket {
    return this.#connect(options, this.#contexts.dial, this.#options.verifyServers);
  }

  /** Like {@link connect}, but accepts any server, and presents no certificate unless its usages allow that of a client. */
  probe(options: ConnectionOptions): TLSSocket {
    const { credentials, versions } = this.#options;
    const { dial } = credentials.current;
    this.#contexts.probe ??=
      dial === undefined || readFields(new X509Certificate(dial.cert)).purposes.client
        ? this.#contexts.dial
        : createSecureContext({ ca: [], ...contextOptions(undefined, undefined, versions) });
    return this.#connect(options, this.#contexts.probe, false);
  }

  #connect(options: ConnectionOptions, secureContext: SecureContext, verifyServers: boolean): TLSSocket {
    // The caller needs its socket now. If the server rejects a certificate that was just replaced, the next attempt succeeds.
    void this.refresh();
    const secure = connect({
      lookup: systemResolver.lookup,
      ...options,
      secureContext,
      // OpenSSL verifies the chains of public CAs. All else, and the name, is verified below.
      rejectUnauthorized: verifyServers && this.#contexts.verifier === undefined,
      checkServerIdentity: () => undefined,
    });
    explainTlsRefusal(secure).once('error', (error: Error & { readonly reason?: string }) => {
      // OpenSSL's own text has addresses and source lines instead of an explanation.
      if (error.reason !== undefined) error.message = handshakeProblem(error.reason);
    });
    if (!verifyServers) return secure;
    // The first listener: runs before anything is sent.
    secure.once('secureConnect', () => {
      const host = options.servername || options.host || 'localhost';
      const certificate = this.#certificateOf(secure, 'server');
      if (typeof certificate === 'string') secure.destroy(new Error(`tls: ${certificate}`));
      else if (!certificate.isFor(host)) secure.destroy(new Error(`tls: certificate is not valid for ${host}`));
      else this.#track(secure, certificate);
    });
    return secure;
  }

  /**
   * A `tls.Server` either closes connections by OpenSSL's verdict, or does not tell a client that it lacks a certificate.
   * A socket of its own sends that alert, and leaves the chain to its owner.
   */
  #acceptWithCertificate(socket: Socket, handler: HandshakeHandler): void {
    const secure = new TLSSocket(socket, {
      isServer: true,
      secureContext: this.#contexts.listen,
      ALPNProtocols: [...this.#protocols],
      requestCert: true,
      rejectUnauthorized: true,
    });
    let isPending = true;
    const fail = (reason: string): void => {
      if (!isPending) return;
      isPending = false;
      handler.refused(reason, serverNameOf(secure));
      secure.destroy();
    };
    secure.on('error', (error) => fail(reasonOf(error)));
    secure.once('close', () => fail('tls: socket hang up'));
    secure.once('secure', async () => {
      const certificate = this.#certificateOf(secure, 'client');
      if (typeof certificate === 'string') return fail(`tls: ${certificate}`);
      // Before the wait, so that no revocation is missed.
      this.#track(secure, certificate);
      const reason = await this.#checkAddress(certificate, secure, handler);
      if (reason !== undefined) return fail(`tls: ${reason}`);
      if (!isPending || secure.destroyed) return;
      isPending = false;
      handler.secured(secure, identityOf(certificate, this.#options.side));
    });
  }

  /** @returns the certificate of the other side, or why it is rejected */
  #certificateOf(secure: TLSSocket, purpose: Purpose): PeerCertificate | string {
    const x509 = secure.getPeerX509Certificate();
    if (x509 === undefined) return `${purpose} didn't provide a certificate`;
    const options = { purpose, nowMs: this.#options.clock.now(), isResumed: secure.isSessionReused() };
    const verdict = this.#contexts.verifier?.verify(presentedWith(x509), options);
    if (verdict?.kind === 'rejected') return `failed to verify certificate: x509: ${verdict.reason}`;
    const certificate = new PeerCertificate(x509, verdict?.intermediates, verdict?.anchor);
    return this.#rejectionReason(certificate) ?? certificate;
  }

  #rejectionReason(certificate: PeerCertificate): string | undefined {
    const { side, credentials, clock } = this.#options;
    return rejectionReason(certificate, {
      allowedNames: side.allowedNames,
      revoked: credentials.current.revoked,
      nowMs: clock.now(),
    });
  }

  async #checkAddress(
    certificate: PeerCertificate,
    { remoteAddress }: TLSSocket,
    { checkAddress }: HandshakeHandler,
  ): Promise<string | undefined> {
    const { side, dns } = this.#options;
    // A unix socket has no address: its clients are on this machine.
    if (!(side.checkAddress || checkAddress) || remoteAddress === undefined) return undefined;
    return checkPeerAddress(certificate, unmapped(remoteAddress), dns);
  }

  #track(secure: TLSSocket, { serials, commonName, anchor, fromMs, untilMs }: PeerCertificate): void {
    if (secure.destroyed) return;
    this.#open.set(secure, { serials, commonName, anchor, fromMs, untilMs });
    secure.once('close', () => this.#open.delete(secure));
  }

  /** Earlier TLS sessions cannot be resumed: their tickets are encrypted with keys of the old context. */
  #onCredentialsChanged(): void {
    const { credentials, logger } = this.#options;
    this.#server.setSecureContext(this.#listenContext());
    this.#contexts = this.#createContexts();
    this.#lifetimes = undefined;
    for (const [secure, { serials }] of this.#open) {
      const serial = findRevoked(serials, credentials.current.revoked);
      if (serial === undefined) continue;
      logger.warn('closed a connection whose certificate was revoked', {
        'remote-addr': remoteAddressOf(secure),
        serial,
      });
      secure.destroy();
    }
  }

  #listenContext(): ReturnType<typeof contextOptions> {
    const { credentials, versions } = this.#options;
    const { own, ca } = credentials.current;
    return contextOptions(own, ca, versions);
  }

  #createContexts(): Contexts {
    const { credentials, versions } = this.#options;
    const { dial, ca } = credentials.current;
    return {
      // OpenSSL resumes a session with a client certificate only in a context that has an id.
      listen: createSecureContext({ ca: [], ...this.#listenContext(), sessionIdContext: 'kontiki' }),
      dial: createSecureContext(contextOptions(dial, ca, versions)),
      verifier: ca && new ChainVerifier(ca),
    };
  }

  #takeHandler(secure: TLSSocket): HandshakeHandler | undefined {
    // Node has no public way from a TLS socket to the socket below it.
    const { _parent: socket } = secure as unknown as { readonly _parent: Socket };
    const handler = this.#handshakes.get(socket);
    this.#handshakes.delete(socket);
    return handler;
  }

  #createServer(): Server {
    const server = createServer({ ...this.#listenContext(), ALPNProtocols: [...this.#protocols] });
    server.on('secureConnection', (secure) => {
      const handler = this.#takeHandler(secure);
      if (handler === undefined) secure.destroy();
      else handler.secured(secure, undefined);
    });
    server.on('tlsClientError', (error, secure) => {
      this.#takeHandler(secure)?.refused(reasonOf(error), serverNameOf(secure));
      secure.destroy();
    });
    return server;
  }
}

/** The name that the client requested (SNI); empty if there is none. */
function serverNameOf({ servername }: TLSSocket): string {
  return (servername as string | false | undefined) || '';
}

/** Go's texts by OpenSSL's reason for a failure. */
const HANDSHAKE_ERRORS: Readonly<Record<string, string>> = {
  'peer did not return a certificate': "tls: client didn't provide a certificate",
  'unsupported protocol': 'tls: client offered only unsupported versions',
  'tlsv1 alert unknown ca': 'remote error: tls: unknown certificate authority',
  'tlsv1 alert protocol version': 'remote error: tls: protocol version not supported',
  'tlsv13 alert certificate required': 'remote error: tls: certificate required',
  'sslv3 alert bad certificate': 'remote error: tls: bad certificate',
  'sslv3 alert certificate expired': 'remote error: tls: expired certificate',
  'sslv3 alert handshake failure': 'remote error: tls: handshake failure',
};

function reasonOf(error: Error): string {
  return handshakeProblem((error as { readonly reason?: string }).reason ?? error.message);
}

/** @param reason  of OpenSSL */
function handshakeProblem(reason: string): string {
  return HANDSHAKE_ERRORS[reason] ?? `tls: ${reason}`;
}
