import { createPublicKey, pbkdf2 } from 'node:crypto';
import { promisify } from 'node:util';
import { checkPermissions, privateKeyOf, publicKeyOf, readBytes, readPemFile } from '@kontiki/daemon/tls';
import type { JwtOptions } from '../../config/options.js';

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

/**
 * Equal on members that accept each other's tokens. Releases compare it, so its derivation must not change. That of a
 * shared secret is slow, so that it helps less with guessing than any token does.
 */
export async function tokenKeyIdOf(
  algorithm: JwtOptions['algorithm'],
  { publicKey, privateKey }: Awaited<ReturnType<typeof readTokenKeys>>,
): Promise<string> {
  const isShared = algorithm.startsWith('HS');
  const key = isShared
    ? privateKey!
    : createPublicKey(publicKey ?? privateKey!).export({ type: 'spki', format: 'der' });
  const digest = await promisify(pbkdf2)(key, 'kontiki token key', isShared ? 50_000 : 1, 4, 'sha256');
  return `${algorithm} ${digest.toString('hex')}`;
}
