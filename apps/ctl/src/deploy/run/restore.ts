/*
 * Performs `cluster restore`: inspects the machines, restores the data on this machine, and prints and performs the plan.
 */

import { recoveryBump } from '../../backup/read/recovery-bump.js';
import { writeProgress } from '../folder/progress-files.js';
import { createRunId, type FolderContents, readRemaining } from '../folder/wanted.js';
import { describeMembers } from '../plan/describe.js';
import type { DeployOptions } from '../plan/model.js';
import type { RestoreRecord } from '../plan/progress.js';
import { droppedMembers, planRestore } from '../plan/restore.js';
import { machineRefusals, type RestoreOptions } from '../plan/restore-refusals.js';
import { type Situation, situationOf } from '../plan/situation.js';
import { wayBackOf } from '../plan/way-back.js';
import { finish, printPlan, refusalError } from './perform.js';
import { type OpenSource, RestoredData, type RestoreSource } from './restored-data.js';
import type { Site } from './site.js';
import { surveyData, withOpenUrls } from './survey.js';
import { createWorkDirectory } from './work-directory.js';

export interface RestoreRequest
  extends RestoreOptions,
    Pick<DeployOptions, 'allowsDowngrade' | 'overwrites'>,
    Pick<RestoreRecord, 'command' | 'request'> {
  /** That of an unfinished restore with the same flags. */
  readonly earlier: RestoreRecord | undefined;
  /** Gets the decrypted data for a while. */
  readonly temporaryDirectory: string;
  readonly openSource: OpenSource;
}

/** @returns the record, and what is wrong with the backup. @throws Error if it is refused, or unfinished */
export async function runRestore(
  site: Site,
  contents: FolderContents,
  request: RestoreRequest,
): Promise<{ readonly record: RestoreRecord; readonly problems: readonly string[] }> {
  const { host, folder } = site;
  const { earlier, command } = request;
  const options = { ...request, sshUser: site.sshUser };
  const [id, stage] = [earlier?.id ?? createRunId(), earlier?.stage ?? 'sending'];
  const before = await withOpenUrls(
    site,
    situationOf(contents, await surveyData(site, contents.services, id), options),
  );
  const dropped = earlier?.dropped ?? droppedMembers(contents, before.found, request.without);
  const refusals = stage === 'sending' ? machineRefusals(before, request, dropped, earlier) : [];
  if (refusals.length > 0) throw refusalError(refusals);
  const wanted = await readRemaining(folder, dropped, stage === 'sending' ? before : undefined);

  const backup = before.targets.find(({ service }) => service.role === 'backup');
  const shell = backup && site.shells.get(backup.service.machine);
  using work = await createWorkDirectory(host, request.temporaryDirectory, folder.path);
  if (stage === 'sending') host.stdout.write('Reading and verifying the data\n');
  await host.stdout.flushed();
  // The backup's machine has the list of members that the last deployment had.
  const needsWriter = backup?.facts.record === undefined;
  const place = { work: work.path, signal: work.signal };
  const sourceOptions = { ...place, site, before, folder, wanted, shell, point: earlier?.point, needsWriter };
  await using source = stage === 'sending' ? await request.openSource(sourceOptions) : undefined;
  const situation = await withOpenUrls(site, situationOf(wanted, { ...before.found, writer: source?.writer }, options));
  const used = Math.max(...before.found.revisions!.values(), folder.state.restoredRevision ?? 0);
  const bumpRevision =
    earlier?.bumpRevision ?? Math.max(source!.bumpRevision, recoveryBump(source!.revision, used, Date.now()));
  const members = wanted.members.filter(({ name }) => !dropped.includes(name));
  const data = source && new RestoredData({ source, id, members, bumpRevision, ...place });
  const chosen = earlier ?? {
    ...{ id, request: request.request, bumpRevision, dropped },
    ...(await describeSource(source!, data!, situation, members[0]!.name)),
    revision: source!.revision + bumpRevision,
  };
  const kept = situation.members.filter(({ service }) => !dropped.includes(service.name));
  const wayBack = stage === 'sending' ? (wayBackOf(situation, kept, chosen)?.lines ?? []) : earlier!.wayBack;
  // The backup may have gone on since an earlier run.
  const record = { ...chosen, stage, notes: source?.notes ?? earlier!.notes, wayBack, command };

  const plan = planRestore(situation, request, record);
  const present = describeMembers(wanted, situation.found).join('\n');
  host.stdout.write(
    `Restore point: ${record.title}\nThe restored cluster begins at revision ${record.revision}. At present:\n${present}\n`,
  );
  printPlan(site, plan, wanted.notes);
  if (plan.refusals.length > 0) throw refusalError(plan.refusals);
  if (site.isDryRun) return { record, problems: [] };

  await writeProgress(folder, record);
  const context = { site, wanted, facts: before.found.facts, options: {}, progress: record, data, signal: work.signal };
  return { record, problems: await finish(context, plan, record) };
}

/** Restores the data of the first member, which shows what all will have. */
async function describeSource(
  { point, title }: RestoreSource,
  data: RestoredData,
  { wanted }: Situation,
  name: string,
): Promise<Pick<RestoreRecord, 'point' | 'title' | 'clusterId' | 'bytes' | 'isAuthEnabled' | 'hasBackupUser'>> {
  const { clusterId, bytes, isAuthEnabled, users } = await data.of(wanted.services.find((each) => each.name === name)!);
  return {
    point,
    title,
    clusterId,
    bytes,
    isAuthEnabled,
    hasBackupUser: users.some((user) => user === wanted.backupUser),
  };
}
