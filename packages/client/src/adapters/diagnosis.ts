import { connect as connectPlain, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { systemResolver } from '@kontiki/std/node';
import { type Endpoint, type SocketAddress, socketAddressOf } from '../endpoints/endpoint.js';
import { isEtcdError } from '../errors.js';

/** The preface of an HTTP/2 client with empty SETTINGS. @see RFC 9113 §3.4 */
const HTTP2_PREFACE = Buffer.concat([
  Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'),
  Buffer.from([0, 0, 0, 4, 0, 0, 0, 0, 0]),
]);
/** Time to wait for the server's response. */
const PROBE_MS = 1_000;

const CA = 'pass the certificate of the CA that signed it as `tls.ca`';
const CLIENT_CERTIFICATE = 'pass a certificate that it accepts as `tls.cert`, and its key as `tls.key`';

const UNTRUSTED = `the server's certificate was signed by a CA that is not trusted here: ${CA}`;

/** Certificate errors by their Node codes, with the remedy. */
const CERTIFICATE_ERRORS: Readonly<Record<string, string>> = {
  CERT_HAS_EXPIRED: "the server's certificate has expired: renew it, or set the clock of this machine",
  CERT_NOT_YET_VALID: "the server's certificate is not valid yet: set the clock of this machine, or of its CA",
  CERT_SIGNATURE_FAILURE: UNTRUSTED,
  DEPTH_ZERO_SELF_SIGNED_CERT: `the server's certificate is signed by itself: ${CA}`,
  SELF_SIGNED_CERT_IN_CHAIN: UNTRUSTED,
  UNABLE_TO_GET_ISSUER_CERT: UNTRUSTED,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: UNTRUSTED,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: UNTRUSTED,
};

/** TLS alerts of a server that ends the handshake. @see RFC 8446 §6.2 */
const ALERTS: Readonly<Record<string, string>> = {
  'access denied': `the server refuses the client's certificate: ${CLIENT_CERTIFICATE}`,
  'bad certificate': `the server refuses the client's certificate, or misses one: ${CLIENT_CERTIFICATE}`,
  'certificate expired': "the client's certificate has expired: renew it",
  'certificate required': `the server wants a certificate of the client: ${CLIENT_CERTIFICATE}`,
  'certificate revoked': "the client's certificate was revoked: use another one",
  'certificate unknown': `the server refuses the client's certificate: ${CLIENT_CERTIFICATE}`,
  'handshake failure': `the server refuses the handshake, as it does without a certificate: ${CLIENT_CERTIFICATE}`,
  'no application protocol': 'the server speaks no HTTP/2: another program, or a proxy that does not pass it on',
  'protocol version': 'client and server have no version of TLS in common',
  'unknown ca': `the server does not trust the CA of the client's certificate: ${CLIENT_CERTIFICATE}`,
};

/** Errors without an accepted connection. */
const UNREACHABLE: ReadonlySet<string> = new Set([
  'EADDRNOTAVAIL',
  'EAI_AGAIN',
  'ECONNREFUSED',
  'EHOSTDOWN',
  'EHOSTUNREACH',
  'EMFILE',
  'ENETDOWN',
  'ENETUNREACH',
  'ENOTFOUND',
  'ETIMEDOUT',
]);

/**
 * Finds out why no call can reach the server, however long the caller waits, and how to fix it. Only for servers that
 * were never reached: others may be restarting.
 *
 * @param failure  of a call that was not sent
 * @returns `undefined` if the server may just not be running yet
 */
export async function diagnose(endpoint: Endpoint, failure: unknown): Promise<string | undefined> {
  const { cause } = failure as { readonly cause?: unknown };
  // The `tls` function returned invalid material.
  if (isEtcdError(cause, 'INVALID_ARGUMENT')) return cause.message;
  const { code = '', message = '' } = (cause ?? {}) as Partial<NodeJS.ErrnoException>;
  const address = socketAddressOf(endpoint);
  if ('path' in address && code === 'ENOENT') {
    return `there is no socket ${address.path}: is the server started, and the path right?`;
  }
  if (code === 'EACCES' || code === 'EPERM') return `the system does not allow this process to connect (${message})`;
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') {
    const { cert } = cause as { readonly cert?: { readonly subjectaltname?: string } };
    const names = cert === undefined ? 'other addresses' : cert.subjectaltname;
    return `the server's certificate is for ${names ?? 'no address'}: connect to one that is in it, or have one made for this address`;
  }
  if (code === 'CERT_REJECTED') return `the server's certificate is refused (${message}): have it issued anew`;
  const known = CERTIFICATE_ERRORS[code] ?? ALERTS[alertOf(message) ?? ''];
  if (known !== undefined) return known;
  if (UNREACHABLE.has(code)) return undefined;
  // The connection was closed after it was accepted: the server is stopping, or expects TLS, or expects none.
  if (endpoint.isTls && (await speaksPlain(address))) {
    return 'the server speaks without TLS: write http:// and leave out `tls`, or start the server with TLS';
  }
  if (!endpoint.isTls && (await speaksTls(address))) {
    return 'the server speaks TLS: write https://, and pass the certificate of its CA as `tls: { ca }` unless the system trusts it';
  }
  if (code !== 'GRPC_NO_SERVER') return undefined;
  return `something else than etcd has answered (${message}): another program, or a proxy that does not pass on HTTP/2`;
}

/** The name of a TLS alert in an OpenSSL error message, whose other words depend on the version. */
function alertOf(message: string): string | undefined {
  return /:[^:]* alert ([a-z ]+):/.exec(message)?.[1];
}

/** Whether the server responds to HTTP/2 without TLS. */
function speaksPlain(address: SocketAddress): Promise<boolean> {
  const socket = connectPlain({ ...address, lookup: systemResolver.lookup });
  socket.on('connect', () => socket.write(HTTP2_PREFACE));
  const isSettings = (chunk: Buffer): boolean => chunk.length >= 9 && chunk[3] === 4;
  return answered(socket, (settle) => {
    socket.on('data', (chunk: Buffer) => settle(isSettings(chunk) || chunk.toString('latin1').startsWith('HTTP/')));
  });
}

/** Whether the server accepts a TLS handshake. Its certificate does not matter, because nothing is sent. */
function speaksTls(address: SocketAddress): Promise<boolean> {
  const socket = connectTls({
    ...address,
    lookup: systemResolver.lookup,
    ALPNProtocols: ['h2'],
    rejectUnauthorized: false,
  });
  return answered(socket, (settle) => {
    socket.on('secureConnect', () => settle(true));
    // The server rejects the handshake with a TLS alert.
    socket.on('error', ({ message }) => settle(alertOf(message) !== undefined));
  });
}

/** @returns false also if the server closes the connection or does not respond */
function answered(socket: Socket, listen: (settle: (answer: boolean) => void) => void): Promise<boolean> {
  return new Promise((resolve) => {
    const settle = (answer: boolean): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(answer);
    };
    const timer = setTimeout(settle, PROBE_MS, false);
    listen(settle);
    socket.on('error', () => settle(false));
    socket.on('close', () => settle(false));
  });
}
