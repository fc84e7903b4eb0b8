import { error } from '../../certificates/diagnose.js';
import type { Host } from '../../process/host.js';
import { type MemberMetrics, readMemberMetrics } from '../../session/member-metrics.js';
import { leaderRemedy, sourceAddressRemedy } from '../administrator.js';
import type { Caller } from './check-members.js';
import type { Report } from './report.js';

/** Together longer than an election, and than members take to connect after a restart. */
const MAX_RETRIES = 10;
const RETRY_MS = 1000;

export interface Endpoint {
  readonly name: string;
  readonly clientUrl: string;
  /** Whether it is known to be a member of the cluster. Other endpoints may be of several clusters. */
  readonly isListed: boolean;
}

interface Sample extends Endpoint {
  readonly metrics: MemberMetrics;
}

interface Fault {
  readonly member: Endpoint;
  /** The member that it is not connected to; `undefined` if it has no leader. */
  readonly peer?: Endpoint;
}

/**
 * Checks that the members that answer have a leader, and are connected to each other. One member that all admit can
 * carry a cluster whose other members reject each other, until it stops.
 */
export async function checkConnections(
  report: Report,
  endpoints: readonly Endpoint[],
  options: { readonly caller: Caller; readonly host: Pick<Host, 'sleep'>; readonly addHost: string },
): Promise<void> {
  const { caller, host, addHost } = options;
  const tls = () => ({ ...caller.identity, ca: [], rejectUnauthorized: false });
  const ask = async (endpoint: Endpoint): Promise<Sample | undefined> =>
    readMemberMetrics(endpoint.clientUrl, tls, caller.flags.number('command-timeout')).then(
      (metrics) => ({ ...endpoint, metrics }),
      () => undefined,
    );
  let samples = (await Promise.all(endpoints.map(ask))).filter((each) => each !== undefined);
  for (const { name, clientUrl, isListed, metrics } of samples) {
    const twin = samples.find((each) => each.isListed && each.name !== name && each.metrics.id === metrics.id);
    if (!isListed || metrics.id === undefined || twin === undefined) continue;
    const cause = `${name} has the member id of ${twin.name}, so they are separate clusters`;
    report.add(clientUrl, error(cause, 'restore each member again, with an --initial-cluster that names all members'));
  }
  let faults = faultsOf(samples);
  for (let retries = 0; faults.length > 0 && retries < MAX_RETRIES; retries++) {
    await host.sleep(RETRY_MS);
    // Only an answer shows that a fault has ended.
    samples = await Promise.all(samples.map(async (last) => (await ask(last)) ?? last));
    const present = faultsOf(samples).map(keyOf);
    faults = faults.filter((fault) => present.includes(keyOf(fault)));
  }
  for (const { member, peer } of faults) {
    if (peer === undefined) {
      report.add(member.clientUrl, error('it has no leader', leaderRemedy(addHost)));
      continue;
    }
    const cause = `${[member.name, peer.name].sort().join(' and ')} run, but are not connected to each other`;
    report.add(member.clientUrl, error(cause, `open their peer ports. ${sourceAddressRemedy(addHost)}`));
  }
}

function faultsOf(samples: readonly Sample[]): readonly Fault[] {
  return samples.flatMap((member) => {
    const { id, lacksLeader, knownPeers, activePeers } = member.metrics;
    const isMissing = ({ isListed, metrics: { id: other } }: Sample): boolean =>
      id !== undefined &&
      other !== undefined &&
      other !== id &&
      ((isListed && member.isListed) || knownPeers.includes(other)) &&
      !activePeers.includes(other);
    return [...(lacksLeader ? [{ member }] : []), ...samples.filter(isMissing).map((peer) => ({ member, peer }))];
  });
}

function keyOf({ member, peer }: Fault): string {
  return `${member.clientUrl} ${peer?.clientUrl}`;
}
