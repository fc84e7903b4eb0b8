import { shellWord } from '@kontiki/diagnosis/shell';
import { refuseFlags } from '../../administration/flag-values.js';
import { checkAdminExpiry } from '../../cluster-folder/admin-expiry.js';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { ADMIN } from '../../cluster-folder/names.js';
import type { Run } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { checkFinished, readProgress, removeProgress } from '../../deploy/folder/progress-files.js';
import type { RecoveryRecord } from '../../deploy/plan/progress.js';
import { runRecovery } from '../../deploy/run/recover.js';
import {
  checkBackupRuns,
  commandLine,
  DRY_RUN_NOTE,
  openFolderOf,
  openSiteOf,
  readCheckedFolder,
  replacementsOf,
} from './site.js';

export const recover: Run = async (invocation) => {
  const { flags, host } = invocation;
  const say = (lines: readonly string[]): void => host.stdout.write(`${lines.join('\n')}\n`);
  if (flags.isOn('give-up'))
    refuseFlags(flags, ['without', 'allow-lost-writes', 'package', 'dry-run'], '--give-up recovers nothing');
  const options = {
    ...replacementsOf(flags),
    without: flags.list('without'),
    allowsLostWrites: flags.isOn('allow-lost-writes'),
  };
  await using folder = await openFolderOf(invocation);
  const earlier = await readProgress(folder, 'recover');
  if (flags.isOn('give-up')) {
    if (earlier === undefined) return say(['No recovery is unfinished.']);
    say(afterGivingUp(folder, earlier));
    return removeProgress(folder, earlier);
  }
  await checkFinished(folder, 'recover');
  await checkAdminExpiry(folder);
  const wanted = await readCheckedFolder(folder);
  await using site = await openSiteOf(invocation, folder, wanted.services);
  const { record, problems } = await runRecovery(site, wanted, {
    ...options,
    earlier,
    command: commandLine(host.words),
  });
  say(site.isDryRun ? [DRY_RUN_NOTE] : conclusion(folder, record, flags));
  checkBackupRuns('recovery', problems);
};

function conclusion(
  folder: ClusterFolder,
  { survivor, copies, dropped }: RecoveryRecord,
  flags: Flags,
): readonly string[] {
  const user =
    flags.isSet('ssh-user') || folder.state.ssh?.user
      ? ` --ssh-user ${shellWord(flags.text('ssh-user') || folder.state.ssh!.user)}`
      : '';
  const debian = flags.isSet('package') ? shellWord(flags.text('package')) : 'kontiki_*.deb';
  const additions = dropped.flatMap((name) => [
    `  ${folder.command(`cluster add ${name}=HOST`)}`,
    `  ${folder.command(`cluster deploy --package ${debian}${user}`)}`,
  ]);
  return [
    `${survivor} serves alone, with a raised revision. Its earlier data is kept in ${copies.join(' and ')}.`,
    `Load ${folder.at(ADMIN, 'env')} again, and keep a copy of ${folder.path} in a safe place.`,
    ...(additions.length > 0 ? [`To add members again, run this with the package that ${survivor} has:`] : []),
    ...additions,
  ];
}

function afterGivingUp(folder: ClusterFolder, { survivor, copies }: RecoveryRecord): readonly string[] {
  return [
    `The recovery from ${survivor} is given up. No machine was changed by that.`,
    `${survivor} may have become a cluster of its own, so do not let clients use it beside other members. Its earlier data is in ${copies.join(' and ')}.`,
    `Run \`${folder.command(`cluster deploy --files-only ${survivor}`)}\`, which removes force-new-cluster from its machine. Then recover again, restore the backup, or replace ${survivor}.`,
  ];
}
