/*
 * The files of the members and clients of a folder, as the commands that rewrite them need them.
 */
import { createPrivateKey } from 'node:crypto';
import { existsSync } from 'node:fs';
import { PeerCertificate, privateKeyOf, readCertificates, readPemFile } from '@kontiki/daemon/tls';
import { type Chain, includes, isIssuedBy, isSameAuthority, pemOf } from '../certificates/chain.js';
import { ASK_ISSUER } from '../certificates/diagnose.js';
import { replaceFile } from '../files/durable-files.js';
import { hostOf } from '../formats/member-address.js';
import type { ClusterFolder, Holder } from './cluster-folder.js';

/**
 * @param change  the hosts that the certificate is about to get, and whether its key is about to be replaced
 * @throws Error for a certificate of another CA, which would give a stranger a login, or of another holder
 */
export async function readOwnCertificate(
  folder: ClusterFolder,
  { name, certFile, keyFile, kind }: Holder,
  issuers: Chain,
  change: { readonly addedHosts?: readonly string[]; readonly replacesKey?: boolean } = {},
): Promise<Chain[number]> {
  const { addedHosts = [], replacesKey = false } = change;
  const certificate = (await readCertificates(certFile))[0]!;
  if (!issuers.some((issuer) => isIssuedBy(certificate, issuer))) {
    throw new Error(`${certFile} is not of this cluster's CA: move ${folder.at(name)} away`);
  }
  // A key may be kept only where it is used.
  if (!replacesKey && existsSync(keyFile)) await checkOwnKey(certificate, { certFile, keyFile }, kind === 'client');
  const member = folder.state.members.find((each) => each.name === name);
  const missing = (member === undefined ? [] : [member.clientUrl, member.peerUrl])
    .map(hostOf)
    .find((host) => !addedHosts.includes(host) && !new PeerCertificate(certificate).isFor(host));
  if (missing === undefined) return certificate;
  const remedy = `restore the files of ${name}, or if they are its own: ${folder.command(`cert renew ${name} --add-host ${missing}`)}`;
  throw new Error(`${certFile} is not valid for ${missing}: ${remedy}`);
}

/** @throws Error if the key is invalid, or of another certificate */
export async function checkOwnKey(
  certificate: Chain[number],
  { certFile, keyFile }: Pick<Holder, 'certFile' | 'keyFile'>,
  mayBeEncrypted: boolean,
): Promise<void> {
  const file = await readPemFile(keyFile);
  if (mayBeEncrypted && file.blocks.some(({ isEncrypted }) => isEncrypted)) return;
  if (certificate.checkPrivateKey(createPrivateKey(privateKeyOf(file)))) return;
  throw new Error(
    `${keyFile} is not the key of ${certFile}: restore both from the machine that uses them, or from a backup. ` +
      'If `cert renew --new-key` was interrupted, repeat it instead',
  );
}

/**
 * Whether the CA file has to be written again. One to which other CAs were added stays while it is complete.
 * @throws Error if writing it would lose a CA that the folder does not have
 */
export async function isCaFileOutdated(folder: ClusterFolder, { caFile, kind }: Holder): Promise<boolean> {
  if (!existsSync(caFile)) return true;
  const [present, wanted] = [await readCertificates(caFile).catch(() => []), await folder.trustedBy(kind)];
  const known = [...(await folder.authorities()).values()].flat();
  if (present.every((each) => known.some((ca) => isSameAuthority(ca, each)))) return pemOf(present) !== pemOf(wanted);
  if (wanted.every((each) => includes(present, each))) return false;
  throw new Error(
    `${caFile} has another CA than this cluster's: move that file away, and \`${folder.command('cert renew')}\` writes it again`,
  );
}

/** Brings the CA file of every member and client in line with cluster.json. */
export async function writeCaFiles(folder: ClusterFolder): Promise<void> {
  for (const { kind, caFile } of await folder.holders()) await replaceFile(caFile, pemOf(await folder.trustedBy(kind)));
}

/** The remedy for an intermediate CA that expires. */
export function intermediateRenewal(folder: ClusterFolder): string {
  return `${ASK_ISSUER}, and run \`${folder.command('cert renew ca --ca-cert FILE')}\``;
}

/** How to revoke certificates that are no longer in the folder. After `switch`, the new CA may have signed them too. */
export function revocationRemedy(folder: ClusterFolder): string {
  const { signer, trusted } = folder.state;
  const start = `\`${folder.command('cert replace-ca start')}\``;
  return signer === trusted[1]
    ? `finish the present replacement, and replace the CA again with ${start}`
    : `replace the CA with ${start}`;
}
