import { generateKeyPairSync, randomBytes, sign, X509Certificate } from 'node:crypto';
import { readFile, rename, writeFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { nodeFileSystem } from '@kontiki/std/node';
import { PeerCertificate } from './certificate.js';
import { der, derInteger, derObjectId, derTime, Tag } from './der.js';
import type { KeyPairFiles } from './options.js';

export interface SelfSignedOptions {
  /** Host names and IP addresses for the SANs. */
  readonly hosts: readonly string[];
  readonly years: number;
  readonly nowMs: number;
}

const YEAR_MS = 365 * 86_400_000;
/** The year of a certificate has four digits. */
const LATEST_MS = Date.UTC(9999, 11, 31, 23, 59, 59);
/** A certificate with less remaining validity is replaced. */
const MIN_REMAINING_MS = 30 * 86_400_000;
const ECDSA_WITH_SHA256 = der(Tag.Sequence, derObjectId('1.2.840.10045.4.3.2'));
const SERVER_AND_CLIENT = ['1.3.6.1.5.5.7.3.1', '1.3.6.1.5.5.7.3.2'];

/** Creates a self-signed certificate in a directory, with etcd's file names, unless there is a valid one. */
export async function selfSignedFiles(directory: string, options: SelfSignedOptions): Promise<KeyPairFiles> {
  const files = { certFile: join(directory, 'cert.pem'), keyFile: join(directory, 'key.pem') };
  const present = await readFile(files.certFile).catch(() => undefined);
  if (present !== undefined && isUsable(present, options)) return files;
  await nodeFileSystem.makeDirectory(directory);
  const { cert, key } = selfSigned(options);
  await replace(files.keyFile, key);
  await replace(files.certFile, cert);
  return files;
}

/** Creates a self-signed certificate. Both results are PEM. @see RFC 5280 §4.1 */
export function selfSigned({ hosts, years, nowMs }: SelfSignedOptions): {
  readonly cert: string;
  readonly key: string;
} {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'prime256v1' });
  const organization = der(Tag.Sequence, derObjectId('2.5.4.10'), der(Tag.Utf8String, Buffer.from('kontiki')));
  const name = der(Tag.Sequence, der(Tag.Set, organization));
  const version3 = der(0xa0, derInteger(Buffer.of(2)));
  const signed = der(
    Tag.Sequence,
    version3,
    derInteger(randomBytes(16)),
    ECDSA_WITH_SHA256,
    name,
    der(Tag.Sequence, derTime(nowMs), derTime(Math.min(nowMs + years * YEAR_MS, LATEST_MS))),
    name,
    publicKey.export({ type: 'spki', format: 'der' }),
    der(0xa3, der(Tag.Sequence, ...extensions(hosts))),
  );
  const signature = der(Tag.BitString, Buffer.of(0), sign('sha256', signed, privateKey));
  const certificate = new X509Certificate(der(Tag.Sequence, signed, ECDSA_WITH_SHA256, signature));
  return { cert: certificate.toString(), key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString() };
}

function extensions(hosts: readonly string[]): readonly Buffer[] {
  const critical = der(Tag.Boolean, Buffer.of(0xff));
  const extension = (id: string, ...parts: readonly Buffer[]): Buffer =>
    der(Tag.Sequence, derObjectId(id), ...parts.slice(0, -1), der(Tag.OctetString, parts.at(-1)!));
  const digitalSignature = der(Tag.BitString, Buffer.of(7, 0x80));
  const names = hosts.map((host) => (isIP(host) === 0 ? der(0x82, Buffer.from(host)) : der(0x87, addressBytes(host))));
  return [
    extension('2.5.29.15', critical, digitalSignature),
    extension('2.5.29.37', der(Tag.Sequence, ...SERVER_AND_CLIENT.map(derObjectId))),
    extension('2.5.29.19', critical, der(Tag.Sequence)),
    ...(names.length === 0 ? [] : [extension('2.5.29.17', der(Tag.Sequence, ...names))]),
  ];
}

/** @returns 4 bytes for IPv4, 16 for IPv6 */
function addressBytes(address: string): Buffer {
  if (isIP(address) === 4) return Buffer.from(address.split('.').map(Number));
  // `URL` normalizes the address: no dotted part, no leading zeros.
  const [head = '', tail] = new URL(`http://[${address}]`).hostname.slice(1, -1).split('::');
  const groups = (text = ''): number[] =>
    text === '' ? [] : text.split(':').map((group) => Number.parseInt(group, 16));
  const [before, after] = [groups(head), groups(tail)];
  const all = [...before, ...Array<number>(8 - before.length - after.length).fill(0), ...after];
  return Buffer.from(all.flatMap((group) => [group >> 8, group & 0xff]));
}

function isUsable(cert: Buffer, { hosts, nowMs, years }: SelfSignedOptions): boolean {
  try {
    const certificate = new PeerCertificate(new X509Certificate(cert));
    const remainingMs = Math.min(MIN_REMAINING_MS, (years * YEAR_MS) / 2);
    return certificate.isValidAt(nowMs + remainingMs) && hosts.every((host) => certificate.isFor(host));
  } catch {
    // A corrupt file is replaced.
    return false;
  }
}

async function replace(path: string, content: string): Promise<void> {
  const unfinished = `${path}.new`;
  await writeFile(unfinished, content, { mode: 0o600 });
  await rename(unfinished, path);
}
