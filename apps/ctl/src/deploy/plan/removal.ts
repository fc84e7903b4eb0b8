/*
 * Decides what `cluster remove` does. The folder changes last, so the next run finishes one that was interrupted.
 */
import type { MemberUrls } from '../../formats/member-address.js';
import { REMOVED } from './data-directories.js';
import { unknownFiles } from './files.js';
import { setAside, stopSteps } from './leaving-members.js';
import { settingOf } from './member-config.js';
import { type ClusterFacts, configPathOf, type Found, type Wanted } from './model.js';
import { type Outcome, type Phase, type Plan, planPhases, type Step } from './steps.js';

export interface Removal {
  readonly name: string;
  /** Of the run. */
  readonly id: string;
  /** Without services if the folder is not one for `cluster deploy`. */
  readonly wanted: Pick<Wanted, 'members' | 'services' | 'deployments' | 'command'>;
  readonly found: Found;
}

const NO_QUORUM = 'The cluster has no quorum, or does not admit the administrator. See docs/guides/lose-the-quorum.md';

const PHASES: readonly Phase<Removal>[] = [
  { name: 'Check the cluster', plan: check },
  { name: 'Change the membership', plan: leaveCluster },
  { name: 'Stop the member', plan: stopMember },
  { name: 'Update the folder', plan: ({ name, id }) => ({ steps: [{ kind: 'drop', name, id }] }) },
];

export function planRemoval(removal: Removal): Plan {
  return planPhases(PHASES, removal);
}

function check(removal: Removal): Outcome {
  const { cluster } = removal.found;
  const refusal = cluster === undefined ? NO_QUORUM : outdatedFolder(removal, cluster);
  return { refusals: refusal === undefined ? [] : [refusal] };
}

function leaveCluster({ name, wanted, found }: Removal): Outcome {
  const cluster = found.cluster!;
  const entryOf = ({ peerUrl }: MemberUrls) => cluster.members.find(({ peerUrls }) => peerUrls.includes(peerUrl));
  const others = wanted.members.filter((each) => each.name !== name);
  const member = wanted.members.filter((each) => each.name === name).map(entryOf)[0];
  if (member === undefined) return {};
  const remaining = cluster.members.filter((each) => each !== member && !each.isLearner);
  const healthy = others.filter(
    (each) => found.ready.has(each.name) && remaining.some((voter) => voter === entryOf(each)),
  );
  if (remaining.length === 0)
    return { refusals: [`${name} is the last voter, and the cluster's data would be lost with it`] };
  if (healthy.length <= remaining.length / 2) {
    const down = others.filter((each) => !healthy.includes(each) && !entryOf(each)?.isLearner).map((each) => each.name);
    return {
      refusals: [
        `Without ${name}, the healthy members would have no quorum. First repair or remove ${down.join(', ')}`,
      ],
    };
  }
  const successor = healthy.find((each) => entryOf(each)!.id === cluster.leader) ?? healthy[0]!;
  const steps: Step[] = [{ kind: 'remove', name, id: member.id, through: successor.name }];
  if (member.id === cluster.leader)
    steps.unshift({ kind: 'move-leader', from: name, to: successor.name, id: entryOf(successor)!.id });
  return { steps };
}

function outdatedFolder({ name, wanted, found }: Removal, { members }: ClusterFacts): string | undefined {
  for (const service of wanted.services) {
    const facts = found.facts.get(service.name);
    if (facts?.record === undefined || wanted.deployments.includes(facts.record.deployment)) continue;
    if (unknownFiles(service, facts, wanted.deployments).length === 0) continue;
    return (
      `${service.name} on ${service.machine} has files of the deployment ${facts.record.deployment}, which this folder does not know. ` +
      `Use the latest copy of the folder, or adopt them as \`${wanted.command('cluster deploy --dry-run')}\` says`
    );
  }
  const isListed = (urls: readonly string[]): boolean => wanted.members.some(({ peerUrl }) => urls.includes(peerUrl));
  const isSame =
    members.every(({ peerUrls, hasStarted }) => !hasStarted || isListed(peerUrls)) &&
    wanted.members.every((each) => {
      const entry = members.find(({ peerUrls }) => peerUrls.includes(each.peerUrl));
      return entry === undefined ? each.name === name : [each.name, ''].includes(entry.name ?? '');
    });
  return isSame
    ? undefined
    : `The cluster has other members than the folder. Run \`${wanted.command('cluster sync')}\``;
}

function stopMember({ name, id, wanted, found }: Removal): Outcome {
  const service = wanted.services.find((each) => each.name === name);
  const facts = found.facts.get(name);
  if (service === undefined || facts === undefined)
    return {
      warnings: [`If the machine of ${name} runs again, stop and disable kontikid there, and move its data away`],
    };
  const cluster = found.cluster!;
  const peerUrl = settingOf(facts.texts.get(configPathOf(service)) ?? '', 'initial-advertise-peer-urls');
  const isOwn =
    facts.record?.files[configPathOf(service)] !== undefined &&
    facts.configFile === `${name}/config.yml` &&
    wanted.members.some((each) => each.name === name && each.peerUrl === peerUrl) &&
    (facts.data?.clusterId ?? cluster.id) === cluster.id;
  if (!isOwn) {
    const isEmpty = facts.state === 'stopped' && facts.data === undefined;
    const left = `${service.machine} is left alone, because it has no record of ${name} in this cluster. Check what runs there`;
    return { warnings: isEmpty ? [] : [left] };
  }
  const aside = setAside([{ service, facts }], found, REMOVED + id);
  return { ...aside, steps: [...stopSteps([{ service, facts }]), ...aside.steps!] };
}
