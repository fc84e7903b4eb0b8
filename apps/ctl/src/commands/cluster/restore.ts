import { refuseFlags } from '../../administration/flag-values.js';
import { pointOf } from '../../backup/locations/open.js';
import { isRelativePoint } from '../../backup/read/point.js';
import { checkAdminExpiry } from '../../cluster-folder/admin-expiry.js';
import { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { BACKUP, DEPLOYMENTS_FILE } from '../../cluster-folder/names.js';
import type { Invocation, Run } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { checkFinished, readProgress, removeProgress, unfinishedError } from '../../deploy/folder/progress-files.js';
import type { RestoreRecord } from '../../deploy/plan/progress.js';
import { samePointFlags } from '../../deploy/plan/restore-refusals.js';
import { DISCARDS, parseOldDataName, wayBackFileOf } from '../../deploy/plan/way-back.js';
import { runRestore } from '../../deploy/run/restore.js';
import { removeFile } from '../../files/durable-files.js';
import { badArguments } from '../../process/exit.js';
import { applyFolderFlags, folderPathOf } from '../chosen-folder.js';
import { openSource, requestOf } from './restore-source.js';
import {
  checkBackupRuns,
  commandLine,
  DRY_RUN_NOTE,
  openFolderAt,
  openSiteOf,
  readCheckedFolder,
  replacementsOf,
} from './site.js';

export const restore: Run = async (invocation) => {
  const { flags, host } = invocation;
  const say = (lines: readonly string[]): void => host.stdout.write(`${lines.join('\n')}\n`);
  checkFlags(flags);
  const replacements = replacementsOf(flags);
  await using folder = await openFolderAt(invocation, await targetPathOf(invocation));
  const earlier = await readProgress(folder, 'restore');
  if (flags.isOn('give-up')) {
    if (earlier === undefined) return say(['No restore is unfinished.']);
    say(afterGivingUp(folder, earlier));
    return removeProgress(folder, earlier);
  }
  const request = requestOf(flags);
  if (earlier !== undefined && earlier.request !== request) throw unfinishedError(folder, earlier);
  await checkFinished(folder, 'restore');
  await checkAdminExpiry(folder);
  const wanted = await readCheckedFolder(folder);
  const isPointMoving = earlier === undefined && flags.text('at') !== 'latest' && isRelativePoint(flags.text('at'));
  const exactly = (point: string): string[] => wordsFor(invocation, isPointMoving ? point : undefined);
  await using site = await openSiteOf(invocation, folder, wanted.services);

  const { record, problems } = await runRestore(site, wanted, {
    ...{ ...replacements, earlier, request, isPointMoving },
    without: flags.list('without'),
    replacesData: flags.isOn('replace-data'),
    allowsNoAuth: flags.isOn('allow-no-auth'),
    command: commandLine(host.words),
    confirmation: (point) =>
      commandLine([...exactly(point).filter((word) => !/^--replace-data\b/.test(word)), '--replace-data']),
    temporaryDirectory: flags.text('temp-dir') || folder.path,
    openSource: (options) => openSource(invocation, options),
  });
  if (site.isDryRun) return say([`${DRY_RUN_NOTE} To restore, run \`${commandLine(exactly(record.point))}\`.`]);
  const taken = parseOldDataName(flags.text('way-back'));
  if (taken !== undefined) await removeFile(folder.at(wayBackFileOf(taken.id)));
  say([
    ...wayBackLines(record),
    `All members serve the data of ${record.title}.`,
    `The cluster continues at revision ${record.revision}. Keep a copy of ${folder.path} in a safe place.`,
  ]);
  checkBackupRuns('restore', problems);
};

/** A drill fills the empty machines of a new folder. That folder has no cluster yet which could contradict the endpoints. */
async function targetPathOf(invocation: Invocation): Promise<string> {
  const { flags } = invocation;
  const isNew = flags.isSet('dir') && !(await ClusterFolder.open(flags.text('dir'))).has(DEPLOYMENTS_FILE);
  if (!isNew || flags.isOn('replace-data')) return folderPathOf(invocation);
  applyFolderFlags(invocation);
  return flags.text('dir');
}

/** The words of this run without `--dry-run`. @param point  replaces the value of `--at` */
function wordsFor({ host }: Invocation, point: string | undefined): string[] {
  const words = host.words.filter((word) => !/^--dry-run\b/.test(word));
  if (point === undefined) return words;
  return [...words.filter((word, i) => !/^--at(?:=|$)/.test(word) && words[i - 1] !== '--at'), '--at', point];
}

function wayBackLines({ wayBack }: RestoreRecord): readonly string[] {
  return wayBack.length === 0 ? [] : [...wayBack, `That ${DISCARDS}.`];
}

function checkFlags(flags: Flags): void {
  if (flags.isOn('give-up')) {
    refuseFlags(
      flags,
      ['at', 'from', 'snapshot', 'way-back', 'without', 'replace-data', 'package', 'dry-run'],
      '--give-up restores nothing',
    );
  } else if (flags.isSet('way-back')) {
    refuseFlags(flags, ['at', 'from', 'snapshot', 'chain', 'users-from'], 'the old data has only one state');
    if (parseOldDataName(flags.text('way-back')) === undefined)
      throw badArguments('--way-back needs the value that a script way-back-….sh in the folder has: run that script');
  } else if (flags.isSet('snapshot')) {
    refuseFlags(flags, ['at', 'from', 'chain', 'users-from'], 'a snapshot has only one state');
  } else if (!flags.isSet('at')) {
    throw badArguments('name the restore point, as in --at latest or --at 15m, or a file with --snapshot');
  } else pointOf(flags, 'at');
  if (flags.isSet('users-from') && !['before', 'after'].includes(flags.text('users-from'))) {
    throw badArguments(`--users-from must be before or after, not ${flags.text('users-from')}`);
  }
  if (!flags.isSet('snapshot')) refuseFlags(flags, ['skip-hash-check'], 'it belongs to --snapshot');
}

function afterGivingUp(folder: ClusterFolder, record: RestoreRecord): readonly string[] {
  const { stage, title, id, hasBackupUser } = record;
  const wayBack = wayBackLines(record);
  const names = [...folder.state.members.map(({ name }) => name), ...(hasBackupUser ? [BACKUP] : [])];
  const deploy = folder.command(`cluster deploy --start ${names.join()}`);
  const states = {
    sending: [
      `The members have their old data. On their machines, you may delete the directories that end with .restoring-${id}.`,
    ],
    exchanging: [
      'Some members may be stopped or have the restored data, so restore again, or return to the old data.',
      ...wayBack,
    ],
    starting: [`All members have the restored data. To keep it, run \`${deploy}\`.`, ...wayBack],
  };
  return [
    `The restore of ${title} is given up. No machine was changed by that.`,
    ...samePointFlags(record).map((flag) => `To restore that point later, use ${flag}.`),
    ...states[stage],
  ];
}
