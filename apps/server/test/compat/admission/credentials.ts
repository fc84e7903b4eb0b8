/** What callers present, and the files of the servers that check it. */
import { generateKeyPairSync } from 'node:crypto';
import { createSecureContext, type SecureContext } from 'node:tls';
import { Authority, type CertificateOptions } from '@kontiki-tools/harness';

export const ALLOWED_NAMES: readonly string[] = ['member', 'root', 'ann', 'ghost'];
export const ALLOWED_HOSTNAME = 'localhost';
/** The address matches before any host name is looked up. */
const HERE = { addresses: ['127.0.0.1'], names: [ALLOWED_HOSTNAME] };

/** Only `root` and `ann` are users. */
const CERTIFICATES = {
  root: { ...HERE, commonName: 'root' },
  ann: { ...HERE, commonName: 'ann' },
  'unknown name': { ...HERE, commonName: 'ghost' },
  'no name': HERE,
  'unlisted names': { addresses: HERE.addresses, commonName: 'bob' },
  'another address': { addresses: ['127.0.0.9'], commonName: 'root' },
  'another CA': { ...HERE, commonName: 'root' },
  revoked: { ...HERE, commonName: 'root' },
  expired: { ...HERE, commonName: 'root', untilMs: -60_000 },
} satisfies Record<string, CertificateOptions>;

export type CertificateName = keyof typeof CERTIFICATES | 'none';
export type Login = 'none' | 'password' | 'wrong password' | 'token of root' | 'token of ann' | 'invalid token';

export interface Credentials {
  readonly certificate: CertificateName;
  readonly login: Login;
}

const LOGINS: Readonly<Partial<Record<CertificateName, readonly Login[]>>> = {
  // Few wrong passwords: after five, Kontiki delays the next attempt.
  none: ['password', 'token of root', 'token of ann', 'invalid token'],
  'no name': ['password', 'wrong password', 'token of root', 'token of ann', 'invalid token'],
  root: ['password', 'token of ann', 'invalid token'],
  ann: ['token of root'],
  'unknown name': ['token of ann'],
  'another CA': ['token of root'],
  revoked: ['token of root'],
};

export const CREDENTIALS: readonly Credentials[] = (
  ['none', ...Object.keys(CERTIFICATES)] as CertificateName[]
).flatMap((certificate) => ['none' as const, ...(LOGINS[certificate] ?? [])].map((login) => ({ certificate, login })));

export interface Keys {
  /** For the working directory of each process, by name. */
  readonly files: Readonly<Record<string, string | Uint8Array>>;
  readonly contexts: ReadonlyMap<CertificateName, SecureContext>;
}

export async function createKeys(): Promise<Keys> {
  const [authority, other] = [await Authority.create('admission'), await Authority.create('admission')];
  const ca = authority.certificate;
  const contexts = new Map<CertificateName, SecureContext>([['none', createSecureContext({ ca })]]);
  const revoked: string[] = [];
  for (const [name, options] of Object.entries(CERTIFICATES)) {
    const { cert, key, serial } = await (name === 'another CA' ? other : authority).issue(options);
    contexts.set(name as CertificateName, createSecureContext({ ca, cert, key }));
    if (name === 'revoked') revoked.push(serial);
  }
  const [member, proxy] = [await authority.issue({ ...HERE, commonName: 'member' }), await authority.issue(HERE)];
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const files = {
    'ca.crt': ca,
    'revoked.crl': await authority.revocationList(revoked),
    'member.crt': member.cert,
    'member.key': member.key,
    'proxy.crt': proxy.cert,
    'proxy.key': proxy.key,
    'jwt.key': privateKey.export({ type: 'sec1', format: 'pem' }),
  };
  return { files, contexts };
}
