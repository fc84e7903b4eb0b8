/*
 * The flags that `cluster deploy`, `remove`, `restore` and `recover` share.
 */
import { shellWord } from '@kontiki/diagnosis/shell';
import { refuseFlags } from '../../administration/flag-values.js';
import { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import type { Invocation } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { type FolderContents, readPackage, readWanted } from '../../deploy/folder/wanted.js';
import type { DeployOptions, Service } from '../../deploy/plan/model.js';
import { openSite, type Site } from '../../deploy/run/site.js';
import { limitsOf } from '../../session/settings.js';
import { folderPathOf } from '../chosen-folder.js';
import { checkBackupFlags } from './backup-flags.js';

export const DRY_RUN_NOTE = 'Nothing was changed, because of --dry-run.';

export async function openFolderOf(invocation: Invocation): Promise<ClusterFolder> {
  return openFolderAt(invocation, await folderPathOf(invocation));
}

export function openFolderAt(invocation: Invocation, path: string): Promise<ClusterFolder> {
  return invocation.flags.isOn('dry-run') ? ClusterFolder.open(path) : ClusterFolder.openToChange(path);
}

export async function readCheckedFolder(folder: ClusterFolder): Promise<FolderContents> {
  const wanted = await readWanted(folder);
  if (wanted.backup !== undefined) checkBackupFlags(folder, wanted.backup.command);
  return wanted;
}

/** @param recordedUser  the SSH user if no flag names one */
export async function openSiteOf(
  { flags, host }: Invocation,
  folder: ClusterFolder,
  services: readonly Service[],
  recordedUser: string = folder.state.ssh?.user ?? '',
): Promise<Site> {
  return openSite(host, folder, services, {
    sshUser: flags.isSet('ssh-user') ? flags.text('ssh-user') : recordedUser,
    waitMs: flags.number('wait'),
    isDryRun: flags.isOn('dry-run'),
    debian: flags.isSet('package') ? await readPackage(flags.text('package')) : undefined,
    timeoutMs: flags.number('command-timeout'),
    limits: limitsOf(flags),
  });
}

export function replacementsOf(flags: Flags): Pick<DeployOptions, 'allowsDowngrade' | 'overwrites'> {
  if (!flags.isSet('package')) refuseFlags(flags, ['allow-downgrade'], 'it belongs to --package');
  return { allowsDowngrade: flags.isOn('allow-downgrade'), overwrites: flags.isOn('overwrite') };
}

export function commandLine(words: readonly string[]): string {
  return ['kontikictl', ...words].map(shellWord).join(' ');
}

/** @throws Error if there are problems */
export function checkBackupRuns(subject: string, problems: readonly string[]): void {
  if (problems.length > 0)
    throw new Error(
      [`the ${subject} is finished, but the backup does not run.`, ...problems.map((each) => `${each}.`)].join('\n'),
    );
}
