import { createPrivateKey, generateKeyPairSync, type KeyObject, randomBytes, type X509Certificate } from 'node:crypto';
import { type Purpose, privateKeyOf, readCertificates, readFields, readPemFile } from '@kontiki/daemon/tls';
import { isExposed } from '../files/file-access.js';
import { type Chain, endOf, isSelfSigned, pathOf, pemOf, timeText, titleOf } from './chain.js';
import { DEFAULT_VALID_MS, UNTIL_CA_EXPIRES } from './default-lifetimes.js';
import { ASK_ISSUER, diagnose, type Remedies } from './diagnose.js';
import { type Scope, type Signer, type Subject, signAgain, signAuthority, signLeaf } from './signing.js';

export const AUTHORITY_VALID_MS: number = 3650 * 86_400_000;

/** A certificate with its chain and its private key, both PEM. */
export interface Identity {
  readonly cert: string;
  readonly key: string;
}

export interface AuthoritySource {
  readonly certFile: string;
  readonly keyFile: string;
  /** Certificates of this CA and its predecessors, each signed by the one before. */
  readonly crossSigned?: Chain;
  /** The command that renews this CA. */
  readonly renewal: string;
  /** The remedy in its place for an intermediate CA, if there is more to it than asking the issuer. */
  readonly intermediateRenewal?: string;
  /** Further CAs that may be above it. */
  readonly issuers?: Chain;
  askPassphrase(prompt: string): Promise<string>;
  warn(message: string): void;
}

interface Parts extends Pick<AuthoritySource, 'crossSigned' | 'renewal' | 'intermediateRenewal' | 'warn'> {
  readonly chain: Chain;
  readonly key: KeyObject;
  readonly keyText: string;
  /** Of an encrypted key. */
  readonly passphrase?: string;
}

/** A CA with its key. It returns no certificate that a member would reject. */
export class Authority {
  /** Its own certificate, and the CAs above it that are known. */
  readonly chain: Chain;
  /** The key as it was given: an encrypted one stays encrypted. */
  readonly keyText: string;
  readonly #parts: Parts;
  readonly #signer: Signer;
  #hasWarned = false;

  private constructor(parts: Parts) {
    this.chain = parts.chain;
    this.keyText = parts.keyText;
    this.#parts = parts;
    this.#signer = { certificate: parts.chain[0]!, key: parts.key };
  }

  static async create(source: Pick<AuthoritySource, 'renewal' | 'warn'>): Promise<Authority> {
    const { privateKey: key, publicKey } = generateKeys();
    // Clients that trust two CAs of one name may try the wrong one.
    const name = `Kontiki CA ${randomBytes(4).toString('hex')}`;
    const certificate = await signAuthority(name, key, publicKey, Date.now() + AUTHORITY_VALID_MS);
    return new Authority({ ...source, chain: [certificate], key, keyText: textOf(key) });
  }

  /** The file of certificates may have others too, in any order. @throws Error that names file, cause and remedy */
  static async read(source: AuthoritySource): Promise<Authority> {
    const { certFile, keyFile } = source;
    const all = await readCertificates(certFile);
    const secret = await readKey(source);
    const { key } = secret;
    if (await isExposed(keyFile))
      source.warn(`the mode of ${keyFile} lets every user read the key of the CA: run chmod o-r on it`);
    const [own] = all.filter((each) => each.checkPrivateKey(key)).sort((a, b) => endOf(b) - endOf(a));
    if (own === undefined) throw new Error(`${keyFile} is not the key of ${certFile}`);
    const { isCa, maySignCertificates } = readFields(own);
    if (isCa === false || !maySignCertificates) {
      throw new Error(`${certFile} is no CA: ${titleOf(own)} may not sign certificates`);
    }
    const known = [...all, ...(source.issuers ?? [])];
    const chain = isSelfSigned(own) ? [own] : pathOf([own, ...known], known.filter(isSelfSigned)).path;
    return new Authority({ ...source, chain, ...secret });
  }

  get certificate(): X509Certificate {
    return this.#signer.certificate;
  }

  /** A certificate for a new key. @throws Error if it would be rejected */
  async issue(subject: Subject, scope: Scope, validMs: number): Promise<Identity> {
    const { privateKey, publicKey } = generateKeys();
    const leaf = await signLeaf({ ...scope, subject, publicKey }, this.#signer, this.#endAfter(validMs));
    return { cert: pemOf(this.#completed(leaf, scope)), key: textOf(privateKey) };
  }

  /** A certificate for the key of an earlier one, with its chain. @throws Error if it would be rejected */
  async renew(old: X509Certificate, validMs: number, added: Scope = { hosts: [], usages: [] }): Promise<Chain> {
    return await this.#signAgain(old, validMs, added);
  }

  /** Like {@link renew}, but for a new key, which is returned as PEM. */
  async renewWithNewKey(
    old: X509Certificate,
    validMs: number,
    added: Scope,
  ): Promise<{ readonly chain: Chain; readonly key: string }> {
    const { privateKey, publicKey } = generateKeys();
    return { chain: await this.#signAgain(old, validMs, added, publicKey), key: textOf(privateKey) };
  }

  async #signAgain(old: X509Certificate, validMs: number, added: Scope, newKey?: KeyObject): Promise<Chain> {
    const leaf = await signAgain(old, this.#signer, this.#endAfter(validMs), added, newKey);
    const { purposes } = readFields(leaf);
    const usages = (['client', 'server'] satisfies Purpose[]).filter((usage) => purposes[usage]);
    return this.#completed(leaf, { hosts: added.hosts, usages });
  }

  /** This CA with a new certificate of the same name and key, so that all certificates are valid under the old and the new one. */
  async renewOwn(validMs: number): Promise<Authority> {
    if (!isSelfSigned(this.certificate)) {
      throw new Error(
        `${titleOf(this.certificate)} is an intermediate CA: ${this.#parts.intermediateRenewal ?? ASK_ISSUER}`,
      );
    }
    const chain = [await signAgain(this.certificate, this.#signer, Date.now() + validMs)];
    if (chain[0]!.serialNumber !== this.certificate.serialNumber) {
      const remedy = '`kontikictl cert check` finds certificates that name the old one, and need a renewal too';
      this.#parts.warn(`the CA gets another serial number, because its own is not positive: ${remedy}`);
    }
    return new Authority({ ...this.#parts, chain });
  }

  /** With the result in their chain, certificates of the successor are valid for those who only trust this CA. */
  crossSign(successor: X509Certificate): Promise<X509Certificate> {
    return signAgain(successor, this.#signer, Math.min(...[...this.chain, successor].map(endOf)));
  }

  /** The key of a successor, encrypted with the passphrase of this CA. `undefined` if this one was given without one. */
  encryptKeyOf(successor: Authority): string | undefined {
    const { passphrase } = this.#parts;
    if (passphrase === undefined) return undefined;
    return successor.#parts.key.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase }).toString();
  }

  /** No certificate outlasts its CAs: its own date would hide the day on which it stops working. */
  #endAfter(validMs: number): number {
    const first = this.chain.toSorted((a, b) => endOf(a) - endOf(b))[0]!;
    const nowMs = Date.now();
    if (nowMs + validMs <= endOf(first)) return nowMs + validMs;
    const remedy = isSelfSigned(this.certificate)
      ? this.#parts.renewal
      : (this.#parts.intermediateRenewal ?? ASK_ISSUER);
    const end = timeText(endOf(first));
    if (endOf(first) <= nowMs) throw new Error(`the CA ${titleOf(first)} expired at ${end}. First: ${remedy}`);
    if (validMs === UNTIL_CA_EXPIRES && nowMs + DEFAULT_VALID_MS <= endOf(first)) return endOf(first);
    if (!this.#hasWarned)
      this.#parts.warn(`certificates end with the CA ${titleOf(first)}, at ${end}. For more: ${remedy}`);
    this.#hasWarned = true;
    return endOf(first);
  }

  #completed(leaf: X509Certificate, { hosts, usages }: Scope): Chain {
    // A certificate for a few seconds may have expired while it was signed, which is no fault of the CA.
    const nowMs = Math.min(Date.now(), endOf(leaf) - 1);
    const chain = [leaf, ...this.chain.filter((each) => !isSelfSigned(each))];
    const remedies: Remedies = { renew: () => 'use another CA', renewAuthority: this.#parts.renewal };
    const requirements = { trusted: this.chain.slice(-1), hosts, usages, nowMs, withinMs: 0, remedies };
    const problem = diagnose(chain, requirements).find(({ severity }) => severity === 'error');
    if (problem !== undefined) {
      throw new Error(`the certificate ${titleOf(leaf)} would not work, because ${problem.cause}; ${problem.remedy}`);
    }
    // Only servers are verified by programs that may have missed a new CA file.
    const crossSigned = usages.includes('server') ? (this.#parts.crossSigned ?? []) : [];
    return [...chain, ...crossSigned.filter((each) => endOf(each) > nowMs)];
  }
}

async function readKey({
  keyFile,
  askPassphrase,
}: AuthoritySource): Promise<Pick<Parts, 'key' | 'keyText' | 'passphrase'>> {
  const file = await readPemFile(keyFile);
  if (!file.blocks.some(({ isEncrypted }) => isEncrypted)) {
    const keyText = privateKeyOf(file);
    return { key: createPrivateKey(keyText), keyText };
  }
  const missing = `${keyFile} is encrypted, and no passphrase was given: type it on a terminal, or pass it on standard input`;
  const passphrase = await askPassphrase(`Passphrase of ${keyFile}: `).catch((cause: unknown) => {
    throw new Error(missing, { cause });
  });
  try {
    return { key: createPrivateKey({ key: file.bytes, passphrase }), keyText: file.bytes.toString(), passphrase };
  } catch (cause) {
    throw new Error(passphrase === '' ? missing : `the passphrase does not decrypt ${keyFile}`, { cause });
  }
}

function generateKeys(): { readonly privateKey: KeyObject; readonly publicKey: KeyObject } {
  return generateKeyPairSync('ec', { namedCurve: 'prime256v1' });
}

function textOf(key: KeyObject): string {
  return key.export({ type: 'pkcs8', format: 'pem' }).toString();
}
