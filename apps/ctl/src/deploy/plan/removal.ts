/*
 * Decides what `cluster remove` does. The folder changes last, so the next run finishes one that was interrupted.
 */
import type { MemberUrls } from '../../formats/member-address.js';
import { type DataDirectory, obstacleToRenaming } from './data-directories.js';
import { unknownFiles } from './files.js';
import { settingOf } from './member-config.js';
import { type ClusterFacts, configPathOf, type Found, isSwitchedOff, type Service, type Wanted } from './model.js';

export type RemovalStep =
  | { readonly kind: 'move-leader'; readonly from: string; readonly to: string; readonly id: bigint }
  /** `through`: the member that gets the request. */
  | { readonly kind: 'remove'; readonly id: bigint; readonly through: string }
  | { readonly kind: 'stop'; readonly service: Service }
  | { readonly kind: 'set-aside'; readonly service: Service; readonly paths: readonly string[] }
  | { readonly kind: 'drop' };

export interface RemovalPlan {
  /** If there is one, nothing is done. */
  readonly refusal?: string;
  readonly steps: readonly RemovalStep[];
  /** What the operator has to do on the member's machine. */
  readonly left?: string | undefined;
}

export interface Removal {
  readonly name: string;
  /** Without services if the folder is not one for `cluster deploy`. */
  readonly wanted: Pick<Wanted, 'members' | 'services' | 'deployments' | 'command'>;
  readonly found: Found;
  /** Those of the member, if its machine was reached. */
  readonly directories: readonly DataDirectory[];
}

export function planRemoval(removal: Removal): RemovalPlan {
  const { name, wanted, found } = removal;
  const { cluster, ready } = found;
  if (cluster === undefined) {
    return {
      steps: [],
      refusal: 'The cluster has no quorum, or does not admit the administrator. See docs/guides/lose-the-quorum.md',
    };
  }
  const entryOf = ({ peerUrl }: MemberUrls) => cluster.members.find(({ peerUrls }) => peerUrls.includes(peerUrl));
  const others = wanted.members.filter((each) => each.name !== name);
  const member = wanted.members.filter((each) => each.name === name).map(entryOf)[0];
  const remaining = cluster.members.filter((each) => each !== member && !each.isLearner);
  const healthy = others.filter((each) => ready.has(each.name) && remaining.some((voter) => voter === entryOf(each)));
  const refusal = outdatedFolder(removal, cluster) ?? (member && lostQuorum());
  if (refusal !== undefined) return { steps: [], refusal };

  const steps: RemovalStep[] = [];
  if (member !== undefined) {
    const successor = healthy.find((each) => entryOf(each)!.id === cluster.leader) ?? healthy[0]!;
    if (member.id === cluster.leader)
      steps.push({ kind: 'move-leader', from: name, to: successor.name, id: entryOf(successor)!.id });
    steps.push({ kind: 'remove', id: member.id, through: successor.name });
  }
  const machine = planMachine(removal, cluster);
  return { steps: [...steps, ...machine.steps, { kind: 'drop' }], left: machine.left };

  function lostQuorum(): string | undefined {
    if (remaining.length === 0) return `${name} is the last voter, and the cluster's data would be lost with it`;
    if (healthy.length > remaining.length / 2) return undefined;
    const down = others.filter((each) => !healthy.includes(each) && !entryOf(each)?.isLearner).map((each) => each.name);
    return `Without ${name}, the healthy members would have no quorum. First repair or remove ${down.join(', ')}`;
  }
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

function planMachine(
  { name, wanted, found, directories }: Removal,
  cluster: ClusterFacts,
): Omit<RemovalPlan, 'refusal'> {
  const service = wanted.services.find((each) => each.name === name);
  const facts = found.facts.get(name);
  if (service === undefined || facts === undefined) {
    return {
      steps: [],
      left: `If the machine of ${name} runs again, stop and disable kontikid there, and move its data away`,
    };
  }
  const peerUrl = settingOf(facts.texts.get(configPathOf(service)) ?? '', 'initial-advertise-peer-urls');
  const isOwn =
    facts.record?.files[configPathOf(service)] !== undefined &&
    facts.configFile === `${name}/config.yml` &&
    wanted.members.some((each) => each.name === name && each.peerUrl === peerUrl) &&
    (facts.data?.clusterId ?? cluster.id) === cluster.id;
  if (!isOwn) {
    const isEmpty = facts.state === 'stopped' && facts.data === undefined;
    const left = `${service.machine} was left alone, because it has no record of ${name} in this cluster. Check what runs there`;
    return { steps: [], left: isEmpty ? undefined : left };
  }
  const stop: readonly RemovalStep[] = isSwitchedOff(facts) ? [] : [{ kind: 'stop', service }];
  if (facts.data === undefined) return { steps: stop };
  const paths = directories.map(({ path }) => path);
  if (obstacleToRenaming(service, directories) === undefined)
    return { steps: [...stop, { kind: 'set-aside', service, paths }] };
  return {
    steps: stop,
    left: `${paths.join(' and ')} on ${service.machine} cannot be renamed. Move the data out before a member uses it again`,
  };
}

export function describeRemovalStep(name: string, step: RemovalStep): string {
  switch (step.kind) {
    case 'move-leader':
      return `transfer the leadership from ${step.from} to ${step.to}`;
    case 'remove':
      return `remove ${name} (${step.id.toString(16)}) from the cluster`;
    case 'stop':
      return `${name} on ${step.service.machine}: stop, and disable`;
    case 'set-aside':
      return `${name} on ${step.service.machine}: rename ${step.paths.join(' and ')} aside`;
    case 'drop':
      return `take ${name} out of the folder`;
  }
}
