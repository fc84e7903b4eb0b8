import { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import {
  type ConnectionOptions,
  connect,
  createSecureContext,
  createServer,
  type SecureContext,
  type Server,
  type TLSSocket,
} from 'node:tls';
import type { Clock, Logger } from '@kontiki/std';
import { remoteAddressOf, unmapped } from '../address/remote-address.js';
import { PeerCertificate } from './certificate.js';
import { findRevoked, identityOf, rejectionReason } from './certificate-policy.js';
import { checkPeerAddress, type NameService } from './check-peer-address.js';
import { contextOptions } from './context.js';
import type { CredentialReloader } from './credential-reloader.js';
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

/**
 * Performs TLS handshakes on accepted and dialled connections and verifies the peer certificate. If a certificate is revoked
 * later, its connections are closed.
 */
export class TlsHandshaker {
  readonly #options: TlsHandshakerOptions;
  readonly #server: Server;
  #dialContext: SecureContext;
  readonly #handshakes = new Map<Socket, HandshakeHandler>();
  /** Open connections with a certificate, and the serial numbers of its chain. */
  readonly #serialsBySocket = new Map<TLSSocket, readonly string[]>();

  constructor(options: TlsHandshakerOptions) {
    this.#options = options;
    const { credentials, protocols } = options;
    const verifyClients = credentials.current.ca !== undefined;
    this.#dialContext = this.#createDialContext();
    this.#server = createServer({
      ...this.#listenContext(),
      ALPNProtocols: [...protocols],
      requestCert: verifyClients,
      rejectUnauthorized: verifyClients,
    });
    this.#server.on('secureConnection', (secure) => {
      const handler = this.#takeHandler(secure);
      if (handler === undefined) secure.destroy();
      else void this.#verify(secure, handler);
    });
    this.#server.on('tlsClientError', (error, secure) => {
      this.#takeHandler(secure)?.refused(reasonOf(error, secure), serverNameOf(secure));
      secure.destroy();
    });
    credentials.onChange(() => this.#onCredentialsChanged());
  }

  /** Resolves when replaced files are in use. @see CredentialReloader.refresh */
  refresh(): Promise<void> {
    return this.#options.credentials.refresh();
  }

  /**
   * Takes over an accepted connection. Bytes read from it must be back in the socket. The caller limits the time, and
   * waits for {@link refresh} first.
   */
  accept(socket: Socket, handler: HandshakeHandler): void {
    this.#handshakes.set(socket, handler);
    this.#server.emit('connection', socket);
  }

  /** `tls.connect`, with the certificate policy applied to the server. */
  connect(options: ConnectionOptions): TLSSocket {
    const { verifyServers } = this.#options;
    // The caller needs its socket now. If the server rejects a certificate that was just replaced, the next attempt succeeds.
    void this.refresh();
    const secure = connect({
      ...options,
      secureContext: this.#dialContext,
      rejectUnauthorized: verifyServers,
      checkServerIdentity: (host, { raw }) =>
        new PeerCertificate(new X509Certificate(raw)).isFor(host)
          ? undefined
          : new Error(`tls: certificate is not valid for ${host}`),
    });
    secure.once('error', (error: Error & { readonly reason?: string }) => {
      // OpenSSL's own text has addresses and source lines instead of an explanation.
      if (error.reason !== undefined) error.message = handshakeProblem(error.reason);
    });
    // The first listener: runs before the caller can send anything.
    secure.once('secureConnect', () => {
      const x509 = secure.getPeerX509Certificate();
      if (!verifyServers || x509 === undefined) return;
      const certificate = new PeerCertificate(x509);
      const reason = this.#rejectionReason(certificate);
      if (reason === undefined) this.#track(secure, certificate);
      else secure.destroy(new Error(`tls: ${reason}`));
    });
    return secure;
  }

  async #verify(secure: TLSSocket, handler: HandshakeHandler): Promise<void> {
    const { secured, refused } = handler;
    const x509 = secure.getPeerX509Certificate();
    const certificate = x509 && new PeerCertificate(x509);
    if (certificate !== undefined) {
      const reason = this.#rejectionReason(certificate) ?? (await this.#checkAddress(certificate, secure, handler));
      if (reason !== undefined) {
        refused(`tls: ${reason}`, serverNameOf(secure));
        secure.destroy();
        return;
      }
      this.#track(secure, certificate);
    }
    if (!secure.destroyed) secured(secure, identityOf(certificate, this.#options.side));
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

  #track(secure: TLSSocket, { serials }: PeerCertificate): void {
    if (secure.destroyed) return;
    this.#serialsBySocket.set(secure, serials);
    secure.once('close', () => this.#serialsBySocket.delete(secure));
  }

  /** Earlier TLS sessions cannot be resumed: their tickets are encrypted with keys of the old context. */
  #onCredentialsChanged(): void {
    const { credentials, logger } = this.#options;
    this.#server.setSecureContext(this.#listenContext());
    this.#dialContext = this.#createDialContext();
    for (const [secure, serials] of this.#serialsBySocket) {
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

  #createDialContext(): SecureContext {
    const { credentials, versions } = this.#options;
    const { dial, ca } = credentials.current;
    return createSecureContext(contextOptions(dial, ca, versions));
  }

  #takeHandler(secure: TLSSocket): HandshakeHandler | undefined {
    // Node has no public way from a TLS socket to the socket below it.
    const { _parent: socket } = secure as unknown as { readonly _parent: Socket };
    const handler = this.#handshakes.get(socket);
    this.#handshakes.delete(socket);
    return handler;
  }
}

/** The name that the client requested (SNI); empty if there is none. */
function serverNameOf({ servername }: TLSSocket): string {
  return (servername as string | false | undefined) || '';
}

/** Go's texts by OpenSSL's code for an invalid certificate. */
const CERTIFICATE_ERRORS: Readonly<Record<string, string>> = {
  CERT_HAS_EXPIRED: 'certificate has expired or is not yet valid',
  CERT_NOT_YET_VALID: 'certificate has expired or is not yet valid',
  INVALID_PURPOSE: 'certificate specifies an incompatible key usage',
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: 'certificate signed by unknown authority',
  UNABLE_TO_GET_ISSUER_CERT: 'certificate signed by unknown authority',
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: 'certificate signed by unknown authority',
  SELF_SIGNED_CERT_IN_CHAIN: 'certificate signed by unknown authority',
  CERT_SIGNATURE_FAILURE: 'certificate signed by unknown authority',
  DEPTH_ZERO_SELF_SIGNED_CERT: 'certificate signed by unknown authority',
};

/** Go's texts by OpenSSL's reason for other failures. */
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

function reasonOf(error: Error, { authorizationError }: TLSSocket): string {
  const code = authorizationError as unknown as string | null | undefined;
  if (code) return `tls: failed to verify certificate: x509: ${CERTIFICATE_ERRORS[code] ?? code}`;
  return handshakeProblem((error as { readonly reason?: string }).reason ?? error.message);
}

/** @param reason  of OpenSSL */
function handshakeProblem(reason: string): string {
  return HANDSHAKE_ERRORS[reason] ?? `tls: ${reason}`;
}
