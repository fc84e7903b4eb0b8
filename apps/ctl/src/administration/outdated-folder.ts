/*
 * Signs that the members have got their files from a later copy of the folder. The files of this one would lock them out.
 */
import { keyIdOf, readCertificates } from '@kontiki/daemon/tls';
import { shellWord } from '@kontiki/diagnosis/shell';
import { type Chain, endOf, isIssuedBy, isSelfSigned } from '../certificates/chain.js';
import { error, type Finding } from '../certificates/diagnose.js';
import type { ClusterFolder } from '../cluster-folder/cluster-folder.js';
import type { MemberMetrics } from '../session/member-metrics.js';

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

/** @returns the sign with its remedy, if a member has a later version of a file than the folder */
export async function signOfLaterFiles(
  folder: ClusterFolder,
  name: string,
  [leaf]: Chain,
  loaded: MemberMetrics['expiries'],
): Promise<Finding | undefined> {
  const isLater = (fromMs: number, untilMs: number, own: Chain[number]): boolean =>
    fromMs > Date.parse(own.validFrom) && untilMs > endOf(own);
  const sign = (what: string, remedy: string): Finding =>
    error(`${folder.path} seems outdated: ${name} ${what}`, remedy);
  const authorities = await folder.trustedBy('member');
  const versions = authorities.map((ca) => loaded.filter(({ key }) => key === keyIdOf(ca)));
  if (folder.state.signer === folder.state.trusted[1] && versions[0]!.length === 0 && versions[1]!.length > 0) {
    return sign('has finished the replacement of the CA', OUTDATED_REMEDY);
  }
  if (versions.some((all, i) => all.some(({ fromMs, untilMs }) => isLater(fromMs, untilMs, authorities[i]!)))) {
    const renewal = isSelfSigned(authorities[0]!) ? 'cert renew ca' : 'cert renew ca --ca-cert FILE';
    return sign('has a later certificate of the CA', renewalRemedy(folder, renewal, 'cert renew'));
  }
  // The check of the files reports one that cannot be read.
  const [stored] = await readCertificates(folder.holder(name, 'member').certFile).catch(() => []);
  if (!leaf || !stored?.publicKey.equals(leaf.publicKey) || stored.issuer !== leaf.issuer) return undefined;
  const added = hostsOf(leaf)
    .filter((host) => !hostsOf(stored).includes(host))
    .join();
  // Whatever the dates are: a renewal in this folder must not drop a host.
  if (added !== '') {
    const addHosts = `cert renew ${name} --add-host ${shellWord(added)}`;
    return sign(
      `presents a certificate that is also valid for ${added}`,
      renewalRemedy(folder, addHosts, 'cert renew'),
    );
  }
  if (!isLater(Date.parse(leaf.validFrom), endOf(leaf), stored)) return undefined;
  return sign('presents a later certificate', renewalRemedy(folder, 'cert renew'));
}

/** For a folder that has only missed renewals, as far as the members show. They do not know the keys of clients. */
function renewalRemedy(folder: ClusterFolder, ...commands: readonly string[]): string {
  const steps = commands.map((words) => `\`${folder.command(words)}\``).join(' and ');
  return (
    `use the latest copy of the folder. If it is lost, run ${steps}, and copy the new files. Existing certificates stay ` +
    'valid. A client whose key was replaced after this copy was saved needs --new-key again'
  );
}

function hostsOf({ subjectAltName = '' }: Chain[number]): readonly string[] {
  return subjectAltName.split(', ').flatMap((each) => /^(?:DNS|IP Address):(.+)$/.exec(each)?.[1] ?? []);
}
