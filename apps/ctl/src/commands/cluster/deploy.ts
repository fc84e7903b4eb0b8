import { folderPathOf } from '../../administration/administrator.js';
import { refuseFlags } from '../../administration/flag-values.js';
import { checkAdminExpiry } from '../../cluster-folder/admin-expiry.js';
import { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import type { Invocation, Run } from '../../command-line/command.js';
import { checkNoRestore } from '../../deploy/folder/restore-record.js';
import { readPackage, readWanted } from '../../deploy/folder/wanted.js';
import type { DeployOptions } from '../../deploy/plan/model.js';
import type { Plan } from '../../deploy/plan/steps.js';
import { runDeployment } from '../../deploy/run/deploy.js';
import { badArguments } from '../../process/exit.js';
import { checkBackupFlags } from './backup-flags.js';

export const deploy: Run = async (invocation) => {
  const { flags, host } = invocation;
  const options = optionsOf(invocation);
  const path = folderPathOf(invocation);
  await using folder = await (flags.isOn('dry-run') ? ClusterFolder.open(path) : ClusterFolder.openToChange(path));
  await checkNoRestore(folder);
  if (options.filesOnly === undefined) await checkAdminExpiry(folder);
  const wanted = await readWanted(folder);
  if (wanted.backup !== undefined) checkBackupFlags(folder, wanted.backup.command);
  const names = wanted.services.map(({ name }) => name);
  const unknown = [...(options.filesOnly ?? []), ...options.start].find((name) => !names.includes(name));
  if (unknown !== undefined) throw badArguments(`the folder has no ${unknown}: name some of ${names.join(', ')}`);
  const debian = flags.isSet('package') ? await readPackage(flags.text('package')) : undefined;

  const plan = await runDeployment(invocation, { folder, wanted, options, debian });
  if (plan.left.length > 0)
    throw new Error(['not everything matches the folder.', ...plan.left.map((each) => `${each}.`)].join('\n'));
  host.stdout.write(`${conclusion(invocation, plan)}\n`);
};

function optionsOf({ args, flags }: Invocation): DeployOptions {
  const isFilesOnly = flags.isOn('files-only');
  if (isFilesOnly) refuseFlags(flags, ['start', 'allow-downtime', 'wait'], '--files-only starts nothing');
  if (args.some((word) => word.endsWith('.deb'))) {
    throw badArguments(`--package takes one file: name only one, and not also ${args.at(-1)}`);
  }
  if (isFilesOnly !== args.length > 0) {
    throw badArguments(
      'names go with --files-only, as in --files-only m1 m2. To start a stopped member, use --start NAME',
    );
  }
  if (!flags.isSet('package')) refuseFlags(flags, ['allow-downgrade'], 'it belongs to --package');
  return {
    filesOnly: isFilesOnly ? args : undefined,
    start: flags.list('start'),
    allowsDowntime: flags.isOn('allow-downtime'),
    allowsDowngrade: flags.isOn('allow-downgrade'),
    sshUser: flags.text('ssh-user'),
    overwrites: flags.isOn('overwrite'),
  };
}

function conclusion({ flags }: Invocation, { steps }: Plan): string {
  if (steps.length === 0) return 'Nothing to do: the machines match the folder.';
  if (flags.isOn('dry-run')) return 'Nothing was changed, because of --dry-run.';
  if (flags.isOn('files-only')) return 'The files are copied. Nothing was started or restarted.';
  return `The machines match the folder. Keep a copy of ${flags.text('dir')} in a safe place.`;
}
