import { constants } from 'node:crypto';
import type { SecureContextOptions } from 'node:tls';
import type { TlsVersions } from './options.js';

/** A certificate with its intermediate certificates, and its private key. Both PEM. */
export interface KeyPair {
  readonly cert: Buffer;
  readonly key: Buffer;
  readonly validFromMs: number;
  readonly validUntilMs: number;
}

/**
 * The TLS settings of every listener and every dialled connection. They are in one place, so that no address can lack one.
 *
 * @param pair  presented to the other side, if any
 * @param ca    PEM. CAs that the other side's certificate must come from. Default: the publicly trusted ones
 */
export function contextOptions(
  pair: KeyPair | undefined,
  ca: Buffer | undefined,
  { min, max, ciphers }: TlsVersions,
): SecureContextOptions {
  return {
    ...(pair !== undefined && { cert: pair.cert, key: pair.key }),
    ...(ca !== undefined && { ca }),
    minVersion: min,
    maxVersion: max,
    ciphers,
    honorCipherOrder: true,
    // A client could make the server spend much more CPU time on it than it spends itself.
    secureOptions: constants.SSL_OP_NO_RENEGOTIATION,
  };
}
