/*
 * The reasons for which a deployment changes nothing. Each sentence names its remedy.
 */

import { posix } from 'node:path';
import { shellWord } from '@kontiki/diagnosis/shell';
import { isSameAuthority } from '../../certificates/chain.js';
import { DEPLOY_FILE, SETTINGS_FILE } from '../../cluster-folder/names.js';
import { hostOf } from '../../formats/member-address.js';
import { dataPathsOf, isSetAside, REMOVED } from './data-directories.js';
import { certificatesIn, unknownFiles } from './files.js';
import { loweredLimit } from './limits.js';
import { differences, forcesNewCluster, identityChanges, mayBootstrap, settingOf } from './member-config.js';
import { BACKUP_VARIABLES, configOf, configPathOf, endpointsIn, MEMBER_HOME, UNITS, type Wanted } from './model.js';
import type { Situation, Target } from './situation.js';

type Rule = (target: Target, situation: Situation) => string | undefined;

/** What tells the machines of this cluster from those of another. */
type Ownership = { readonly wanted: Pick<Wanted, 'members' | 'authorities'> };

const START_OVER = 'docs/reference/deploy.md#start-over';

export function refusalsOf(situation: Situation): readonly string[] {
  const ofMachines = situation.targets.flatMap((target) => {
    const isMember = target.service.role === 'member';
    const rules = isMember
      ? [otherCluster, programs, dangerousSetting, outdated, lostData, loweredLimit]
      : [otherBackup, programs, outdated];
    // The first cause often explains the others.
    const reason = rules.map((rule) => rule(target, situation)).find((each) => each !== undefined);
    return reason === undefined ? [] : [`${target.title} ${reason}`];
  });
  const reason = situation.options.filesOnly === undefined ? clusterRefusal(situation) : undefined;
  return ofMachines.length > 0 || reason === undefined ? ofMachines : [reason];
}

/** Why a restore must not give this machine the member's files and data. The members may have data of several restores. */
export function refusalToReplace(target: Target, situation: Situation): string | undefined {
  return otherCluster(target, alone(target, situation)) ?? refusalOfService(target, situation);
}

export function isOtherCluster(target: Target, situation: Situation): boolean {
  return otherCluster(target, alone(target, situation)) !== undefined;
}

function alone(target: Target, situation: Situation): Situation {
  return { ...situation, cluster: undefined, members: [target], isFounded: true };
}

/** Whether the machine has the backup of a cluster with another CA and other members. No flag lets a command change it. */
export function isOtherBackup({ service, facts }: Pick<Target, 'service' | 'facts'>, situation: Ownership): boolean {
  const hosts = situation.wanted.members.map(({ clientUrl }) => hostOf(clientUrl));
  return (
    service.role === 'backup' &&
    hasOtherCa(facts.texts.get(`${service.directory}/ca.crt`), situation) &&
    !endpointsIn(facts.texts.get(BACKUP_VARIABLES)).some((url) => hosts.includes(hostOf(url)))
  );
}

/** The backup's machine may be the only one that still shows that the folder is outdated. */
export function backupRefusals(situation: Situation): readonly string[] {
  const target = situation.targets.find(({ service }) => service.role === 'backup');
  const reason = target && !isOtherBackup(target, situation) && outdated(target, situation);
  return reason ? [`${target.title} ${reason}`] : [];
}

export function forcedFolder({ service }: Target): string | undefined {
  if (!forcesNewCluster(configOf(service))) return undefined;
  return `would split the cluster at a later restart. Delete force-new-cluster from ${service.source}/config.yml`;
}

/** A deployment tries a setting on one member, and puts the old one back. Without a quorum, nothing can be tried. */
export const untriedSettings: Rule = ({ service, config }, { wanted }) => {
  const keys = (config === undefined ? [] : differences(config, configOf(service)))
    .map(({ key }) => key)
    .filter((key) => !key.startsWith('force-new-cluster'));
  if (keys.length === 0) return undefined;
  const filesOnly = wanted.command(`cluster deploy --files-only ${service.name}`);
  return `has not got the folder's ${keys.join(', ')} yet. Undo that change, or deploy it first. For a stopped member, or without a quorum, run \`${filesOnly}\``;
};

function hasOtherCa(text: string | undefined, { wanted }: Ownership): boolean {
  const trusted = certificatesIn(text);
  return trusted.length > 0 && !trusted.some((ca) => wanted.authorities.some((each) => isSameAuthority(ca, each)));
}

const otherBackup: Rule = (target, situation) =>
  isOtherBackup(target, situation)
    ? `belongs to another cluster. Name another backup-machine in ${DEPLOY_FILE}. If that cluster is not needed, see ${START_OVER}`
    : undefined;

/** Why the machine cannot get the programs and files of the service. */
export function refusalOfService(target: Target, situation: Situation): string | undefined {
  return programs(target, situation) ?? outdated(target, situation);
}

const otherCluster: Rule = ({ service, facts, config, isRunning }, situation) => {
  const { options, cluster, members, isFounded } = situation;
  const { data, record, configFile, dataDirectories, texts } = facts;
  const remedy = `Check the address. If that cluster is not needed, see ${START_OVER}`;
  if (isRunning && posix.resolve(MEMBER_HOME, configFile) !== configPathOf(service)) {
    return `runs a member that does not use ${configPathOf(service)}. ${remedy}`;
  }
  if (data === undefined) {
    // The guides set a member's old data aside under such a name.
    const others = dataDirectories.filter(
      (path) => !(isFounded && (path.startsWith(`${service.directory}.`) || isSetAside(path))),
    );
    return others.length > 0 ? `has other data in ${others.join(', ')}. ${remedy}` : undefined;
  }
  const ids = new Set(members.flatMap((each) => each.facts.data?.clusterId ?? []));
  if (data.clusterId !== undefined && data.clusterId !== cluster?.id && (cluster !== undefined || ids.size > 1)) {
    const own = `has data of the cluster ${data.clusterId.toString(16)}`;
    if (cluster !== undefined) {
      const suffix = REMOVED + data.clusterId.toString(16);
      const renames = dataPathsOf(service).map((path) => `mv -T ${shellWord(path)} ${shellWord(path + suffix)}`);
      const command = [`systemctl disable --now ${UNITS.member}`, ...renames].join(' && ');
      return (
        `${own}, and the running members have that of ${cluster.id.toString(16)}. Check the address. ` +
        `If that cluster is not needed, as after a restore, run this as root on that machine only: \`${command}\``
      );
    }
    const others = members.filter((each) => (each.facts.data?.clusterId ?? data.clusterId) !== data.clusterId);
    return `${own}, unlike ${others.map(({ title }) => title).join(', ')}. Check the addresses. During a restore, give every member the restored data`;
  }
  // That is how a cluster whose folder was lost gets a new one.
  if (options.filesOnly !== undefined && options.overwrites) return undefined;
  const isOtherCa = hasOtherCa(texts.get(`${service.directory}/ca.crt`), situation);
  const tokens = new Set([config ?? '', configOf(service)].map((text) => settingOf(text, 'initial-cluster-token')));
  const isUnexplained = config === undefined && record === undefined && mayBootstrap(configOf(service));
  if (!isOtherCa && !isUnexplained && (tokens.size === 1 || tokens.has(''))) return undefined;
  return (
    `has the data of a cluster that this folder does not describe, in ${service.dataDirectory}. ${remedy}. ` +
    'If it is your cluster, use its latest folder; if that is lost, see docs/guides/expired-certificates.md'
  );
};

const programs: Rule = ({ facts: { package: debian, missing } }, { options }) => {
  if (debian === undefined) {
    return missing.length === 0
      ? undefined
      : `lacks ${missing.join(', ')}. Add --package with the Debian package, or see docs/reference/service.md`;
  }
  const { name, version, architecture, machineArchitecture, installedVersion, change, shadows } = debian;
  if (name !== 'kontiki') return `would get the package ${name}. Name the file kontiki_….deb of a release`;
  if (![machineArchitecture, 'all'].includes(architecture)) {
    return `needs a package for ${machineArchitecture}, but this one is for ${architecture}. Name the right file`;
  }
  if (shadows.length > 0) return `has ${shadows.join(' and ')}, which would hide the package's. Delete that first`;
  if (change !== 'downgrade' || options.allowsDowngrade) return undefined;
  return `has version ${installedVersion}, and the package ${version}. Read docs/guides/upgrade.md, and add --allow-downgrade`;
};

const dangerousSetting: Rule = ({ service, facts, config, isRunning, member }, { wanted, options }) => {
  const filesOnly = wanted.command(`cluster deploy --files-only ${service.name}`);
  const isForced = forcesNewCluster(configOf(service));
  const changed = config === undefined ? [] : identityChanges(config, configOf(service));
  // A learner that has never started has nothing to lose. The file on its machine may be that of a removed member.
  const isNew = member?.isLearner === true && !member.hasStarted && !isRunning;
  // Without data, any other member has only directories to lose: its data may be in the old ones.
  const moved = changed.filter((key) => facts.data !== undefined || (key.endsWith('-dir') && !isNew));
  if (options.filesOnly !== undefined) {
    const keys = [...(isForced && !forcesNewCluster(config ?? '') ? ['force-new-cluster'] : []), ...moved];
    if (!isRunning || keys.length === 0) return undefined;
    return `is running, and would use the new ${keys.join(', ')} after any crash. First run \`systemctl stop kontikid\` there`;
  }
  if (isForced || forcesNewCluster(config ?? '')) {
    return (
      'has force-new-cluster, with which a restart splits the cluster. ' +
      `Delete that line from ${service.source}/config.yml, and run \`${filesOnly}\``
    );
  }
  if (moved.length === 0) return undefined;
  return (
    `would get another ${moved.join(', ')}, and lose its data or its place in the cluster. Undo that change. ` +
    `If it is intended, stop the member, move its data, and run \`${filesOnly}\``
  );
};

export const outdated: Rule = ({ service, facts, config }, { wanted, options }) => {
  const paths = options.overwrites ? [] : unknownFiles(service, facts, wanted.deployments);
  if (paths.length === 0) return undefined;
  const { record } = facts;
  const isBehind = record !== undefined && !wanted.deployments.includes(record.deployment);
  const cause = isBehind
    ? `has files of the deployment ${record.deployment}, which this folder does not know. Use the latest copy of the folder, or adopt them:`
    : 'has files that were not deployed from this folder. To keep them, adopt them:';
  const lines = paths.flatMap((path) => {
    if (path === BACKUP_VARIABLES) return [`put the settings of ${path} into ${DEPLOY_FILE}, and add --overwrite`];
    const target = shellWord(`${service.source}${path.slice(service.directory.length)}`);
    const login = `${options.sshUser ? `-l ${shellWord(options.sshUser)} ` : ''}${service.machine}`;
    if (path !== configPathOf(service) || config === undefined) return [fetchCommand(login, path, target)];
    return differences(configOf(service), config).map(({ key, before, after }) => {
      const change = after === '' ? `delete ${key}` : `set ${key}: ${JSON.stringify(after)}`;
      return `${change} in ${SETTINGS_FILE} or ${target} (the folder has ${before === '' ? 'none' : JSON.stringify(before)})`;
    });
  });
  const replace = "To replace them with the folder's files, add --overwrite";
  const remedy = isBehind ? `${replace}. If they are of an earlier cluster, see ${START_OVER}` : replace;
  return [cause, ...lines.map((line) => `  ${line}`), remedy].join('\n');
};

/** sudo gets a terminal at which to ask for a password. The folder's file is replaced only by a complete copy. */
function fetchCommand(login: string, path: string, target: string): string {
  const copy = shellWord(`umask 077; sudo cat ${shellWord(path)} > .kontiki-copy`);
  const fetch = `(umask 077; ssh ${login} 'cat .kontiki-copy && rm .kontiki-copy' > ${target}~)`;
  return `ssh -t ${login} ${copy} && ${fetch} && mv ${target}~ ${target}`;
}

const lostData: Rule = ({ service, facts: { data }, member }, { options, cluster, members, isFounded }) => {
  if (!isFounded || options.filesOnly !== undefined) return undefined;
  // The list of members is outdated, which has its own remedy.
  if (cluster !== undefined && member === undefined) return undefined;
  if (member !== undefined && data?.nodeId !== undefined && data.nodeId !== member.id) {
    return `still has the data of a removed member. Stop kontikid there, and move ${service.dataDirectory} away`;
  }
  if (data !== undefined || member?.hasStarted === false) return undefined;
  const withoutQuorum = members.some(({ facts }) => facts.data) ? 'lose-the-quorum.md' : 'back-up-and-restore.md';
  const guide = cluster === undefined ? withoutQuorum : 'lose-a-member.md';
  const anew = members.some(({ facts }) => facts.data) ? '' : `. For a new cluster, see ${START_OVER}`;
  return `has no data in ${service.dataDirectory}, although the cluster has been founded. Mount its disk. If the data is lost, see docs/guides/${guide}${anew}`;
};

function clusterRefusal({ wanted, options, cluster, members, unreachable, isFounded }: Situation): string | undefined {
  const forced = unreachable.find((service) => forcesNewCluster(configOf(service)));
  if (forced !== undefined) return `${forced.source}/config.yml has force-new-cluster. Delete that line`;
  if (!isFounded) {
    const machines = [...new Set(unreachable.map(({ machine }) => machine))];
    return machines.length === 0
      ? undefined
      : `A new cluster needs all its machines. Make ${machines.join(', ')} reachable`;
  }
  if (cluster === undefined) {
    const stopped = members.filter(({ isRunning }) => !isRunning).map(({ service }) => service.name);
    if (options.allowsDowntime || stopped.some((name) => options.start?.includes(name))) return undefined;
    const start = stopped.length === 0 ? '' : ` If the stopped members should run, add --start ${stopped.join()}.`;
    return (
      `The cluster has no quorum, or does not admit the administrator.${start} ` +
      'To copy certificates or settings without any restart, use --files-only. See also docs/guides/lose-the-quorum.md'
    );
  }
  const listed = wanted.members.map(({ peerUrl }) => peerUrl);
  const isSame =
    listed.every((url) => cluster.members.some(({ peerUrls }) => peerUrls.includes(url))) &&
    cluster.members.every(({ peerUrls, hasStarted }) => !hasStarted || peerUrls.some((url) => listed.includes(url)));
  return isSame
    ? undefined
    : `The cluster has other members than the folder. Run \`${wanted.command('cluster sync')}\``;
}
