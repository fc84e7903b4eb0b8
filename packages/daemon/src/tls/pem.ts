import { createPrivateKey, X509Certificate } from 'node:crypto';
import { Tag } from './der.js';

/** One object of a PEM file. */
export interface PemBlock {
  /** As in `CERTIFICATE` or `EC PRIVATE KEY`. */
  readonly label: string;
  /** The block alone, in the strict form that OpenSSL reads. */
  readonly text: string;
  readonly isEncrypted: boolean;
}

const BEGIN = '-----BEGIN ';
/** What follows `BEGIN`. */
const BLOCK = /^([A-Z0-9 ]+)-----(.*?)-----END \1-----/s;
const HEADER = /^[\w-]+:.*$/gm;
const LINE = 64;

/**
 * The printable ASCII characters of a PEM file, with LF. Its blocks have no others, so its encoding does not matter: what tools
 * write around them may be anything, and UTF-16 only adds zeros and a byte-order mark.
 */
export function pemText(bytes: Uint8Array): string {
  return Buffer.from(bytes)
    .toString('latin1')
    .replace(/[^\t\n\r -~]/g, '')
    .replace(/\r\n?/g, '\n');
}

/**
 * The blocks of a PEM file. What stands between them is passed over, and so are spaces, indentation and line ends inside
 * them, also those that a program has written as `\n`.
 *
 * @param text as {@link pemText} gives it
 * @throws Error when the last block was cut off
 * @see RFC 7468
 */
export function pemBlocks(text: string): readonly PemBlock[] {
  // Split first, or each block without an end would be searched for in all the rest.
  const [, ...parts] = text.split(BEGIN);
  return parts.map((part) => {
    const [, label, body] = BLOCK.exec(part) ?? [];
    if (label === undefined || body === undefined) throw new Error('is truncated');
    const lines = body.replace(/\\[rn]/g, '\n').replace(/^[^\S\n]+/gm, '');
    const base64 = lines.replace(HEADER, '').replace(/\s/g, '');
    const wrapped = base64.match(new RegExp(`.{1,${LINE}}`, 'g')) ?? [];
    return {
      label,
      text: [`-----BEGIN ${label}-----`, ...wrapped, `-----END ${label}-----`, ''].join('\n'),
      isEncrypted: label.startsWith('ENCRYPTED') || /^Proc-Type:.*ENCRYPTED/m.test(lines),
    };
  });
}

/** @param pem  only valid certificates */
export function parseCertificates(pem: string): readonly X509Certificate[] {
  return pemBlocks(pem).map(({ text }) => new X509Certificate(text));
}

/** What is in a file that was expected to hold something else, as the end of "the file …", with the way out. */
export function describeContent({
  path,
  bytes,
  blocks,
}: {
  readonly path: string;
  readonly bytes: Uint8Array;
  readonly blocks: readonly PemBlock[];
}): string {
  if (blocks.length > 0) return `holds ${[...new Set(blocks.map(({ label }) => label.toLowerCase()))].join(' and ')}`;
  if (bytes.every((byte) => byte <= 0x20)) return 'is empty';
  if (bytes[0] !== Tag.Sequence) return 'holds nothing in PEM';
  const kind = derKind(Buffer.from(bytes));
  const convert = {
    certificate: `openssl x509 -inform der -in ${path} -out NEW`,
    'private key': `openssl pkey -inform der -in ${path} -out NEW`,
    'PKCS#12 bundle': `openssl pkcs12 -nodes -in ${path} -out NEW`,
  }[kind];
  return `holds a ${kind} in binary form: convert it to PEM with \`${convert}\``;
}

function derKind(bytes: Buffer): 'certificate' | 'private key' | 'PKCS#12 bundle' {
  const isReadable = (read: () => unknown): boolean => {
    try {
      read();
      return true;
    } catch {
      return false;
    }
  };
  if (isReadable(() => new X509Certificate(bytes))) return 'certificate';
  const isKey = (['pkcs8', 'pkcs1', 'sec1'] as const).some((type) =>
    isReadable(() => createPrivateKey({ key: bytes, format: 'der', type })),
  );
  return isKey ? 'private key' : 'PKCS#12 bundle';
}
