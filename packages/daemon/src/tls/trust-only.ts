import { isIP } from 'node:net';
import { type ConnectionOptions, checkServerIdentity, connect, type TLSSocket } from 'node:tls';
import { systemResolver } from '@kontiki/std/node';
import { presentedWith } from './certificate.js';
import { ChainVerifier, UNKNOWN_AUTHORITY } from './chain-verifier.js';

/** Options of `tls.connect`, and the function to call in its place. gRPC channels and `https.request` take both. */
export interface DialTlsOptions extends ConnectionOptions {
  readonly createConnection?: (options: object) => TLSSocket;
}

/**
 * Options with which servers are verified against a CA file by the rules of etcd, unless `rejectUnauthorized` is false.
 * The socket of a rejected server is destroyed before anything is sent, and before other listeners get `secureConnect`.
 *
 * @param ca  PEM
 */
export function trustOnly(ca: Buffer): DialTlsOptions {
  let verifier: ChainVerifier | undefined;
  const createConnection = (options: ConnectionOptions): TLSSocket => {
    const name = options.servername || options.host || 'localhost';
    const secure = connect({
      lookup: systemResolver.lookup,
      ...options,
      ...(isIP(name) === 0 && { servername: name }),
      rejectUnauthorized: false,
      checkServerIdentity: () => undefined,
    });
    if (options.rejectUnauthorized === false) return secure;
    return secure.once('secureConnect', () => {
      verifier ??= new ChainVerifier(ca);
      const described = secure.getPeerCertificate(true);
      const x509 = secure.getPeerX509Certificate();
      const presented = x509 === undefined ? [] : presentedWith(x509);
      const verdict = verifier.verify(presented, { purpose: 'server', nowMs: Date.now(), isResumed: false });
      const error =
        verdict.kind === 'trusted'
          ? (options.checkServerIdentity ?? checkServerIdentity)(name, described)
          : Object.assign(new Error(`tls: failed to verify certificate: x509: ${verdict.reason}`), {
              code: codeOf(verdict.reason, secure),
            });
      if (error !== undefined) secure.destroy(error);
    });
  };
  return { ca, allowPartialTrustChain: true, createConnection };
}

/** Callers choose their advice by Node's codes. OpenSSL's own is that of its last error, which may be none in etcd. */
function codeOf(reason: string, { authorizationError }: TLSSocket): string {
  const code = String(authorizationError);
  if (['CERT_HAS_EXPIRED', 'CERT_NOT_YET_VALID', 'DEPTH_ZERO_SELF_SIGNED_CERT'].includes(code)) return code;
  return reason === UNKNOWN_AUTHORITY ? 'UNABLE_TO_GET_ISSUER_CERT' : 'CERT_REJECTED';
}
