import { createPrivateKey, X509Certificate } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { createSecureContext } from 'node:tls';
import { contextOptions, type KeyPair } from './context.js';
import { checkPermissions } from './key-permissions.js';
import type { KeyPairFiles, TlsSide, TlsVersions } from './options.js';
import { describeContent, parseCertificates } from './pem.js';
import { inFile, type PemFile, privateKeyOf, readBytes, readPemFile } from './pem-file.js';
import { revokedSerials } from './revocations.js';
import { tryHandshake } from './trial-handshake.js';

/** The validated contents of the files of a {@link TlsSide}. */
export interface Credentials {
  /** Certificate of the listeners; `undefined` if they use no TLS. */
  readonly own: KeyPair | undefined;
  /** Client certificate of dialled connections. */
  readonly dial: KeyPair | undefined;
  readonly ca: Buffer | undefined;
  /** @see revokedSerials */
  readonly revoked: ReadonlySet<string>;
}

/** The files of a {@link TlsSide}. A self-signed certificate is given by its files, too. */
export interface CredentialFiles extends Pick<TlsSide, 'dialCertificate' | 'trustedCaFile' | 'crlFile'> {
  readonly certificate: KeyPairFiles | undefined;
  /** See `TlsOptions`. */
  readonly readableKeys: boolean | undefined;
  /** See `TlsOptions`. */
  readonly keepsAuthorities?: boolean | undefined;
  /** Whether no listener uses TLS, so that `certificate` may never be part of a handshake. */
  readonly isPlaintext?: boolean;
  /** The certificates must be usable with these. */
  readonly versions: TlsVersions;
}

/** Curves that TLS clients accept in certificates, by their names in OpenSSL. */
const CURVES: ReadonlySet<string | undefined> = new Set(['prime256v1', 'secp384r1', 'secp521r1']);

/** Files that are replaced together. An invalid part does not hold back the others, least of all a revocation. */
export interface Part {
  paths(files: CredentialFiles): readonly (string | undefined)[];
  read(files: CredentialFiles): Promise<Partial<Credentials>>;
}

export const PARTS: readonly Part[] = [
  {
    paths: (files) => [files.certificate, files.dialCertificate].flatMap((pair) => [pair?.certFile, pair?.keyFile]),
    read: readPairs,
  },
  { paths: (files) => (files.keepsAuthorities ? [] : [files.trustedCaFile]), read: readAuthorities },
  { paths: ({ crlFile }) => [crlFile], read: readRevocations },
];

/** @throws Error that names the file, the problem, and the remedy if it is not obvious */
export async function readCredentials(files: CredentialFiles): Promise<Credentials> {
  const all = { ...(await readPairs(files)), ...(await readAuthorities(files)), ...(await readRevocations(files)) };
  await checkHandshake(files, all);
  return all;
}

/**
 * Files that are each valid can still fail every handshake together.
 * @throws Error that names the files, the problem and the remedy
 */
export async function checkHandshake(files: CredentialFiles, { own, dial, ca }: Credentials): Promise<void> {
  const { certificate, dialCertificate, trustedCaFile, versions, isPlaintext } = files;
  if (own === undefined || isPlaintext) return;
  await tryHandshake(contextOptions(own, ca, versions), contextOptions(dial, ca, versions)).catch((error: unknown) => {
    const paths = new Set([certificate?.certFile, dialCertificate?.certFile, trustedCaFile].filter(Boolean));
    throw unusable([...paths].join(' with '), error);
  });
}

/** A string that changes whenever one of the files does, also its owner or mode, or if a symbolic link is replaced. */
export async function versionOf(paths: readonly (string | undefined)[]): Promise<string> {
  const versions = paths.map(async (path) => {
    if (path === undefined) return '';
    const stats = await stat(path, { bigint: true }).catch(() => undefined);
    return stats === undefined ? 'none' : `${stats.ino} ${stats.size} ${stats.mtimeNs} ${stats.ctimeNs} ${stats.mode}`;
  });
  return (await Promise.all(versions)).join();
}

async function readPairs(files: CredentialFiles): Promise<Pick<Credentials, 'own' | 'dial'>> {
  const read = async (names: KeyPairFiles): Promise<KeyPair> => {
    const pair = await readPair(names, files.readableKeys);
    // OpenSSL rejects further ones, for example with short keys.
    checkUsable(names.certFile, () => contextOptions(pair, undefined, files.versions));
    return pair;
  };
  const own = files.certificate && (await read(files.certificate));
  return { own, dial: files.dialCertificate === undefined ? own : await read(files.dialCertificate) };
}

async function readAuthorities({ trustedCaFile, versions }: CredentialFiles): Promise<Pick<Credentials, 'ca'>> {
  if (trustedCaFile === undefined) return { ca: undefined };
  const ca = Buffer.from(certificatesOf(await readPemFile(trustedCaFile)));
  checkUsable(trustedCaFile, () => contextOptions(undefined, ca, versions));
  return { ca };
}

async function readRevocations({ crlFile }: CredentialFiles): Promise<Pick<Credentials, 'revoked'>> {
  if (crlFile === undefined) return { revoked: new Set() };
  const bytes = await readBytes(crlFile);
  return { revoked: inFile(crlFile, () => revokedSerials(bytes)) };
}

/** @throws Error that names the file, the problem and the remedy */
export async function readCertificates(path: string): Promise<readonly X509Certificate[]> {
  return parseCertificates(certificatesOf(await readPemFile(path)));
}

/** @throws Error that names the file, the problem and the remedy */
export async function readPair(
  { certFile, keyFile }: KeyPairFiles,
  readableKeys: boolean | undefined,
): Promise<KeyPair> {
  await checkPermissions(keyFile, readableKeys);
  const certificates = await readPemFile(certFile);
  const keys = await readPemFile(keyFile);
  if (
    contains(certificates, 'PRIVATE KEY') &&
    !contains(certificates, 'CERTIFICATE') &&
    contains(keys, 'CERTIFICATE')
  ) {
    throw new Error(`${certFile} holds a private key and ${keyFile} a certificate: exchange the two file names`);
  }
  const cert = certificatesOf(certificates);
  const key = privateKeyOf(keys);
  const certificate = new X509Certificate(cert);
  checkCurve(certFile, certificate);
  if (!certificate.checkPrivateKey(createPrivateKey(key))) {
    throw new Error(`tls: private key does not match public key: ${keyFile} is not the key of ${certFile}`);
  }
  return {
    cert: Buffer.from(cert),
    key: Buffer.from(key),
    validFromMs: Date.parse(certificate.validFrom),
    validUntilMs: Date.parse(certificate.validTo),
  };
}

function contains({ blocks }: PemFile, label: string): boolean {
  return blocks.some((block) => block.label.endsWith(label));
}

/** Only the certificates of a file, as PEM. Each is checked, because OpenSSL silently skips corrupt ones. */
function certificatesOf(file: PemFile): string {
  const certificates = file.blocks.filter(({ label }) => label === 'CERTIFICATE');
  if (certificates.length === 0)
    throw new Error(`${file.path}: expected a certificate, but the file ${describeContent(file)}`);
  for (const [i, { text }] of certificates.entries()) {
    try {
      new X509Certificate(text);
    } catch (error) {
      throw new Error(`${file.path}: certificate ${i + 1} of ${certificates.length} is corrupt`, { cause: error });
    }
  }
  return certificates.map(({ text }) => text).join('');
}

/** Otherwise the server would start, but every handshake would fail. */
function checkCurve(path: string, { publicKey }: X509Certificate): void {
  const curve = publicKey.asymmetricKeyDetails?.namedCurve;
  if (publicKey.asymmetricKeyType !== 'ec' || CURVES.has(curve)) return;
  throw new Error(
    `${path}: the certificate has a key on the curve ${curve}, which TLS clients do not accept: ` +
      'have it made with P-256, P-384 or RSA',
  );
}

/** Problem and remedy by OpenSSL's error code. */
const REMEDIES: Readonly<Record<string, string>> = {
  ERR_SSL_EE_KEY_TOO_SMALL: 'the key of the certificate is too short: have it made with 2048 bits or more',
  ERR_SSL_CA_KEY_TOO_SMALL: 'the key of the CA is too short: it needs 2048 bits or more',
  ERR_SSL_CA_MD_TOO_WEAK: 'a certificate is signed with an insecure hash: have it issued with SHA-256',
  ERR_SSL_NO_CIPHER_MATCH: 'none of --cipher-suites is supported here',
  ERR_SSL_NO_SHARED_CIPHER: 'none of --cipher-suites fits the key of the certificate: add one that does',
};

function checkUsable(path: string, options: () => ReturnType<typeof contextOptions>): void {
  try {
    // Without a list of CAs, Node would parse all publicly trusted ones.
    createSecureContext({ ca: [], ...options() });
  } catch (error) {
    throw unusable(path, error);
  }
}

function unusable(path: string, error: unknown): Error {
  const { code = '', message } = error as NodeJS.ErrnoException;
  return new Error(`${path}: ${REMEDIES[code] ?? `cannot be used for TLS (${message})`}`, { cause: error });
}
