/*
 * Performs `cluster recover`. Only a stopped member shows the end of its log, so the plan is made again after the stops.
 */
import { createRunId, type FolderContents, readRemaining, readWanted } from '../folder/wanted.js';
import { describeMembers } from '../plan/describe.js';
import type { DeployOptions, Found } from '../plan/model.js';
import type { RecoveryRecord } from '../plan/progress.js';
import { planRecovery, STOP_PHASE } from '../plan/recovery.js';
import { isOtherBackup } from '../plan/refusals.js';
import { situationOf } from '../plan/situation.js';
import type { RecoveryOptions } from '../plan/survivor.js';
import { backupRevisions, readLog } from '../remote/member-data.js';
import { finish, performSteps, printPlan, refusalError } from './perform.js';
import type { Site } from './site.js';
import { askEach, membersOf, surveyData, withOpenUrls } from './survey.js';

export interface RecoveryRequest extends RecoveryOptions, Pick<DeployOptions, 'allowsDowngrade' | 'overwrites'> {
  /** The command line of this run. */
  readonly command: string;
  /** That of an unfinished recovery. */
  readonly earlier: RecoveryRecord | undefined;
}

/** @returns the record, and what is wrong with the backup. @throws Error if it is refused, or unfinished */
export async function runRecovery(
  site: Site,
  contents: FolderContents,
  request: RecoveryRequest,
): Promise<{ readonly record: RecoveryRecord; readonly problems: readonly string[] }> {
  const { host, folder } = site;
  const { plan, context, members } = await inspectAndPlan(site, contents, request);
  host.stdout.write(`At present:\n${members}\n`);
  if (plan.record === undefined) throw refusalError(plan.refusals);
  const stops = plan.steps.filter(({ phase }) => phase === STOP_PHASE);
  const { isFinal } = plan;
  const choice = isFinal ? '' : ', unless the stopped members show a more recent log';
  host.stdout.write(`The cluster continues with ${plan.record.survivor}${choice}.\n`);
  printPlan(site, plan, contents.notes);
  if (site.isDryRun) return { record: plan.record, problems: [] };
  if (isFinal) return { record: plan.record, problems: await finish(context, plan, plan.record) };

  await performSteps(context, stops, { done: 0, total: plan.steps.length });
  const second = await inspectAndPlan(site, await readWanted(folder), request);
  const { record, refusals } = second.plan;
  host.stdout.write(`After the stop:\n${second.members}\n`);
  if (record === undefined)
    throw new Error(
      ['the members were stopped, and their data is unchanged.', ...refusals.map((each) => `${each}.`)].join('\n'),
    );
  if (!second.plan.isFinal)
    throw new Error('a member has been started again meanwhile. Keep all members stopped, and repeat the command');
  if (record.survivor !== plan.record.survivor) {
    host.stdout.write(`The cluster continues with ${record.survivor}.\n`);
    printPlan(site, second.plan);
  }
  const done = record.survivor === plan.record.survivor ? stops.length : 0;
  return { record, problems: await finish(second.context, second.plan, record, done) };
}

async function inspectAndPlan(site: Site, contents: FolderContents, request: RecoveryRequest) {
  const { earlier, command } = request;
  const options = { ...request, sshUser: site.sshUser };
  const run = { id: createRunId(), command, nowMs: Date.now(), usedRevision: site.folder.state.restoredRevision ?? 0 };
  const data = await surveyData(site, contents.services, run.id);
  const found = earlier ? data : { ...data, ...(await surveyLogs(site, contents, data)) };
  const before = await withOpenUrls(site, situationOf(contents, found, options));
  const checked = planRecovery(before, request, run, earlier);
  // The files of the survivor and of the backup depend on which members are dropped.
  const wanted = checked.record ? await readRemaining(site.folder, checked.record.dropped, before) : contents;
  const plan = checked.record
    ? planRecovery(situationOf(wanted, before.found, options), request, run, earlier)
    : checked;
  const context = { site, wanted, facts: found.facts, options: {}, progress: earlier };
  return { plan, context, members: describeMembers(contents, found).join('\n') };
}

async function surveyLogs(
  site: Site,
  wanted: FolderContents,
  found: Found,
): Promise<Pick<Found, 'logs' | 'backupRevisions'>> {
  const holders = membersOf(wanted.services).filter(({ name }) => found.facts.get(name)?.data !== undefined);
  const logs = await askEach(site, holders, async (shell, service) => {
    const log = await readLog(shell, service, found.facts.get(service.name)!);
    return { ...log, index: log.index ?? found.usage!.get(service.name)?.committedIndex };
  });
  const situation = situationOf(wanted, found, {});
  const backup = wanted.services.find(({ role }) => role === 'backup');
  if (backup === undefined || situation.targets.some((each) => isOtherBackup(each, situation))) return { logs };
  const shell = site.shells.get(backup.machine);
  if (shell === undefined) return { logs, backupRevisions: { problem: `${backup.machine} is unreachable` } };
  return { logs, backupRevisions: await backupRevisions(shell, wanted.backup!.command) };
}
