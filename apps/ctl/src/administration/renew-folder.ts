import { existsSync } from 'node:fs';
import { readCertificates } from '@kontiki/daemon/tls';
import { AUTHORITY_VALID_MS, type Authority } from '../certificates/authority.js';
import { type Chain, isSelfSigned } from '../certificates/chain.js';
import type { Scope } from '../certificates/signing.js';
import { renewedBrowserFiles } from '../cluster-folder/browser-files.js';
import { isCaFileOutdated, readOwnCertificate, writeCaFiles } from '../cluster-folder/holder-files.js';
import { holderLifetimeMs, recordLifetimes } from '../cluster-folder/lifetimes.js';
import { replaceFile } from '../files/durable-files.js';
import type { FolderContext } from './folder-context.js';
import { writeChains } from './write-chains.js';

const SAMPLE_VALID_MS = 2000;

export interface HolderRenewal {
  /** Empty for all members and clients of the folder. */
  readonly names: readonly string[];
  readonly added: Scope;
  readonly replacesKey: boolean;
  /** Whether to record that, from now on, certificates of members and applications last as long as their CA. */
  readonly becomesLongLived: boolean;
}

/** Renews the certificates of members and clients. @returns whether CA files were brought up to date too */
export async function renewHolders(
  context: FolderContext,
  { names, added, replacesKey, becomesLongLived }: HolderRenewal,
): Promise<boolean> {
  const { folder, say } = context;
  const all = await folder.holders();
  const unknown = names.find((name) => !all.some((holder) => holder.name === name));
  if (unknown !== undefined)
    throw new Error(`${folder.path} has no ${unknown}, only ${all.map(({ name }) => name).join(', ')}`);
  const authority = await context.openAuthority();
  if (becomesLongLived) await folder.update({ longLived: folder.state.trusted });
  const issuers = (await Promise.all(folder.state.trusted.map((each) => folder.authorityChain(each)))).flat();
  const renewed = new Map<string, Chain>();
  const caFiles = new Map<string, Chain>();
  const keys = new Map<string, string>();
  const forBrowsers = new Map<string, string | Uint8Array>();
  const lifetimes = new Map<string, number>();
  for (const holder of all.filter(({ name }) => names.length === 0 || names.includes(name))) {
    const old = await readOwnCertificate(folder, holder, issuers, { addedHosts: added.hosts, replacesKey });
    const validMs = context.lifetimeMs(holderLifetimeMs(folder, holder.name));
    lifetimes.set(holder.name, validMs);
    if (replacesKey) {
      const { chain, key } = await authority.renewWithNewKey(old, validMs, added);
      renewed.set(holder.certFile, chain);
      keys.set(holder.keyFile, key);
    } else renewed.set(holder.certFile, await authority.renew(old, validMs, added));
    if (await isCaFileOutdated(folder, holder)) caFiles.set(holder.caFile, await folder.trustedBy(holder.kind));
    const files = await renewedBrowserFiles(folder, holder.name, { authority, validMs });
    for (const [file, content] of Object.entries(files)) forBrowsers.set(folder.at(holder.name, file), content);
  }
  await recordLifetimes(folder, authority, lifetimes);
  // These come first, so that a browser certificate is never older than the client.crt that `cert check` examines.
  for (const [file, content] of forBrowsers) {
    await replaceFile(file, content);
    say(`${file} is new: import the browser certificate again`);
  }
  // After a kill, a key does not match its certificate. No command signs such a certificate again, except this one.
  for (const [file, key] of keys) {
    await replaceFile(file, key);
    say(`${file} is a new key`);
  }
  await writeChains(new Map([...caFiles, ...renewed]), say);
  return caFiles.size > 0;
}

/** Takes a CA that was renewed elsewhere in place of its earlier version, which has the given number. */
export async function adoptAuthority(
  { folder, say }: FolderContext,
  { number, authority }: { readonly number: number; readonly authority: Authority },
): Promise<void> {
  // Throws if its certificates would not work.
  for (const { certFile } of await folder.holders())
    await authority.renew((await readCertificates(certFile))[0]!, SAMPLE_VALID_MS);
  await writeChains(new Map([[folder.at('ca', number, 'ca.crt'), authority.chain]]), say);
  await writeCaFiles(folder);
}

/** Renews the CA that signs, and each other trusted root whose key is in the folder. */
export async function renewAuthorities(context: FolderContext): Promise<void> {
  const { folder, say } = context;
  const { signer, trusted } = folder.state;
  const renewed = new Map<string, Chain>();
  for (const number of trusted) {
    const isRenewable =
      existsSync(folder.at('ca', number, 'ca.key')) && isSelfSigned((await folder.authorityChain(number))[0]!);
    if (number !== signer && !isRenewable) continue;
    const authority = await context.openAuthority({
      number,
      ...(number !== signer && { keyFile: '' }),
    });
    const { chain } = await authority.renewOwn(context.lifetimeMs(AUTHORITY_VALID_MS));
    renewed.set(folder.at('ca', number, 'ca.crt'), chain);
  }
  await writeChains(renewed, say);
  await writeCaFiles(folder);
}
