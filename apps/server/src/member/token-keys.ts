import { checkPermissions, privateKeyOf, publicKeyOf, readBytes, readPemFile } from '@kontiki/daemon/tls';
import type { JwtOptions } from '../config/options.js';

/**
 * Reads the keys that sign and verify JWTs.
 *
 * @param readableKeys  see `TlsOptions`
 * @throws Error that names the file, the problem and the remedy
 */
export async function readTokenKeys(
  { algorithm, publicKeyFile, privateKeyFile }: JwtOptions,
  readableKeys: boolean | undefined,
): Promise<{ readonly publicKey?: string; readonly privateKey?: string | Buffer }> {
  if (privateKeyFile !== undefined) await checkPermissions(privateKeyFile, readableKeys);
  // A shared secret is not PEM: all bytes of the file are used, as in etcd.
  if (algorithm.startsWith('HS')) return { privateKey: await readBytes(privateKeyFile!) };
  return {
    ...(privateKeyFile !== undefined && { privateKey: privateKeyOf(await readPemFile(privateKeyFile)) }),
    ...(publicKeyFile !== undefined && { publicKey: publicKeyOf(await readPemFile(publicKeyFile)) }),
  };
}
