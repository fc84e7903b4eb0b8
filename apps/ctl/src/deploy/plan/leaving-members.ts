/*
 * The steps and the checks for members that a removal, a restore or a recovery leaves behind.
 */
import { hostOf } from '../../formats/member-address.js';
import { obstacleToRenaming } from './data-directories.js';
import { peerUrlsIn } from './member-config.js';
import { BACKUP_VARIABLES, endpointsIn, type Facts, type Found, isSwitchedOff, type Service } from './model.js';
import { isOtherBackup, isOtherCluster } from './refusals.js';
import type { Situation } from './situation.js';
import type { Outcome, Step } from './steps.js';

type Reached = { readonly service: Service; readonly facts: Facts };

/** A member that the folder lacks. */
interface Stranger {
  readonly url: string;
  /** What lists it, for messages. */
  readonly witness: string;
  /** Whether that is newer than the folder. If not, the folder has removed or moved the member since. */
  readonly isNewer: boolean;
}

export function stopSteps(members: readonly Reached[]): readonly Step[] {
  return members.filter(({ facts }) => !isSwitchedOff(facts)).map(({ service }) => ({ kind: 'stop', service }));
}

/** Renames the data of stopped members, so that they neither start again nor block their replacements. */
export function setAside(members: readonly Reached[], found: Found, suffix: string): Outcome {
  const [steps, warnings]: [Step[], string[]] = [[], []];
  for (const { service } of members.filter(({ facts }) => facts.data !== undefined)) {
    const directories = found.directories!.get(service.name)!;
    const paths = directories.map(({ path }) => path);
    if (obstacleToRenaming(service, directories) === undefined)
      steps.push({ kind: 'set-aside', service, paths, suffix });
    else
      warnings.push(
        `${paths.join(' and ')} on ${service.machine} cannot be renamed. Move the data out before a member uses it again`,
      );
  }
  return { steps, warnings };
}

export function dropSteps({ wanted }: Situation, names: readonly string[], id: string): readonly Step[] {
  return wanted.members.filter(({ name }) => names.includes(name)).map(({ name }) => ({ kind: 'drop', name, id }));
}

/** The members of the folder that the command cannot stop: their machines are unreachable, or serve another cluster. */
export function absentMembers(situation: Situation): Situation['wanted']['members'] {
  return situation.wanted.members.filter(({ name }) => {
    const target = situation.members.find(({ service }) => service.name === name);
    return target === undefined || isOtherCluster(target, situation);
  });
}

/** Leaving out every member is no remedy. */
export function unreachedCluster({ members, wanted }: Situation): readonly string[] {
  if (members.length > 0) return [];
  return [
    `No member's machine was reached. Check ssh and --ssh-user. If the machines are lost, install new ones at their addresses, and run \`${wanted.command('cluster restore --at latest')}\` with --package`,
  ];
}

/** The addresses at which a member of the old cluster may still run. {@link Found.openUrls} is about these. */
export function urlsToProbe(situation: Situation): readonly string[] {
  return [...absentMembers(situation).map(({ peerUrl }) => peerUrl), ...strangersOf(situation).map(({ url }) => url)];
}

/**
 * Refuses a folder that is older than the cluster, whose other members would go on as a second cluster.
 *
 * @param without  `undefined` if only members that are seen to run count
 */
export function strangerRefusals(situation: Situation, without: readonly string[] | undefined): readonly string[] {
  const { wanted, found } = situation;
  const strangers = strangersOf(situation);
  const hostsOf = (all: readonly Stranger[]): string[] => [...new Set(all.map(({ url }) => hostOf(url)))];
  const running = strangers.filter(({ url }) => found.openUrls?.has(url));
  const unnamed = strangers.filter(({ url, isNewer }) => isNewer && without?.includes(hostOf(url)) === false);
  const [first] = [...running, ...unnamed];
  if (first === undefined) return [];
  const lists = (all: readonly Stranger[]): string =>
    `${first.witness} lists members on ${hostsOf(all).join(', ')}, which this folder lacks`;
  if (running.length === 0) {
    const flag = `--without ${[...new Set([...without!, ...hostsOf(unnamed)])].join()}`;
    return [
      `${lists(unnamed)}. Use the latest copy of the folder. If this one is all that is left, make sure that those machines stay off, and add ${flag}`,
    ];
  }
  const deploy = wanted.command('cluster deploy --files-only NAME');
  const remedy = first.isNewer
    ? 'Use the latest copy of the folder. If this one is all that is left, first run `systemctl disable --now kontikid` there'
    : `Run \`systemctl disable --now kontikid\` there. If those addresses now serve something else, update what lists them with \`${deploy}\``;
  return [`${lists(running)}, and they accept connections. ${remedy}`];
}

/** The words of `--without` that name no member, neither of the folder nor by its address. */
export function unknownNames(situation: Situation, without: readonly string[]): readonly string[] {
  const names = situation.wanted.members.map(({ name }) => name);
  const known = [...names, ...strangersOf(situation).map(({ url }) => hostOf(url))];
  return without
    .filter((word) => !known.includes(word))
    .map((word) => `The folder has no ${word}. In --without, name some of ${names.join(', ')}`);
}

function strangersOf(situation: Situation): readonly Stranger[] {
  const { wanted, targets, found } = situation;
  const hosts = wanted.members.flatMap(({ peerUrl, clientUrl }) => [peerUrl, clientUrl]).map(hostOf);
  const isOwn = (url: string): boolean => hosts.includes(hostOf(url));
  const ofMachines = targets.flatMap((target) => {
    const { service, facts, config = '', title } = target;
    const isMember = service.role === 'member';
    if ((isMember ? isOtherCluster : isOtherBackup)(target, situation)) return [];
    const urls = isMember ? peerUrlsIn(config) : endpointsIn(facts.texts.get(BACKUP_VARIABLES));
    const isNewer = facts.record !== undefined && !wanted.deployments.includes(facts.record.deployment);
    return urls.map((url) => ({ url, witness: title, isNewer }));
  });
  const { peerUrls = [], time = '' } = found.writer ?? {};
  // The id of a deployment begins with its time. Data that shares no member with the folder is another cluster's.
  const isNewer = time !== '' && wanted.deployments.every((id) => id < time);
  const ofData = peerUrls.some(isOwn) ? peerUrls.map((url) => ({ url, witness: 'The data to restore', isNewer })) : [];
  return [...ofMachines, ...ofData].filter(({ url }) => !isOwn(url));
}
