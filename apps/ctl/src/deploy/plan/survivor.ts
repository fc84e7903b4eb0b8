/*
 * Chooses the member that `cluster recover` continues with, or says why the cluster must not be forced.
 */
import { lackOfSpace, obstacleToRenaming } from './data-directories.js';
import { absentMembers, strangerRefusals, unknownNames, unreachedCluster } from './leaving-members.js';
import { isReadReplica } from './member-config.js';
import { byRecency, configOf, type MemberLog } from './model.js';
import { backupRefusals, forcedFolder, outdated, refusalOfService, untriedSettings } from './refusals.js';
import type { Situation, Target } from './situation.js';

export interface RecoveryOptions {
  /** Names of members, or addresses of those that the folder lacks. */
  readonly without: readonly string[];
  readonly allowsLostWrites: boolean;
}

const namesOf = (targets: readonly Target[]): string[] => targets.map(({ service }) => service.name);
const logOf = ({ found }: Situation, { service }: Target): MemberLog => found.logs?.get(service.name) ?? {};

/** The members whose machines were reached, and serve no other cluster. */
export function presentMembers(situation: Situation): readonly Target[] {
  const absent = absentMembers(situation);
  return situation.members.filter(({ service }) => !absent.some(({ name }) => name === service.name));
}

/** The members with usable data, the most recent log first. Only a stopped member tells its term. */
export function candidatesOf(situation: Situation): readonly Target[] {
  const logged = presentMembers(situation)
    .map((target) => ({ target, ...logOf(situation, target) }))
    .filter(({ target, problem }) => target.facts.data !== undefined && problem === undefined);
  const hasTerms = logged.every(({ term }) => term !== undefined);
  return logged
    .sort((a, b) => (hasTerms ? byRecency(a, b) : (b.index ?? 0) - (a.index ?? 0)))
    .map(({ target }) => target);
}

export function areLogsKnown(situation: Situation): boolean {
  return candidatesOf(situation).every((target) => !target.isRunning && logOf(situation, target).term !== undefined);
}

/** The words of `--without`, except for members that answer and have usable data. */
function lostOf(situation: Situation, without: readonly string[]): readonly string[] {
  const living = namesOf(candidatesOf(situation));
  return without.filter((word) => !living.includes(word));
}

/** Whatever shows that members still have a quorum, or could go on as a second cluster. */
export function quorumRefusals(situation: Situation, without: readonly string[]): readonly string[] {
  const { wanted, found } = situation;
  const led = presentMembers(situation).filter(
    ({ service, isReady }) => isReady || found.usage?.get(service.name)?.hasLeader,
  );
  if (led.length > 0) {
    return [
      `The cluster has a quorum, because ${namesOf(led)[0]} has a leader. To replace a lost member, see docs/guides/lose-a-member.md. For other problems, run \`kontikictl doctor\``,
    ];
  }
  const absent = absentMembers(situation);
  const running = absent.filter(({ peerUrl }) => found.openUrls?.has(peerUrl));
  const unnamed = absent.map(({ name }) => name).filter((name) => !without.includes(name));
  const refusals = running.map(
    ({ name, peerUrl }) =>
      `${name} accepts connections at ${peerUrl}, so it is not lost, and could serve a second cluster. Make its machine reachable with ssh, or switch it off`,
  );
  if (running.length === 0 && unnamed.length > 0) {
    const command = wanted.command(`cluster recover --without ${[...lostOf(situation, without), ...unnamed].join()}`);
    refusals.push(
      `This command cannot stop ${unnamed.join(', ')}. Members that are only cut off may keep their quorum, and clients would then write to two clusters. If their machines are off and stay off, repeat it as \`${command}\``,
    );
  }
  return [...refusals, ...strangerRefusals(situation, lostOf(situation, without))];
}

/** The reasons for which a recovery does not begin. Each sentence names its remedy. */
export function recoveryRefusals(situation: Situation, options: RecoveryOptions): readonly string[] {
  const checks = [
    () => unknownNames(situation, options.without),
    () => unreachedCluster(situation),
    () => quorumRefusals(situation, options.without),
    () => [...machineRefusals(situation, options), ...backupRefusals(situation)],
    () => [choiceRefusal(situation, options) ?? []].flat(),
  ];
  for (const check of checks) {
    const refusals = check();
    if (refusals.length > 0) return refusals;
  }
  return [];
}

function machineRefusals(situation: Situation, { without }: RecoveryOptions): readonly string[] {
  return presentMembers(situation).flatMap((target) => {
    const { service, facts, title } = target;
    const directories = situation.found.directories!.get(service.name)!;
    let reason: string | undefined;
    if (facts.data === undefined) {
      const isUnmounted = directories.some(
        ({ properties }) => properties.has('broken-link') || properties.has('no-parent'),
      );
      const obstacle = isUnmounted && !without.includes(service.name) && obstacleToRenaming(service, directories);
      reason = obstacle
        ? `may still have its data: ${obstacle}. If the disk is lost, add ${service.name} to --without`
        : outdated(target, situation);
    } else if (logOf(situation, target).isOld && (facts.package?.change ?? 'none') === 'none') {
      reason = 'has a release that cannot recover safely. Add --package with the Debian package of this kontikictl';
    } else reason = refusalOfService(target, situation) ?? forcedFolder(target);
    return reason === undefined ? [] : [`${title} ${reason}`];
  });
}

/** Whether a log has the member among its voters; `undefined` if it does not tell. */
function isListed({ voters }: MemberLog, { facts }: Target): boolean | undefined {
  return voters?.includes(facts.data!.nodeId?.toString(16) ?? '');
}

function choiceRefusal(situation: Situation, { without, allowsLostWrites }: RecoveryOptions): string | undefined {
  const { wanted, found } = situation;
  const candidates = candidatesOf(situation);
  const [survivor] = candidates;
  const lost = lostOf(situation, without);
  const flag = lost.length > 0 ? ` --without ${lost.join()}` : '';
  const restore = wanted.command(`cluster restore --at latest${flag}`);
  if (survivor === undefined) return `No member has usable data. To restore the backup, run \`${restore}\``;
  const { service, title } = survivor;
  if (new Set(candidates.flatMap(({ facts }) => facts.data!.clusterId ?? [])).size > 1) {
    return `${namesOf(candidates).join(', ')} have data of different clusters, as during a restore. Restore again, or take its way back`;
  }
  const log = logOf(situation, survivor);
  // A running survivor does not list the voters. Each member then speaks for itself, by its status or by its log.
  const isVoter = (name: string): boolean =>
    found.usage?.get(name)?.isLearner !== true &&
    !candidates.some((each) => each.service.name === name && isListed(logOf(situation, each), each) === false) &&
    !wanted.services.some((each) => each.name === name && isReadReplica(configOf(each)));
  const size = log.voters?.length ?? wanted.members.filter(({ name }) => isVoter(name)).length;
  const voters = candidates.filter((target) => {
    const { index, isMarkedRemoved } = logOf(situation, target);
    const votes = isListed(log, target) ?? isVoter(target.service.name);
    // One that keeps crashing is judged when it has been stopped.
    return votes && !isMarkedRemoved && (index !== undefined || target.facts.state !== 'crashed');
  });
  if (voters.length > size / 2) {
    const start = wanted.command(`cluster deploy --start ${namesOf(voters).join()}`);
    return `A majority still has its data: ${namesOf(voters).join(', ')}. That loses no write, so start them with \`${start}\`. If they run, \`kontikictl doctor\` says why they have no leader`;
  }
  if (size > new Set([...wanted.members.map(({ name }) => name), ...without]).size) {
    return `${title} knows ${size} voters, which is more than this folder lists. Use the latest copy of the folder, or see docs/guides/lose-the-quorum.md#without-a-cluster-folder`;
  }
  const untried = untriedSettings(survivor, situation);
  if (untried !== undefined) return `${title} ${untried}`;
  const isChosen = areLogsKnown(situation);
  if ((isChosen ? [survivor] : candidates).every((each) => without.includes(each.service.name))) {
    return `${title} answers, and has the data to continue with. --without names only lost members, so run \`${wanted.command(`cluster recover${flag}`)}\``;
  }
  const backup = allowsLostWrites ? undefined : found.backupRevisions;
  if (backup !== undefined && 'problem' in backup) {
    return `The backup cannot be read, so it may have writes that ${service.name} lacks: ${backup.problem}. Repair that, or add --allow-lost-writes to recover without this check`;
  }
  // The rest is known when all have been stopped.
  if (!isChosen) return undefined;
  const directories = found.directories!.get(service.name)!;
  const space = lackOfSpace(
    directories,
    directories.map(({ usedBytes }) => usedBytes),
  );
  if (space !== undefined) return `${title} keeps a copy of its data, and ${space}`;
  // Entries that it has not applied prove nothing: those of a deposed leader are not the writes that the others committed.
  const revision = found.revisions?.get(service.name);
  if (backup === undefined || backup.latest <= (revision ?? 0)) return undefined;
  const known =
    revision === undefined ? 'cannot tell its revision' : `is known to have the writes up to revision ${revision}`;
  const replay =
    log.index! > log.appliedIndex!
      ? '. If it has crashed, its log may have later ones: run `systemctl start --no-block kontikid` there, and repeat this command when it runs'
      : '';
  return `${title} ${known}, and the backup has those up to ${backup.latest}. To keep them, run \`${restore}\`. To lose them, add --allow-lost-writes${replay}`;
}
