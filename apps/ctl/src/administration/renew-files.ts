import { resolve } from 'node:path';
import { readCertificates, readPemFile } from '@kontiki/daemon/tls';
import { AUTHORITY_VALID_MS, type Authority } from '../certificates/authority.js';
import { type Chain, endOf, isIssuedBy, isSelfSigned, titleOf } from '../certificates/chain.js';
import type { Scope } from '../certificates/signing.js';
import { checkOwnKey } from '../cluster-folder/holder-files.js';
import { keyBeside } from './cert-check/check-files.js';
import type { FolderContext } from './folder-context.js';
import { writeChains } from './write-chains.js';

export interface FileRenewal extends Pick<FolderContext, 'lifetimeMs' | 'say'> {
  readonly authority: Authority;
  /** The file from which `authority` was read. */
  readonly authorityFile: string;
  readonly added: Scope;
  /** Called for a file that turns out to be a CA. Must throw if the user has asked for what a CA cannot have. */
  checkCaFile(file: string): void;
}

/** Renews certificate files outside a cluster folder. None is written unless all can be renewed. */
export async function renewFiles(files: readonly string[], options: FileRenewal): Promise<void> {
  const renewed = new Map<string, Chain>();
  for (const file of files) renewed.set(file, await renewedFile(file, options));
  await writeChains(renewed, options.say);
}

async function renewedFile(file: string, options: FileRenewal): Promise<Chain> {
  const { authority: given, added, lifetimeMs } = options;
  const all = await readCertificates(file);
  if ((await readPemFile(file)).blocks.some(({ label }) => label !== 'CERTIFICATE')) {
    throw new Error(
      `${file} holds more than certificates, and a key is never rewritten: give the key a file of its own`,
    );
  }
  const [old, ...issuers] = all as [Chain[number], ...Chain];
  const isAuthority = (each: Chain[number]): boolean => each.publicKey.equals(given.certificate.publicKey);
  const isIssued = (each: Chain[number]): boolean => !isAuthority(each) && isIssuedBy(each, given.certificate);
  const isCaFile = (old.ca || isAuthority(old)) && all.some(isAuthority);
  if (!isIssued(old) && all.some(isIssued) && isCaFile) {
    const title = titleOf(all.find(isIssued)!);
    throw new Error(
      `it is unclear which certificate of ${file} is meant: put ${title} first, or give the CA a file of its own`,
    );
  }
  if (!isIssued(old) && !isCaFile) {
    const issuer = JSON.stringify(old.issuer.replaceAll('\n', ', '));
    throw new Error(
      `${file} is not signed by ${titleOf(given.certificate)}: name the CA that has issued it, ${issuer}`,
    );
  }
  const validMs = old.ca || isCaFile ? lifetimeMs(AUTHORITY_VALID_MS) : lifetimeMs();
  if (!isIssued(old)) {
    options.checkCaFile(file);
    const { certificate } = await given.renewOwn(validMs);
    return all.map((each) => (isAuthority(each) ? certificate : each));
  }
  const keyFile = keyBeside(file);
  if (keyFile !== undefined && !old.ca) await checkOwnKey(old, { certFile: file, keyFile }, true);
  // The CA's own file may have an intermediate CA before the root: then both are meant.
  const isOwnFile = isCaFile && isSelfSigned(given.certificate) && resolve(file) === resolve(options.authorityFile);
  const authority = isOwnFile ? await given.renewOwn(validMs) : given;
  const chain = await authority.renew(old, validMs, added);
  const isMissing = (each: Chain[number]): boolean => !chain.some(({ publicKey }) => publicKey.equals(each.publicKey));
  const latest = issuers.map((each) => (isAuthority(each) && isSelfSigned(each) ? authority.certificate : each));
  return [...chain, ...latest.filter((each) => isMissing(each) && endOf(each) > Date.now())];
}
