/*
 * The reasons for which a restore changes nothing. Each sentence names its remedy.
 */
import { humanBytes } from '../../formats/human-bytes.js';
import { obstacleToRenaming } from './data-directories.js';
import { differences, forcesNewCluster } from './member-config.js';
import { configOf } from './model.js';
import { refusalToReplace } from './refusals.js';
import type { RestoreFacts, RestoreOptions, RestoreRecord } from './restore-model.js';
import type { Situation, Target } from './situation.js';

/** A member's first start converts the restored files, and allocates its log. */
const SPARE_BYTES = 256 * 2 ** 20;

/**
 * Those that no flag about the data can lift, and that are mostly known before the backup is read.
 *
 * @param record  absent until the restore point is known
 */
export function machineRefusals(
  situation: Situation,
  found: RestoreFacts,
  dropped: readonly string[],
  without: readonly string[],
  record?: RestoreRecord,
): readonly string[] {
  const { wanted, members } = situation;
  const kept = members.filter(({ service }) => !dropped.includes(service.name));
  const absent = wanted.members.filter(({ name }) => !found.facts.has(name) && !without.includes(name));
  const listed = wanted.members.map(({ peerUrl }) => peerUrl);
  const isSending = (record?.stage ?? 'sending') === 'sending';
  const hasStranger = found.cluster?.members.some(
    (each) => each.hasStarted && !each.peerUrls.some((url) => listed.includes(url)),
  );
  const refusals = [
    ...absent.map(({ name }) => {
      const cause = wanted.services.some((each) => each.name === name) ? 'is unreachable' : 'has no subfolder';
      const remedy = remedyWithout(name, record);
      return `${name} ${cause}, and may still run the old cluster. If its machine is gone for good, ${remedy}`;
    }),
    ...(hasStranger && isSending
      ? [`The running cluster has other members than the folder. Run \`${wanted.command('cluster sync')}\``]
      : []),
    ...kept.flatMap((target) => {
      const reason =
        refusalToReplace(target, situation) ??
        dataRefusal(target, found, record) ??
        (isSending ? untriedSettings(target, situation) : undefined);
      return reason === undefined ? [] : [`${target.title} ${reason}`];
    }),
  ];
  return refusals.length === 0 && kept.length === 0
    ? ['No voting member would be left. Name fewer in --without']
    : refusals;
}

/** The flags with which a new restore gets the same state. A time ago, or `latest`, would choose a later one. */
export function samePointFlags({ request, point }: RestoreRecord): readonly string[] {
  return request.startsWith('--snapshot') ? [] : [`--at ${point}`];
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

/** A deployment tries a setting on one member, and puts the old one back. A restore would stop all members with it. */
function untriedSettings({ service, config }: Target, { wanted }: Situation): string | undefined {
  const keys = config === undefined ? [] : differences(config, configOf(service)).map(({ key }) => key);
  if (keys.length === 0) return undefined;
  const filesOnly = wanted.command(`cluster deploy --files-only ${service.name}`);
  return `has not got the folder's ${keys.join(', ')} yet. Undo that change, or deploy it first. For a stopped member, or without a quorum, run \`${filesOnly}\``;
}

function dataRefusal({ service, facts }: Target, found: RestoreFacts, record?: RestoreRecord): string | undefined {
  if (forcesNewCluster(configOf(service))) {
    return `would split the restored cluster. Delete force-new-cluster from ${service.source}/config.yml`;
  }
  const directories = found.directories.get(service.name)!;
  if (record !== undefined && record.stage !== 'sending') {
    const isInPlace = facts.data?.clusterId?.toString(16) === record.clusterId;
    // The log, which has the cluster's id, is exchanged last.
    const isStaged = record.stage === 'exchanging' && directories.at(-1)!.properties.has('staged');
    return isInPlace || isStaged ? undefined : `no longer has the data of this restore. ${beginAgain(record)}`;
  }
  const obstacle = obstacleToRenaming(service, directories);
  if (obstacle !== undefined) return `cannot take the data: ${obstacle}`;
  if (record === undefined) return undefined;
  if ((found.revisions.get(service.name) ?? 0) >= record.revision) {
    return `has passed the revision that this restore has chosen. ${beginAgain(record)}`;
  }
  const { path, freeBytes, properties } = directories[0]!;
  const neededBytes = (properties.has('staged') ? 1 : 2) * record.bytes + SPARE_BYTES;
  if (freeBytes >= neededBytes) return undefined;
  return `needs ${humanBytes(neededBytes)} beside ${path}, and has ${humanBytes(freeBytes)}. Free some space`;
}

/** What the operator has to confirm until a member is stopped. */
export function dataConfirmation({ members }: Situation, { replacesData }: RestoreOptions): readonly string[] {
  const names = members.filter(({ facts }) => facts.data !== undefined).map(({ service }) => service.name);
  if (names.length === 0 || replacesData) return [];
  return [
    `There is data on ${names.join(', ')}, and the restore discards all writes after its point. ` +
      'To undo the changes of some keys, see docs/guides/undo-a-change.md. If only the quorum is lost, see docs/guides/lose-the-quorum.md. ' +
      'To restore the whole cluster, add --replace-data',
  ];
}

export function authConfirmation(
  { isAuthEnabled }: RestoreRecord,
  { allowsNoAuth }: RestoreOptions,
): readonly string[] {
  if (isAuthEnabled || allowsNoAuth) return [];
  return [
    'Authentication is disabled at this point, so every client with a certificate could read and change everything. To accept that, add --allow-no-auth',
  ];
}
