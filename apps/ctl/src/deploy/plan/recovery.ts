/*
 * Decides what `cluster recover` does. All members are stopped before the survivor is chosen, and the data of the others
 * is renamed only when it serves. `force-new-cluster` exists only on its machine, and only until then.
 */
import { recoveryBump } from '../../backup/read/recovery-bump.js';
import { planBackupOfNewHistory } from './backup.js';
import { BEFORE_RECOVERY, REMOVED } from './data-directories.js';
import { changedFiles } from './files.js';
import { absentMembers, dropSteps, setAside, stopSteps } from './leaving-members.js';
import { asVoter, withForce } from './member-config.js';
import { configOf, configPathOf, withConfig } from './model.js';
import { founded, installSteps, isRestartPending, updateSteps } from './package-and-files.js';
import type { RecoveryRecord } from './progress.js';
import { outdated } from './refusals.js';
import { asStopped, type Situation, type Target } from './situation.js';
import { type Outcome, type Phase, type Plan, planPhases, type Step } from './steps.js';
import {
  areLogsKnown,
  candidatesOf,
  presentMembers,
  quorumRefusals,
  type RecoveryOptions,
  recoveryRefusals,
} from './survivor.js';

export const STOP_PHASE = 'Stop the members';

export interface RecoveryPlan extends Plan {
  /** Absent if it is refused. */
  readonly record?: RecoveryRecord;
  /** Whether the choice of the survivor rests on the logs of all members. If not, only {@link STOP_PHASE} may be performed. */
  readonly isFinal?: boolean;
}

interface Run extends Pick<RecoveryRecord, 'id' | 'command'> {
  /** The highest revision that the folder has recorded. */
  readonly usedRevision: number;
  /** Since 1970. */
  readonly nowMs: number;
}

interface Recovery {
  readonly situation: Situation;
  readonly record: RecoveryRecord;
  /** Whether the folder has no record yet. */
  readonly isNew: boolean;
  /** With the files that it has at the end. */
  readonly survivor: Target;
  readonly others: readonly Target[];
  /** Whether the survivor is known to be the only member. */
  readonly isForced: boolean;
}

const PHASES: readonly Phase<Recovery>[] = [
  { name: STOP_PHASE, plan: stop },
  { name: 'Keep a copy of the survivor', isDue: ({ isNew }) => isNew, plan: keepCopy },
  { name: 'Force a new cluster', isDue: ({ record }) => record.stage === 'forcing', plan: force },
  { name: 'Restart without force-new-cluster', plan: restart },
  { name: 'Drop the other members', plan: dropOthers },
  {
    name: 'Start the backup',
    plan: (each, earlier) => planBackupOfNewHistory(each.situation, earlier, each.situation.cluster),
  },
];

/** @param earlier  the record of an unfinished recovery */
export function planRecovery(
  situation: Situation,
  options: RecoveryOptions,
  run: Run,
  earlier?: RecoveryRecord,
): RecoveryPlan {
  const isAlone = situation.found.ready.has(earlier?.survivor ?? '') && situation.cluster?.members.length === 1;
  const isForced = isAlone || earlier?.stage === 'serving';
  const refusals = earlier ? resumeRefusals(situation, earlier, isForced) : recoveryRefusals(situation, options);
  if (refusals.length > 0) return { refusals, steps: [], left: [], warnings: [] };
  const record = earlier ?? createRecord(situation, options, run);
  const present = presentMembers(situation);
  const chosen = present.find(({ service }) => service.name === record.survivor)!;
  const service = withConfig(chosen.service, asVoter(configOf(founded(chosen.service))));
  const others = present.filter((target) => target !== chosen);
  const recovery = { situation, record, isNew: !earlier, survivor: { ...chosen, service }, others, isForced };
  const plan = planPhases(PHASES, recovery);
  // An installation changes what the next inspection finds.
  const installs = plan.steps.some(({ kind, phase }) => kind === 'install' && phase === STOP_PHASE);
  return { ...plan, record, isFinal: earlier !== undefined || (areLogsKnown(situation) && !installs) };
}

function resumeRefusals(situation: Situation, record: RecoveryRecord, isForced: boolean): readonly string[] {
  const survivor = presentMembers(situation).find(({ service }) => service.name === record.survivor);
  const giveUp = situation.wanted.command('cluster recover --give-up');
  const remedy = `To abandon the unfinished recovery from ${record.survivor}, run \`${giveUp}\``;
  if (survivor?.facts.data?.clusterId?.toString(16) !== record.clusterId)
    return [`${record.survivor} is unreachable, or no longer has its data`, remedy];
  // Lost machines may have come back since the last run, or another copy of the folder has finished the recovery.
  const hasPeers = survivor.isReady && situation.cluster?.members.length !== 1;
  const refusals = [
    ...(isForced && !hasPeers ? [] : quorumRefusals(situation, record.without)),
    ...presentMembers(situation).flatMap((target) => {
      const reason = outdated(target, situation);
      return reason === undefined ? [] : [`${target.title} ${reason}`];
    }),
  ];
  return refusals.length > 0 ? [...refusals, remedy] : [];
}

function createRecord(situation: Situation, { without }: RecoveryOptions, run: Run): RecoveryRecord {
  const { wanted, found } = situation;
  const { service, facts } = candidatesOf(situation)[0]!;
  const { term = 0, index = 0 } = found.logs!.get(service.name) ?? {};
  // The log may add revisions to this one, which only takes the result further beyond those that were used.
  const revision = found.revisions!.get(service.name) ?? 0;
  const used = Math.max(run.usedRevision, found.backupRevisions?.highest ?? 0, ...found.revisions!.values());
  const bumpRevision = recoveryBump(revision, used, run.nowMs);
  return {
    ...{ id: run.id, command: run.command, stage: 'forcing', survivor: service.name, without, bumpRevision },
    clusterId: facts.data!.clusterId?.toString(16) ?? '',
    revision: revision + bumpRevision,
    dropped: wanted.members.map(({ name }) => name).filter((name) => name !== service.name),
    // With this name, a run that is repeated finds its copy.
    copies: found.directories!.get(service.name)!.map(({ path }) => `${path}${BEFORE_RECOVERY}${term}-${index}`),
  };
}

function stop({ situation, isNew, survivor, others }: Recovery): Outcome {
  if (!isNew) return { steps: stopSteps(others) };
  const stopped = { ...situation, targets: situation.targets.map(asStopped) };
  // The package's kontikictl reads the logs.
  const installs = [survivor, ...others]
    .filter(({ facts }) => facts.data !== undefined)
    .flatMap((target) => installSteps(stopped, target, []));
  return { steps: [...stopSteps([survivor, ...others]), ...installs] };
}

function keepCopy({ situation, record, survivor: { service } }: Recovery): Outcome {
  const paths = situation.found.directories!.get(service.name)!.map(({ path }) => path);
  const suffix = record.copies[0]!.slice(paths[0]!.length);
  return {
    steps: [
      { kind: 'copy-data', service, paths, suffix },
      { kind: 'stage', progress: record },
    ],
  };
}

/** The member acts on the setting only once, so a run that repeats this does not force again. */
function force({ situation, record, survivor, isForced }: Recovery, earlier: readonly Step[]): Outcome {
  const service = withConfig(survivor.service, withForce(configOf(survivor.service), record.bumpRevision));
  const starts: readonly Step[] = [
    ...updateSteps(situation, asStopped({ ...survivor, service }), 'founded', earlier),
    { kind: 'start', services: [service], awaited: [] },
  ];
  const checks: readonly Step[] = [
    { kind: 'compare', names: [service.name], state: record },
    { kind: 'stage', progress: { ...record, stage: 'serving' } },
  ];
  return { steps: [...(isForced ? [] : starts), ...checks] };
}

function restart({ record, survivor }: Recovery): Outcome {
  const { service, facts, isReady } = survivor;
  const steps: Step[] = configOf(service) === service.storedConfig ? [] : [{ kind: 'configure', services: [service] }];
  const isChanged = record.stage === 'forcing' || changedFiles(service, facts).has(configPathOf(service));
  const files = new Map([[configPathOf(service), Buffer.from(configOf(service))]]);
  if (isChanged) steps.push({ kind: 'copy', service, files, stage: 'founded', pending: {} });
  if (isChanged || !isReady || isRestartPending(survivor))
    steps.push({ kind: 'start', services: [service], awaited: [] });
  return { steps };
}

function dropOthers({ situation, record, others }: Recovery): Outcome {
  const { steps = [], warnings = [] } = setAside(others, situation.found, REMOVED + record.id);
  const isAddress = (word: string): boolean => !record.dropped.includes(word);
  const absent = [...absentMembers(situation).map(({ name }) => name), ...record.without.filter(isAddress)];
  const stayOff = `The old machines of ${absent.join(', ')} must stay off until their data is deleted, because they could serve the old cluster`;
  return {
    steps: [...steps, ...dropSteps(situation, record.dropped, record.id)],
    warnings: [...warnings, ...(absent.length > 0 ? [stayOff] : [])],
  };
}
