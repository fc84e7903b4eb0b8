/*
 * Phrases and lookups that several rules use.
 */
import type { Cluster, Member } from '../clusters.js';
import type { EndpointFacts, PeerFacts, ServerFacts } from '../facts.js';

export const LOOPBACK_URL: RegExp = /^unixs?:|^https?:\/\/(?:localhost|127\.[\d.]+|\[::1\]):/;

export function labels(members: readonly Member[]): string {
  return members.map(({ label }) => label).join(', ');
}

export function sizeText(bytes: number): string {
  return bytes < 1e5 ? `${(bytes / 1e3).toFixed(1)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;
}

/** Empty if it is not known which program runs. */
export function versionOf({ version, kontikiVersion }: ServerFacts): string {
  if (version === undefined || kontikiVersion === undefined) return '';
  return kontikiVersion === '' ? `etcd ${version}` : `Kontiki ${kontikiVersion}`;
}

/** What a member holds, for an operator who has to choose between members. */
export function holdingsOf({ label, server }: Member): string {
  if (server === undefined) return `${label}: its data is unknown. If it runs, add its client URL to the endpoints.`;
  const { url, revision = 'unknown', keys = 'unknown', usedBytes } = server;
  const size = usedBytes === undefined ? 'unknown' : sizeText(usedBytes);
  return `${label} at ${url}: revision ${revision}; keys ${keys}; size ${size}`;
}

export function troubleText({ label, server }: Member, kind: string): string {
  return `${label} reports the trouble ${kind}: ${server?.report?.troubleReasons?.[kind] ?? 'its log has the reason'}.`;
}

/** The ids of the members that have raised this alarm. A member that lags may have an outdated list. */
function alarmed(cluster: Cluster, alarm: string): readonly string[] {
  return (bestServer(cluster)?.alarms ?? []).filter(({ name }) => name === alarm).map(({ memberId }) => memberId);
}

export function alarmTexts(cluster: Cluster, alarm: string): readonly string[] {
  return alarmed(cluster, alarm).map((id) => {
    const label = cluster.members.find((each) => each.id === id)?.label;
    return `The alarm ${alarm} is raised for ${label ?? (id === '0' ? 'the cluster' : `the former member ${id}`)}.`;
  });
}

/** The server to send commands to: the leader, or else the voter with the most data. */
export function bestServer({ running }: Cluster, except?: Member): ServerFacts | undefined {
  const rank = ({ isLeader, isLearner, trouble }: ServerFacts): number =>
    trouble.includes('corruption') ? -2 : Number(isLeader) - Number(isLearner);
  return running
    .filter((member) => member !== except)
    .map(({ server }) => server)
    .sort((a, b) => rank(b) - rank(a) || (b.commitIndex ?? 0) - (a.commitIndex ?? 0))[0];
}

export function failuresOf(urls: readonly (EndpointFacts | PeerFacts)[], title: string): readonly string[] {
  return urls.flatMap(({ url, failure }) => (failure === undefined ? [] : `${title} ${url}: ${failure.message}`));
}
