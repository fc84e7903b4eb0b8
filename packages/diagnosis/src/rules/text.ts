/*
 * Phrases and steps that several rules use.
 */
import type { Cluster, Member } from '../clusters.js';
import type { EndpointFacts, PeerFacts, ServerFacts } from '../facts.js';
import type { Step } from '../finding.js';

export function labels(members: readonly Member[]): string {
  return members.map(({ label }) => label).join(', ');
}

export function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(1)} MB`;
}

/** Empty if it is not known which program runs. */
export function versionOf({ version, kontikiVersion }: ServerFacts): string {
  if (version === undefined || kontikiVersion === undefined) return '';
  return kontikiVersion === '' ? `etcd ${version}` : `Kontiki ${kontikiVersion}`;
}

export function shellWord(text: string): string {
  return /^[\w./:,@=-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}

/** A command for one server. It uses the variable, because `--endpoints` is refused while that variable is set. */
export function commandAt(server: Pick<ServerFacts, 'url'> | undefined, words: string): string {
  return `${server === undefined ? '' : `ETCDCTL_ENDPOINTS=${shellWord(server.url)} `}kontikictl ${words}`;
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

/** The file is named after the time, so that it replaces no earlier snapshot. */
export function snapshotStep(server: ServerFacts | undefined, text = 'Save a snapshot', name = 'snapshot'): Step {
  return { text, command: commandAt(server, `snapshot save "${name}-$(date +%s).db"`) };
}

export function failuresOf(urls: readonly (EndpointFacts | PeerFacts)[], title: string): readonly string[] {
  return urls.flatMap(({ url, failure }) => (failure === undefined ? [] : `${title} ${url}: ${failure.message}`));
}
