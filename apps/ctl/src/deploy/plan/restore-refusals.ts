/*
 * The reasons for which a restore changes nothing. Each sentence names its remedy.
 */
import { DEPLOY_FILE } from '../../cluster-folder/names.js';
import { hostOf } from '../../formats/member-address.js';
import { lackOfSpace, obstacleToRenaming } from './data-directories.js';
import { absentMembers, strangerRefusals, unknownNames, unreachedCluster } from './leaving-members.js';
import type { RestoreRecord } from './progress.js';
import { backupRefusals, forcedFolder, isOtherBackup, refusalToReplace, untriedSettings } from './refusals.js';
import type { Situation, Target } from './situation.js';

export interface RestoreOptions {
  /** Names of members, or addresses of those that the folder lacks. */
  readonly without: readonly string[];
  readonly replacesData: boolean;
  readonly allowsNoAuth: boolean;
  /** Whether the point is a time ago, which names a later one at each run. */
  readonly isPointMoving: boolean;
  /** The command line that restores this exact point in place of the members' data. */
  confirmation(point: string): string;
}

/**
 * Those that no flag about the data can lift, and that are mostly known before the backup is read.
 *
 * @param record  absent until the restore point is known
 */
export function machineRefusals(
  situation: Situation,
  options: RestoreOptions,
  dropped: readonly string[],
  record?: RestoreRecord,
): readonly string[] {
  const { wanted, members, found } = situation;
  if (members.length === 0) return unreachedCluster(situation);
  const kept = members.filter(({ service }) => !dropped.includes(service.name));
  const isSending = (record?.stage ?? 'sending') === 'sending';
  // Once the members are being stopped, an earlier run may have dealt with those that are dropped.
  const without = isSending ? options.without : dropped;
  const absent = wanted.members.filter(({ name }) => !found.facts.has(name) && !without.includes(name));
  const refusals = [
    ...absent.map(({ name }) => {
      const cause = wanted.services.some((each) => each.name === name) ? 'is unreachable' : 'has no subfolder';
      const remedy = remedyWithout(name, record);
      return `${name} ${cause}, and may still run the old cluster. If its machine is gone for good, ${remedy}`;
    }),
    ...(isSending ? secondClusterRefusals(situation, without) : strangerRefusals(situation, undefined)),
    ...kept.flatMap((target) => {
      const reason =
        refusalToReplace(target, situation) ??
        forcedFolder(target) ??
        dataRefusal(target, situation, record) ??
        (isSending ? untriedSettings(target, situation) : undefined);
      return reason === undefined ? [] : [`${target.title} ${reason}`];
    }),
  ];
  return refusals.length === 0 && kept.length === 0
    ? ['No voting member would be left. Name fewer in --without']
    : refusals;
}

/** Whatever shows that a cluster would go on beside the restored one, or share its backup. */
function secondClusterRefusals(situation: Situation, without: readonly string[]): readonly string[] {
  const { wanted, found, targets, options } = situation;
  const refusals = [...strangerRefusals(situation, without), ...backupRefusals(situation)];
  const listed = wanted.members.map(({ peerUrl }) => peerUrl);
  if (found.cluster?.members.some((each) => each.hasStarted && !each.peerUrls.some((url) => listed.includes(url))))
    refusals.push(`The running cluster has other members than the folder. Run \`${wanted.command('cluster sync')}\``);
  const running = absentMembers(situation).filter(({ peerUrl }) => found.openUrls?.has(peerUrl));
  if (running.length > wanted.members.length / 2) {
    refusals.push(
      `${running.map(({ name }) => name).join(', ')} accept connections at their peer ports, and would keep their quorum. Make their machines reachable, or switch them off`,
    );
  }
  // An address of --without may be one that only the data lists.
  if (found.writer === undefined) return refusals;
  const { peerUrls, destination, isForRecipient } = found.writer;
  const isOwn =
    peerUrls.some((url) => listed.map(hostOf).includes(hostOf(url))) ||
    (isForRecipient && wanted.deployments.length > 0) ||
    targets.some((target) => isOtherBackup(target, situation));
  if (destination !== undefined && !isOwn && !options.overwrites) {
    refusals.push(
      `${destination} is the backup of another cluster, and this folder's backup would write there. ` +
        `To only read it, as in a drill, delete ${DEPLOY_FILE}, and name it with --from. If that cluster is gone for good, add --overwrite`,
    );
  }
  return [...refusals, ...unknownNames(situation, without)];
}

/** The flags with which a new restore gets the same state. A time ago, or `latest`, would choose a later one. */
export function samePointFlags({ request, point }: RestoreRecord): readonly string[] {
  return /^--(?:snapshot|way-back) /.test(request) ? [] : [`--at ${point}`];
}

function remedyWithout(name: string, record?: RestoreRecord): string {
  if (record === undefined) return `add --without ${name}`;
  const flags = [...samePointFlags(record), `--without ${name}`].join(' ');
  const loss = record.stage === 'starting' ? '. That discards any writes that the restored members have accepted' : '';
  return `give this restore up with --give-up, and repeat it with ${flags}${loss}`;
}

function beginAgain(record: RestoreRecord): string {
  return ['Give it up with --give-up, and restore again', ...samePointFlags(record)].join(' with ');
}

function dataRefusal({ service, facts }: Target, { found }: Situation, record?: RestoreRecord): string | undefined {
  const directories = found.directories!.get(service.name)!;
  if (record !== undefined && record.stage !== 'sending') {
    const isInPlace = facts.data?.clusterId?.toString(16) === record.clusterId;
    // The log, which has the cluster's id, is exchanged last.
    const isStaged = record.stage === 'exchanging' && directories.at(-1)!.properties.has('staged');
    return isInPlace || isStaged ? undefined : `no longer has the data of this restore. ${beginAgain(record)}`;
  }
  const obstacle = obstacleToRenaming(service, directories);
  if (obstacle !== undefined) return `cannot take the data: ${obstacle}`;
  if (record === undefined) return undefined;
  if ((found.revisions?.get(service.name) ?? 0) >= record.revision) {
    return `has passed the revision that this restore has chosen. ${beginAgain(record)}`;
  }
  // A member's first start converts the restored database.
  return lackOfSpace(directories, [(directories[0]!.properties.has('staged') ? 1 : 2) * record.bytes, 0]);
}

/** Whether the operator only gets to see the plan, because the members have data. */
function isUnconfirmed({ members }: Situation, { replacesData, isPointMoving }: RestoreOptions): boolean {
  return replacesData ? isPointMoving : members.some(({ facts }) => facts.data !== undefined);
}

/** What the operator has to confirm until a member is stopped. */
export function confirmations(situation: Situation, options: RestoreOptions, record: RestoreRecord): readonly string[] {
  const refusals: string[] = [];
  if (!record.isAuthEnabled && !options.allowsNoAuth) {
    refusals.push(
      'Authentication is disabled at this point, so every client with a certificate could read and change everything. To accept that, add --allow-no-auth',
    );
  }
  if (!isUnconfirmed(situation, options)) return refusals;
  const names = situation.members.filter(({ facts }) => facts.data !== undefined).map(({ service }) => service.name);
  const cause = options.replacesData
    ? 'A time ago names a later point at each run, so --replace-data needs an exact one'
    : `There is data on ${names.join(', ')}, and the restore discards all writes after its point. ` +
      'To undo the changes of some keys, see docs/guides/undo-a-change.md. If only the quorum is lost, see docs/guides/lose-the-quorum.md';
  return [...refusals, `${cause}. To restore the whole cluster, run \`${options.confirmation(record.point)}\``];
}
