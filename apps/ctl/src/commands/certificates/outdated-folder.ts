/*
 * Signs that the members have got their files from a later copy of the folder. The files of this one would lock them out.
 */
import { keyIdOf, readCertificates } from '@kontiki/daemon/tls';
import { type Chain, endOf, isIssuedBy } from '../../certificates/chain.js';
import type { ClusterFolder } from '../../certificates/cluster-folder.js';
import type { MemberMetrics } from './member-metrics.js';

export const OUTDATED_REMEDY: string =
  'use the latest copy of the folder. Copy nothing from this one to a cluster that works: that can lock everybody out. ' +
  'If the latest is lost, or the member has files of another cluster, see docs/guides/expired-certificates.md';

/** @returns the sign, if the certificate that a member presents is of no CA that has signed in this folder */
export async function signOfOtherAuthority(
  folder: ClusterFolder,
  name: string,
  [leaf]: Chain,
): Promise<string | undefined> {
  const { signer, trusted } = folder.state;
  const waiting = trusted.slice(trusted.indexOf(signer) + 1);
  const signers = [...(await folder.authorities())].filter(([number]) => !waiting.includes(number));
  if (leaf === undefined || signers.length === 0 || signers.some(([, [ca]]) => isIssuedBy(leaf, ca!))) return undefined;
  return `${folder.path} seems outdated: ${name} presents a certificate of a CA that has not signed in this folder`;
}

/** @returns the sign, if a member has a later version of a file than the folder */
export async function signOfLaterFiles(
  folder: ClusterFolder,
  name: string,
  [leaf]: Chain,
  loaded: MemberMetrics['expiries'],
): Promise<string | undefined> {
  const isLater = (fromMs: number, untilMs: number, own: Chain[number]): boolean =>
    fromMs > Date.parse(own.validFrom) && untilMs > endOf(own);
  const sign = (what: string): string => `${folder.path} seems outdated: ${name} ${what}`;
  // The check of the files reports one that cannot be read.
  const [stored] = await readCertificates(folder.holder(name, 'member').certFile).catch(() => []);
  if (leaf && stored?.publicKey.equals(leaf.publicKey) && stored.issuer === leaf.issuer) {
    if (isLater(Date.parse(leaf.validFrom), endOf(leaf), stored)) return sign('presents a later certificate');
  }
  const authorities = await folder.trustedBy('member');
  const versions = authorities.map((ca) => loaded.filter(({ key }) => key === keyIdOf(ca)));
  if (versions.some((all, i) => all.some(({ fromMs, untilMs }) => isLater(fromMs, untilMs, authorities[i]!)))) {
    return sign('has a later certificate of the CA');
  }
  const hasFinished =
    folder.state.signer === folder.state.trusted[1] && versions[0]!.length === 0 && versions[1]!.length > 0;
  return hasFinished ? sign('has finished the replacement of the CA') : undefined;
}
