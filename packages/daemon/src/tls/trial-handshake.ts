import { duplexPair } from 'node:stream';
import { connect, createSecureContext, type SecureContextOptions, TLSSocket } from 'node:tls';
import { systemResolver } from '@kontiki/std/node';

/**
 * Performs a handshake in memory, in which both sides present their certificates and verify nothing. OpenSSL completes a
 * chain from the trusted CAs, and judges it, only then.
 *
 * @throws the error of the side that fails first
 */
export async function tryHandshake(server: SecureContextOptions, client: SecureContextOptions): Promise<void> {
  // Without a list of CAs, Node would parse all publicly trusted ones.
  const [listen, dial] = [server, client].map((options) => createSecureContext({ ca: [], ...options }));
  const [near, far] = duplexPair();
  const accepted = new TLSSocket(near, { isServer: true, secureContext: listen, requestCert: true });
  const dialled = connect({
    socket: far,
    lookup: systemResolver.lookup,
    secureContext: dial,
    rejectUnauthorized: false,
  });
  try {
    await new Promise((resolve, reject) => {
      accepted.on('error', reject).once('secure', resolve);
      dialled.on('error', reject);
    });
  } finally {
    accepted.destroy();
    dialled.destroy();
  }
}
