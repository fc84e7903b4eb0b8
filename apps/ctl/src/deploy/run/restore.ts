/*
 * Performs `cluster restore`: inspects the machines, restores the data on this machine, and prints and performs the plan.
 */
import { rmSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { shellWord } from '@kontiki/diagnosis/shell';
import { bumpAbove } from '../../backup/read/bump-step.js';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import type { Invocation } from '../../command-line/command.js';
import { unfinishedName } from '../../files/durable-files.js';
import { removeRestoreRecord, writeRestoreRecord } from '../folder/restore-record.js';
import { addDeployments, createDeploymentId, createRunId, type FolderContents, readWanted } from '../folder/wanted.js';
import type { DataDirectory } from '../plan/data-directories.js';
import { describeRestore, describeRestoreStep } from '../plan/describe-restore.js';
import { checkMachines, droppedMembers, planRestore, type Restore } from '../plan/restore.js';
import type { RestoreFacts, RestoreOptions, RestoreRecord } from '../plan/restore-model.js';
import { inspectData, pauseUnit } from '../remote/member-data.js';
import { connect } from './machines.js';
import { performSteps, printSteps, refusalError } from './perform.js';
import { Restoration } from './restoration.js';
import { revisionOf } from './restore-checks.js';
import { openSource, type RestoreSource, requestOf } from './restore-source.js';
import { RestoredData } from './restored-data.js';
import { type SurveyOptions, survey } from './survey.js';
import { TunnelledCluster } from './tunnelled-cluster.js';

export interface RestoreRequest {
  readonly folder: ClusterFolder;
  readonly wanted: FolderContents;
  readonly options: RestoreOptions;
  readonly debian: Uint8Array | undefined;
  /** That of an unfinished restore with the same flags. */
  readonly earlier: RestoreRecord | undefined;
}

/** @throws Error if the restore is refused, or a step fails */
export async function runRestore(invocation: Invocation, request: RestoreRequest): Promise<RestoreRecord> {
  const { flags, host } = invocation;
  const { folder, options, debian, earlier } = request;
  const id = earlier?.id ?? createRunId();
  const stage = earlier?.stage ?? 'sending';
  await using machines = await connect(invocation, request.wanted.services);
  using cluster = new TunnelledCluster(invocation, folder);
  const found = await surveyData(request.wanted, id, { machines, cluster, debian, asksMembers: true });
  const dropped = earlier?.dropped ?? droppedMembers(request.wanted, found, options.without);
  const wanted = await readWanted(folder, dropped);
  const restore: Restore = { wanted, found, options };
  const { refusals, isUnconfirmed } =
    stage === 'sending' ? checkMachines(restore, dropped, earlier) : { refusals: [], isUnconfirmed: false };
  if (refusals.length > 0) throw refusalError(refusals);

  // The service prunes files that the restore is reading, and must not record a cluster that is half restored.
  const backup = wanted.services.find(({ role }) => role === 'backup');
  const backupShell = backup && machines.shells.get(backup.machine);
  const isBackupRunning = backupShell !== undefined && found.facts.get(backup!.name)!.state !== 'stopped';
  if (isBackupRunning && stage !== 'starting' && !isUnconfirmed && !flags.isOn('dry-run')) {
    host.stdout.write(`Pausing the backup on ${backup!.machine}\n`);
    await pauseUnit(backupShell, backup!);
  }

  using work = await createWorkDirectory(invocation, folder, id);
  if (stage === 'sending') host.stdout.write('Reading and verifying the data\n');
  await host.stdout.flushed();
  const sourceOptions = { folder, wanted, shell: backupShell, work: work.path, point: earlier?.point };
  await using source = stage === 'sending' ? await openSource(invocation, sourceOptions) : undefined;
  const used = [...found.revisions.values(), folder.state.restoredRevision ?? 0];
  const bumpRevision =
    earlier?.bumpRevision ?? Math.max(source!.bumpRevision, bumpAbove(source!.revision, Math.max(...used)));
  const members = wanted.members.filter(({ name }) => !dropped.includes(name));
  const data = source && new RestoredData({ source, id, members, bumpRevision, work: work.path, signal: work.signal });
  const chosen = earlier ?? {
    id,
    request: requestOf(flags),
    bumpRevision,
    dropped,
    ...(await describeSource(source!, data!, wanted, members[0]!.name, bumpRevision)),
  };

  // The backup may have gone on since an earlier run.
  const plan = planRestore(restore, { ...chosen, notes: source?.notes ?? chosen.notes });
  const record = { ...chosen, wayBack: plan.wayBack, command: ['kontikictl', ...host.words].map(shellWord).join(' ') };
  host.stdout.write(`${describeRestore(wanted, found, record).join('\n')}\n`);
  for (const line of [...wanted.notes, ...plan.warnings.map((each) => `Warning: ${each}.`)])
    host.stderr.write(`${line}\n`);
  if (plan.refusals.length > 0) throw refusalError(plan.refusals);
  printSteps(host, plan.steps.map(describeRestoreStep));
  if (flags.isOn('dry-run')) return record;

  const deployment = createDeploymentId();
  await addDeployments(folder, [deployment]);
  await writeRestoreRecord(folder, record);
  const context = {
    id: deployment,
    invocation,
    folder,
    wanted,
    cluster,
    debian,
    data,
    backupShell,
    signal: work.signal,
  };
  const deployOptions = { ...options, start: [], allowsDowntime: true };
  const restoration = new Restoration(
    { ...context, options: deployOptions, facts: found.facts, shells: machines.shells },
    record,
  );
  await performSteps(host, plan.steps, restoration).catch((cause: Error) => {
    // Ctrl-C also ends ssh.
    const problem = work.signal.aborted ? 'the restore was interrupted. The same command continues it.' : cause.message;
    const state = restoration.stage === 'sending' ? 'The members still have their old data. ' : '';
    throw new Error(
      `${problem}\n${state}To abandon the restore instead, run \`${folder.command('cluster restore --give-up')}\`.`,
      { cause },
    );
  });
  await removeRestoreRecord(folder);
  return record;
}

async function surveyData({ services }: FolderContents, id: string, options: SurveyOptions): Promise<RestoreFacts> {
  const found = await survey(services, options);
  const directories = new Map<string, readonly DataDirectory[]>();
  const revisions = new Map<string, number>();
  const inspections = services
    .filter(({ role, name }) => role === 'member' && found.facts.has(name))
    .map(async (service) => {
      const shell = options.machines.shells.get(service.machine)!;
      directories.set(service.name, await inspectData(shell, service, id));
      const revision = await revisionOf(service, shell, found, options.cluster);
      if (revision !== undefined) revisions.set(service.name, revision);
    });
  for (const result of await Promise.allSettled(inspections)) if (result.status === 'rejected') throw result.reason;
  return { ...found, directories, revisions };
}

/** Restores the data of the first member, which shows what all will have. */
async function describeSource(
  source: RestoreSource,
  data: RestoredData,
  wanted: FolderContents,
  name: string,
  bumpRevision: number,
): Promise<Omit<RestoreRecord, 'id' | 'request' | 'bumpRevision' | 'dropped'>> {
  const { point, title, notes } = source;
  const { clusterId, bytes, isAuthEnabled, users } = await data.of(wanted.services.find((each) => each.name === name)!);
  const hasBackupUser = users.some((user) => user === wanted.backupUser);
  return {
    stage: 'sending',
    point,
    title,
    revision: source.revision + bumpRevision,
    clusterId,
    bytes,
    isAuthEnabled,
    hasBackupUser,
    notes,
    wayBack: [],
    command: '',
  };
}

/**
 * A private directory for the decrypted data, which is removed even after Ctrl-C. What a killed run leaves there is
 * removed by the next one.
 */
async function createWorkDirectory(
  { flags, host }: Invocation,
  folder: ClusterFolder,
  id: string,
): Promise<Disposable & { readonly path: string; readonly signal: AbortSignal }> {
  const path = unfinishedName(join(flags.text('temp-dir') || folder.path, 'restore')) + id;
  const remove = (): void => rmSync(path, { recursive: true, force: true });
  remove();
  await mkdir(path, { mode: 0o700 });
  const controller = new AbortController();
  const stop = host.onInterrupt(() => controller.abort(new Error('the command was interrupted')));
  return {
    path,
    signal: controller.signal,
    [Symbol.dispose]: () => {
      stop();
      remove();
    },
  };
}
