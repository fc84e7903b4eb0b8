/*
 * Decides what `cluster restore` does. Every machine gets the restored data before a member is stopped, all members are
 * stopped before any data is exchanged, and none is started before all have theirs.
 */
import { shellWord } from '@kontiki/diagnosis/shell';
import { SETTINGS_FILE } from '../../cluster-folder/names.js';
import { limitsIn } from '../../cluster-folder/setting-values.js';
import { planBackup } from './backup.js';
import { BEFORE_RESTORE, obstacleToRenaming } from './data-directories.js';
import { isReadReplica } from './member-config.js';
import { configOf, type Found, isSwitchedOff, UNITS, type Wanted } from './model.js';
import { configureSteps, requiresRestart, updateSteps } from './package-and-files.js';
import { refusalOfService, refusalToReplace } from './refusals.js';
import type { RestoreFacts, RestoreOptions, RestorePlan, RestoreRecord, RestoreStep } from './restore-model.js';
import { authConfirmation, dataConfirmation, machineRefusals } from './restore-refusals.js';
import { type Situation, situationOf, type Target } from './situation.js';
import type { Step } from './steps.js';

export interface Restore {
  readonly wanted: Wanted;
  readonly found: RestoreFacts;
  readonly options: RestoreOptions;
}

/** A restore makes every member a voter, so it leaves out read replicas and learners. */
export function droppedMembers(
  { members, services }: Wanted,
  { cluster }: Found,
  without: readonly string[],
): readonly string[] {
  const isDropped = ({ name, peerUrl }: Wanted['members'][number]): boolean =>
    without.includes(name) ||
    services.some((each) => each.name === name && isReadReplica(configOf(each))) ||
    cluster?.members.some(({ peerUrls, isLearner }) => isLearner && peerUrls.includes(peerUrl)) === true;
  return members.filter(isDropped).map(({ name }) => name);
}

/** The refusals that are known before the backup is read. `isUnconfirmed`: the operator only gets to see the plan. */
export function checkMachines(
  restore: Restore,
  dropped: readonly string[],
  earlier?: RestoreRecord,
): { readonly refusals: readonly string[]; readonly isUnconfirmed: boolean } {
  const { found, options } = restore;
  const situation = situationOfRestore(restore);
  return {
    refusals: machineRefusals(situation, found, dropped, options.without, earlier),
    isUnconfirmed: dataConfirmation(situation, options).length > 0,
  };
}

export function planRestore(restore: Restore, record: RestoreRecord): RestorePlan {
  const { found, options } = restore;
  const situation = situationOfRestore(restore);
  const refusals = [
    // Once the members are being stopped, an earlier run may have dealt with those that are dropped.
    ...machineRefusals(
      situation,
      found,
      record.dropped,
      record.stage === 'sending' ? options.without : record.dropped,
      record,
    ),
    // Until then, the old cluster may have accepted writes for days.
    ...(record.stage === 'sending'
      ? [...authConfirmation(record, options), ...dataConfirmation(situation, options)]
      : []),
  ];
  const kept = situation.members.filter(({ service }) => !record.dropped.includes(service.name));
  const wayBack =
    record.stage === 'sending' ? wayBackOf(situation, found, kept, record, options.sshUser) : record.wayBack;
  const steps =
    record.stage === 'starting' ? resumeStart(situation, kept) : replaceData(situation, found, kept, record);
  const all = [...steps, { kind: 'compare', services: kept.map(({ service }) => service) } as const];
  const backup = planRestoredBackup(
    situation,
    record,
    steps.filter((step): step is Step => step.kind === 'install'),
  );
  const warnings = [
    ...record.notes,
    ...quotaWarnings(kept, record),
    ...droppedWarnings(situation, record),
    ...backup.warnings,
  ];
  return { refusals, steps: refusals.length > 0 ? [] : [...all, ...backup.steps], warnings, wayBack };
}

function situationOfRestore({ wanted, found, options }: Restore): Situation {
  const start = wanted.services.map(({ name }) => name);
  return { ...situationOf(wanted, found, { ...options, start, allowsDowntime: true }), isFounded: true };
}

function replaceData(
  situation: Situation,
  found: RestoreFacts,
  kept: readonly Target[],
  record: RestoreRecord,
): readonly RestoreStep[] {
  const dataStep = (kind: 'send' | 'exchange' | 'set-aside', { service }: Target): RestoreStep => {
    return { kind, service, paths: found.directories.get(service.name)!.map(({ path }) => path) };
  };
  const areStaged = ({ service }: Target): readonly boolean[] =>
    found.directories.get(service.name)!.map(({ properties }) => properties.has('staged'));
  const stopped = { ...situation, targets: situation.targets.map(asStopped) };
  const update = (target: Target): readonly Step[] => updateSteps(stopped, asStopped(target), 'founded', []);
  const isSending = record.stage === 'sending';
  // A new machine needs the service's user for the data. The files of the others change only when they are stopped.
  const bare = kept.filter(
    ({ facts, isRunning }) => isSending && !isRunning && (facts.data === undefined || facts.missing.length > 0),
  );
  const dropped = situation.members.filter((each) => !kept.includes(each) && isOwnMachine(each, situation));
  const movable = dropped.filter(
    ({ service, facts }) =>
      facts.data !== undefined && obstacleToRenaming(service, found.directories.get(service.name)!) === undefined,
  );
  const sending: readonly RestoreStep[] = [
    ...bare.flatMap(update),
    ...kept.filter((target) => areStaged(target).includes(false)).map((target) => dataStep('send', target)),
    { kind: 'stage', stage: 'exchanging' },
  ];
  return [
    ...(isSending ? sending : []),
    ...[...kept, ...dropped]
      .filter(({ facts }) => !isSwitchedOff(facts))
      .map(({ service }): RestoreStep => ({ kind: 'stop', service })),
    ...kept
      .filter((target) => isSending || areStaged(target).includes(true))
      .map((target) => dataStep('exchange', target)),
    ...movable.map((target) => dataStep('set-aside', target)),
    ...configureSteps(situation.wanted, true),
    ...kept.filter((target) => !bare.includes(target)).flatMap(update),
    ...record.dropped
      .filter((name) => situation.wanted.members.some((each) => each.name === name))
      .map((name): RestoreStep => ({ kind: 'drop', name })),
    { kind: 'stage', stage: 'starting' },
    { kind: 'start', services: kept.map(({ service }) => service), awaited: [] },
  ];
}

/** No data is exchanged any more. The operator may have corrected a setting with which a member did not start. */
function resumeStart(situation: Situation, kept: readonly Target[]): readonly RestoreStep[] {
  const late = kept.filter(({ isReady }) => !isReady);
  const updates = late.flatMap((target) => updateSteps(situation, target, 'founded', []));
  const isJoining = (target: Target): boolean =>
    ['starting', 'active'].includes(target.facts.state) && !requiresRestart(updates, target);
  const services = late.filter((target) => !isJoining(target)).map(({ service }) => service);
  const awaited = late.filter(isJoining).map(({ service }) => service);
  return [
    ...configureSteps(situation.wanted, true),
    ...updates,
    ...(late.length > 0 ? [{ kind: 'start', services, awaited } as const] : []),
  ];
}

function asStopped(target: Target): Target {
  return { ...target, isRunning: false, isReady: false };
}

/** Whether the machine of a dropped member runs that member, and nothing else. */
function isOwnMachine(target: Target, situation: Situation): boolean {
  const { service, facts } = target;
  const withoutPackage = { ...target, facts: { ...facts, package: undefined } };
  return facts.configFile === `${service.name}/config.yml` && refusalToReplace(withoutPackage, situation) === undefined;
}

/** It is no refusal, because a cluster that only serves reads is better than none. */
function quotaWarnings(kept: readonly Target[], { bytes }: RestoreRecord): readonly string[] {
  const quota = Math.min(...kept.map(({ service }) => limitsIn(configOf(service)).quota));
  if (bytes < quota) return [];
  return [
    `The restored data has ${bytes} bytes, and quota-backend-bytes is ${quota}, so writes may be refused. ` +
      `Afterwards, raise it in ${SETTINGS_FILE}, deploy, and run \`kontikictl alarm disarm\``,
  ];
}

function droppedWarnings(situation: Situation, { dropped }: RestoreRecord): readonly string[] {
  return dropped.map((name) => {
    const isStopped = situation.members.some((each) => each.service.name === name && isOwnMachine(each, situation));
    const machine = isStopped
      ? ''
      : ' Its old machine must be off and stay off, because clients could still reach the old data there.';
    return `${name} is left out of the cluster and the folder.${machine} To add it again, run \`${situation.wanted.command(`cluster add ${name}=HOST`)}\`, and deploy`;
  });
}

/** Whatever keeps the backup from starting is only a warning, because the members can serve without it. */
function planRestoredBackup(
  situation: Situation,
  record: RestoreRecord,
  earlier: readonly Step[],
): { readonly steps: readonly Step[]; readonly warnings: readonly string[] } {
  const { wanted, targets, unreachable } = situation;
  const target = targets.find(({ service }) => service.role === 'backup');
  const machine = unreachable.find(({ role }) => role === 'backup')?.machine;
  const refusal = target && refusalOfService(target, situation);
  const cause = machine !== undefined ? `${machine} is unreachable` : refusal && `${target.title} ${refusal}`;
  const users = record.hasBackupUser ? [wanted.backupUser!] : [];
  const cluster = { id: 0n, leader: 0n, members: [], isAuthEnabled: record.isAuthEnabled, users };
  const {
    steps = [],
    left = [],
    warnings = [],
  } = planBackup({ ...situation, cluster, targets: cause ? [] : targets.map(asStopped) }, earlier, false);
  const later = `The restored cluster has no backup until you run \`${wanted.command('cluster deploy --start backup')}\`: ${cause}`;
  return { steps, warnings: [...warnings, ...left, ...(cause ? [later] : [])] };
}

function wayBackOf(
  situation: Situation,
  found: RestoreFacts,
  kept: readonly Target[],
  { id, dropped }: RestoreRecord,
  sshUser: string,
): readonly string[] {
  const login = sshUser === '' ? '' : `${sshUser}@`;
  const old = kept.filter(({ facts }) => facts.data !== undefined);
  if (old.length === 0) return [];
  const asRoot = ({ service }: Target, ...words: readonly string[]): string =>
    `  ssh -t ${shellWord(login + service.machine)} sudo ${words.map((word) => shellWord(shellWord(word))).join(' ')}`;
  const renames = old.flatMap((target) =>
    found.directories
      .get(target.service.name)!
      .map(({ path }) => asRoot(target, 'mv', '-T', '--backup=numbered', path + BEFORE_RESTORE + id, path)),
  );
  const start = situation.wanted.command(
    `cluster deploy --start ${situation.options.start.filter((name) => !dropped.includes(name)).join()}`,
  );
  const hasQuorum = old.length === kept.length && old.length > situation.wanted.members.length / 2;
  const [sync, remove] = ['cluster sync', 'cluster remove NAME'].map((words) => situation.wanted.command(words));
  const rest =
    dropped.length === 0
      ? []
      : [`The old cluster still lists ${dropped.join(', ')}: run \`${sync}\`, and \`${remove}\` for each.`];
  // After a restore that was given up, the members' present data is not the original.
  const older = old
    .flatMap(({ facts }) => facts.dataDirectories.filter((path) => path.includes(BEFORE_RESTORE)))
    .map((path) => path.slice(path.lastIndexOf(BEFORE_RESTORE)));
  const note = `These steps return to the data that this restore has replaced. The data from before earlier restores, also unfinished ones, is in directories that end with ${[...new Set(older)].sort().join(', ')}.`;
  return [
    `The old data is kept beside the new one, in directories that end with ${BEFORE_RESTORE}${id}. To return to it, run:`,
    ...kept.map((target) => asRoot(target, 'systemctl', 'disable', '--now', UNITS.member)),
    ...renames,
    ...(hasQuorum
      ? [`  ${start}`, ...rest]
      : ['The old cluster has lost members, so then follow docs/guides/lose-the-quorum.md.']),
    'That lowers the revision, so also restart all clients that watch or cache keys.',
    ...(older.length > 0 ? [note] : []),
  ];
}
