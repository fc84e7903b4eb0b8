import { constants, generateKeyPairSync, type KeyObject, sign } from 'node:crypto';
import { der, derObjectId, derTime, Tag } from '@kontiki/daemon/tls';

/** The time at which all chains are verified. */
export const NOW_MS: number = Date.UTC(2030, 0, 1);

export interface Key {
  readonly secret: KeyObject;
  /** The encoded public key with its algorithm. */
  readonly info: Buffer;
}

/** The parts of a certificate, which variations change before it is signed. */
export interface Draft {
  version: number;
  serial: Buffer;
  subject: Buffer;
  /** Default: the subject of the signer. */
  issuer?: Buffer;
  from: Buffer;
  until: Buffer;
  key: Key;
  hash: keyof typeof HASHES;
  /** Applies if the signer has an RSA key. */
  pssSaltBytes?: number;
  /** Encoded extensions, by their id. */
  extensions: Record<string, Buffer>;
  /** Changes the bytes before they are signed. */
  damage?: (signed: Buffer) => void;
}

/** The last parts of the ids of each hash: with ECDSA, with RSA, and alone. */
const HASHES = {
  sha1: ['1', 5, 0],
  sha224: ['3.1', 14, 4],
  sha256: ['3.2', 11, 1],
  sha384: ['3.3', 12, 2],
  sha512: ['3.4', 13, 3],
} as const;

export const hex = (digits: string): Buffer => Buffer.from(digits, 'hex');
export const seq = (...parts: readonly Buffer[]): Buffer => der(Tag.Sequence, ...parts);
export const text = (tag: number, value: string): Buffer => der(tag, Buffer.from(value, 'latin1'));
export const nameOf = (value: Buffer): Buffer => seq(der(Tag.Set, seq(derObjectId('2.5.4.3'), value)));
export const extension = (id: string, value: Buffer, isCritical = false): Buffer =>
  seq(derObjectId(id), hex(isCritical ? '0101ff' : ''), der(Tag.OctetString, value));

const keys = new Map<string, Key>();

/** Generates the key of each name once. */
export function keyOf(name: string, generate?: () => { publicKey: KeyObject; privateKey: KeyObject }): Key {
  if (!keys.has(name)) {
    const { publicKey, privateKey } = generate?.() ?? generateKeyPairSync('ec', { namedCurve: 'P-256' });
    keys.set(name, { secret: privateKey, info: publicKey.export({ type: 'spki', format: 'der' }) });
  }
  return keys.get(name)!;
}

export function createDraft(name: string, isCa: boolean): Draft {
  return {
    version: 3,
    serial: hex('020101'),
    subject: nameOf(text(Tag.Utf8String, name)),
    from: derTime(Date.UTC(2029, 0, 1)),
    until: derTime(Date.UTC(2031, 0, 1)),
    key: keyOf(name),
    hash: 'sha256',
    extensions: isCa ? { '2.5.29.19': extension('2.5.29.19', hex('30030101ff'), true) } : {},
  };
}

/** @returns the encoded certificate */
export function issue(draft: Draft, signer: Draft): Buffer {
  const key = signer.key.secret;
  const type = key.asymmetricKeyType!;
  const algorithm = algorithmOf(draft, type);
  const extensions = Object.values(draft.extensions);
  const signed = seq(
    draft.version === 1 ? hex('') : der(0xa0, der(Tag.Integer, Buffer.of(draft.version - 1))),
    draft.serial,
    algorithm,
    draft.issuer ?? signer.subject,
    seq(draft.from, draft.until),
    draft.subject,
    draft.key.info,
    extensions.length === 0 ? hex('') : der(0xa3, seq(...extensions)),
  );
  draft.damage?.(signed);
  const saltLength = type === 'rsa' ? draft.pssSaltBytes : undefined;
  const padding = saltLength === undefined ? {} : { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength };
  const signature = sign(type.startsWith('ed') ? null : draft.hash, signed, { key, ...padding });
  return seq(signed, algorithm, der(Tag.BitString, hex('00'), signature));
}

function algorithmOf({ hash, pssSaltBytes }: Draft, type: string): Buffer {
  const [withEcdsa, withRsa, alone] = HASHES[hash];
  if (type === 'ec') return seq(derObjectId(`1.2.840.10045.4.${withEcdsa}`));
  if (type !== 'rsa') return seq(derObjectId(type === 'ed25519' ? '1.3.101.112' : '1.3.101.113'));
  const pkcs1 = (last: number): Buffer => derObjectId(`1.2.840.113549.1.1.${last}`);
  if (pssSaltBytes === undefined) return seq(pkcs1(withRsa), der(Tag.Null));
  const digest = seq(derObjectId(hash === 'sha1' ? '1.3.14.3.2.26' : `2.16.840.1.101.3.4.2.${alone}`), der(Tag.Null));
  const salt = der(Tag.Integer, Buffer.of(pssSaltBytes));
  return seq(pkcs1(10), seq(der(0xa0, digest), der(0xa1, seq(pkcs1(8), digest)), der(0xa2, salt)));
}
