/*
 * Decides what `cluster restore` does. Every machine gets the restored data before a member is stopped, all members are
 * stopped before any data is exchanged, and none is started before all have theirs.
 */
import { SETTINGS_FILE } from '../../cluster-folder/names.js';
import { limitsIn } from '../../cluster-folder/setting-values.js';
import { planBackupOfNewHistory } from './backup.js';
import { BEFORE_RESTORE, STAGED } from './data-directories.js';
import { dropSteps, setAside, stopSteps } from './leaving-members.js';
import { isReadReplica } from './member-config.js';
import { configOf, type Found, type Wanted } from './model.js';
import { configureSteps, requiresRestart, updateSteps } from './package-and-files.js';
import type { RestoreRecord } from './progress.js';
import { isOtherBackup, refusalToReplace } from './refusals.js';
import { confirmations, machineRefusals, type RestoreOptions } from './restore-refusals.js';
import { asStopped, type Situation, type Target } from './situation.js';
import { type Outcome, type Phase, type Plan, planPhases, type Step } from './steps.js';
import { wayBackOf } from './way-back.js';

interface Restore {
  readonly situation: Situation;
  readonly options: RestoreOptions;
  readonly record: RestoreRecord;
  /** The members that get the restored data. */
  readonly kept: readonly Target[];
  /** The others, as far as their machines run them, and nothing else. */
  readonly leaving: readonly Target[];
}

const isSending = ({ record }: Restore): boolean => record.stage === 'sending';
const isStarting = ({ record }: Restore): boolean => record.stage === 'starting';
const isBeforeStart = (restore: Restore): boolean => !isStarting(restore);

const PHASES: readonly Phase<Restore>[] = [
  { name: 'Check the machines', plan: check },
  { name: 'Send the restored data', isDue: isSending, plan: send },
  { name: 'Stop the members', isDue: isBeforeStart, plan: stop },
  { name: 'Exchange the data', isDue: isBeforeStart, plan: exchange },
  { name: 'Start the members', isDue: isStarting, plan: resumeStart },
  { name: 'Start the members', isDue: isBeforeStart, plan: start },
  { name: 'Check the result', plan: compare },
  { name: 'Start the backup', plan: startBackup },
];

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

export function planRestore(situation: Situation, options: RestoreOptions, record: RestoreRecord): Plan {
  const kept = situation.members.filter(({ service }) => !record.dropped.includes(service.name));
  const leaving = situation.members.filter((target) => {
    const { service, facts } = target;
    const withoutPackage = { ...target, facts: { ...facts, package: undefined } };
    const isLinked = facts.configFile === `${service.name}/config.yml`;
    return !kept.includes(target) && isLinked && refusalToReplace(withoutPackage, situation) === undefined;
  });
  return planPhases(PHASES, { situation, options, record, kept, leaving });
}

function check(restore: Restore): Outcome {
  const { situation, options, record, kept, leaving } = restore;
  const refusals = [
    ...machineRefusals(situation, options, record.dropped, record),
    // Until then, the old cluster may have accepted writes for days.
    ...(isSending(restore) ? confirmations(situation, options, record) : []),
  ];
  const dropped = record.dropped.map((name) => {
    const machine = leaving.some(({ service }) => service.name === name)
      ? ''
      : ' Its old machine must be off and stay off, because clients could still reach the old data there.';
    return `${name} is left out of the cluster and the folder.${machine} To add it again, run \`${situation.wanted.command(`cluster add ${name}=HOST`)}\`, and deploy`;
  });
  return { refusals, warnings: [...record.notes, ...quotaWarnings(kept, record), ...dropped] };
}

/** A new machine needs the service's user for the data. The files of the others change only when they are stopped. */
function isBare(restore: Restore, { facts, isRunning }: Target): boolean {
  return isSending(restore) && !isRunning && (facts.data === undefined || facts.missing.length > 0);
}

function send(restore: Restore): Outcome {
  const { situation, record, kept } = restore;
  const wayBack = wayBackOf(situation, kept, record);
  const steps: Step[] = [
    ...kept.filter((target) => isBare(restore, target)).flatMap((target) => update(situation, target)),
    ...dataSteps(restore, 'send', STAGED, (areStaged) => areStaged.includes(false)),
  ];
  if (wayBack !== undefined) steps.push({ kind: 'way-back', file: wayBack.file, script: wayBack.script });
  return { steps: [...steps, stageStep(restore, 'exchanging')] };
}

/** The backup records for as long as the old cluster accepts writes, and must not record one that is half restored. */
function stop({ situation, kept, leaving }: Restore): Outcome {
  const backups = situation.targets.filter(
    (target) => target.service.role === 'backup' && !isOtherBackup(target, situation),
  );
  return { steps: stopSteps([...kept, ...leaving, ...backups]) };
}

function exchange(restore: Restore): Outcome {
  const { situation, record, kept, leaving } = restore;
  const aside = setAside(leaving, situation.found, BEFORE_RESTORE + record.id);
  const steps = [
    ...dataSteps(restore, 'exchange', BEFORE_RESTORE, (areStaged) => isSending(restore) || areStaged.includes(true)),
    ...aside.steps!,
    ...configureSteps(situation.wanted, true),
    ...kept.filter((target) => !isBare(restore, target)).flatMap((target) => update(situation, target)),
    ...dropSteps(situation, record.dropped, record.id),
    stageStep(restore, 'starting'),
  ];
  return { ...aside, steps };
}

function start({ kept }: Restore): Outcome {
  return { steps: [{ kind: 'start', services: kept.map(({ service }) => service), awaited: [] }] };
}

/** No data is exchanged any more. The operator may have corrected a setting with which a member did not start. */
function resumeStart({ situation, kept }: Restore): Outcome {
  const late = kept.filter(({ isReady }) => !isReady);
  const updates = late.flatMap((target) => updateSteps(situation, target, 'founded', []));
  const isJoining = (target: Target): boolean =>
    ['starting', 'active'].includes(target.facts.state) && !requiresRestart(updates, target);
  const services = late.filter((target) => !isJoining(target)).map(({ service }) => service);
  const awaited = late.filter(isJoining).map(({ service }) => service);
  const starts = late.length > 0 ? [{ kind: 'start', services, awaited } as const] : [];
  return { steps: [...configureSteps(situation.wanted, true), ...updates, ...starts] };
}

function compare({ kept, record }: Restore): Outcome {
  return { steps: [{ kind: 'compare', names: kept.map(({ service }) => service.name), state: record }] };
}

function startBackup({ situation, record }: Restore, earlier: readonly Step[]): Outcome {
  const users = record.hasBackupUser ? [situation.wanted.backupUser!] : [];
  return planBackupOfNewHistory(situation, earlier, { isAuthEnabled: record.isAuthEnabled, users });
}

function update(situation: Situation, target: Target): readonly Step[] {
  return updateSteps({ ...situation, targets: situation.targets.map(asStopped) }, asStopped(target), 'founded', []);
}

/** @param isDue  gets for each directory of a member whether the restored one is beside it */
function dataSteps(
  { situation, record, kept }: Restore,
  kind: 'send' | 'exchange',
  suffix: string,
  isDue: (areStaged: readonly boolean[]) => boolean,
): readonly Step[] {
  return kept.flatMap(({ service }) => {
    const directories = situation.found.directories!.get(service.name)!;
    const step = { kind, service, paths: directories.map(({ path }) => path), suffix: suffix + record.id };
    return isDue(directories.map(({ properties }) => properties.has('staged'))) ? [step] : [];
  });
}

function stageStep({ record }: Restore, stage: RestoreRecord['stage']): Step {
  return { kind: 'stage', progress: { ...record, stage } };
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
