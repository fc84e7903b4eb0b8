import { createPrivateKey, createPublicKey } from 'node:crypto';
import { readSmallFile } from '@kontiki/std/node';
import { openProblem } from '../flags/open-problem.js';
import { Tag } from './der.js';
import { describeContent, type PemBlock, pemBlocks, pemText } from './pem.js';

/** The revocation lists of large public authorities have tens of megabytes. */
const MAX_FILE_BYTES = 64 * 2 ** 20;

export interface PemFile {
  readonly path: string;
  readonly bytes: Buffer;
  /** Empty if the file is DER. */
  readonly blocks: readonly PemBlock[];
}

/** @throws Error that names the file and says why it cannot be read */
export async function readPemFile(path: string): Promise<PemFile> {
  const bytes = await readBytes(path);
  const blocks = bytes[0] === Tag.Sequence ? [] : inFile(path, () => pemBlocks(pemText(bytes)));
  return { path, bytes, blocks };
}

/** @throws Error that names the file and says why it cannot be read */
export async function readBytes(path: string): Promise<Buffer> {
  return readSmallFile(path, MAX_FILE_BYTES).catch((error: unknown) => {
    throw new Error(openProblem(error, path), { cause: error });
  });
}

/** Adds the file name to errors of `read`. */
export function inFile<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new Error(`${path}: ${(error as Error).message}`, { cause: error });
  }
}

/**
 * The private key of a file, as PEM.
 *
 * @throws Error that names the file, the problem and the remedy
 */
export function privateKeyOf(file: PemFile): string {
  const { path, blocks } = file;
  const block = blocks.find(({ label }) => label.endsWith('PRIVATE KEY'));
  if (block === undefined) throw new Error(`${path}: expected a private key, but the file ${describeContent(file)}`);
  if (block.isEncrypted) {
    throw new Error(
      `${path}: the private key is encrypted, and a server cannot ask for its passphrase: ` +
        `decrypt it with \`openssl pkey -in ${path} -out NEW\``,
    );
  }
  return usableKey(path, block, createPrivateKey);
}

/** The public key of a file, as PEM of whatever holds it: the key itself, a certificate, or the private key. */
export function publicKeyOf(file: PemFile): string {
  const { path, blocks } = file;
  const block = blocks.find(({ label, isEncrypted }) => /(?:KEY|CERTIFICATE)$/.test(label) && !isEncrypted);
  if (block === undefined) throw new Error(`${path}: expected a public key, but the file ${describeContent(file)}`);
  return usableKey(path, block, createPublicKey);
}

function usableKey(path: string, { label, text }: PemBlock, create: (pem: string) => unknown): string {
  try {
    create(text);
    return text;
  } catch (error) {
    throw new Error(`${path}: the ${label.toLowerCase()} is corrupt or of an unsupported type`, {
      cause: error,
    });
  }
}
