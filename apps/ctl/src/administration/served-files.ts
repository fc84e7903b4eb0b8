/*
 * Compares what a running member has loaded with its files in the folder.
 */
import { keyIdOf, readCertificates } from '@kontiki/daemon/tls';
import { type Chain, endOf } from '../certificates/chain.js';
import { error, type Finding } from '../certificates/diagnose.js';
import { type ProbeOptions, probe } from '../certificates/probe.js';
import type { ClusterFolder } from '../cluster-folder/cluster-folder.js';
import type { MemberUrls } from '../formats/member-address.js';
import { type MemberMetrics, readMemberMetrics } from '../session/member-metrics.js';
import { lastDelivery } from './delivery.js';
import { OUTDATED_REMEDY, signOfLaterFiles, signOfOtherAuthority } from './outdated-folder.js';

export interface Served {
  /** Of the client port; empty if the member does not answer. */
  readonly chain: Chain;
  /** Empty if a firewall is in the way. */
  readonly peerChain: Chain;
  /** `undefined` unless the member admits the caller. */
  readonly metrics: MemberMetrics | undefined;
}

export async function readServed({ clientUrl, peerUrl }: MemberUrls, options: ProbeOptions): Promise<Served> {
  // A handshake makes each port load new files, so the metrics come last.
  const [client, peer] = await Promise.all([probe(clientUrl, options), probe(peerUrl, options)]);
  const tls = () => ({ ...options.identity, ca: [], rejectUnauthorized: false });
  const metrics =
    client.kind === 'accepted'
      ? await readMemberMetrics(clientUrl, tls, options.timeoutMs).catch(() => undefined)
      : undefined;
  return { chain: 'chain' in client ? client.chain : [], peerChain: 'chain' in peer ? peer.chain : [], metrics };
}

/** @returns the sign, if copying the folder's files would take something from the member, or not match its key */
export async function signOfOutdatedFolder(
  folder: ClusterFolder,
  name: string,
  { chain, metrics }: Served,
): Promise<Finding | undefined> {
  const ofOther = await signOfOtherAuthority(folder, name, chain);
  if (ofOther !== undefined) return error(ofOther, OUTDATED_REMEDY);
  const loaded = (metrics?.expiries ?? []).filter(({ kind }) => kind === 'ca');
  const { certFile, caFile } = folder.holder(name, 'member');
  // The renewal reports files that cannot be read.
  const [stored] = await readCertificates(certFile).catch(() => []);
  const known = [...(await folder.authorities()).values(), await readCertificates(caFile).catch(() => [])].flat();
  if (loaded.some(({ key }) => !known.map(keyIdOf).includes(key))) {
    return error(`${folder.path} seems outdated: ${name} trusts a CA that is not in ${caFile}`, OUTDATED_REMEDY);
  }
  if (stored && chain[0] && ![keyIdOf(stored), (await lastDelivery(folder, name))?.key].includes(keyIdOf(chain[0]))) {
    const cause = `${name} has another key than ${certFile}. After \`cert renew --new-key\`, copy key and certificate yourself. Otherwise ${folder.path} seems outdated`;
    return error(cause, OUTDATED_REMEDY);
  }
  // This comes last, because a renewal repairs none of the above.
  return signOfLaterFiles(folder, name, chain, loaded);
}

/** @returns how the member differs from its files in the folder; `undefined` if it serves them */
export async function differenceOf(
  folder: ClusterFolder,
  name: string,
  { chain, peerChain, metrics }: Served,
): Promise<string | undefined> {
  if (metrics === undefined) return 'it does not answer, or rejects the administrator';
  if (metrics.hasInvalidFiles) return 'its certificate files are invalid, so it could not start again';
  const { certFile, caFile } = folder.holder(name, 'member');
  const [stored] = await readCertificates(certFile);
  if ([chain[0], peerChain[0]].some((leaf) => leaf !== undefined && !leaf.raw.equals(stored!.raw))) {
    return `it presents another certificate than ${certFile}`;
  }
  // etcd does not report its CAs.
  const loaded = metrics.expiries.filter(({ kind, side }) => kind === 'ca' && side === 'client');
  const keys = (await readCertificates(caFile)).map(keyIdOf);
  const isLoaded = (ca: Chain[number]): boolean =>
    loaded.some(({ key, untilMs }) => key === keyIdOf(ca) && untilMs === endOf(ca));
  const isSame = (await folder.trustedBy('member')).every(isLoaded) && loaded.every(({ key }) => keys.includes(key));
  return loaded.length === 0 || isSame ? undefined : `it has another CA file than ${caFile}`;
}
