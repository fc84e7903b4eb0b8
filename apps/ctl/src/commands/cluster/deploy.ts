import { refuseFlags } from '../../administration/flag-values.js';
import { checkAdminExpiry } from '../../cluster-folder/admin-expiry.js';
import type { Invocation, Run } from '../../command-line/command.js';
import { checkFinished } from '../../deploy/folder/progress-files.js';
import type { DeployOptions } from '../../deploy/plan/model.js';
import type { Plan } from '../../deploy/plan/steps.js';
import { runDeployment, servicesToDeploy } from '../../deploy/run/deploy.js';
import { badArguments } from '../../process/exit.js';
import { DRY_RUN_NOTE, openFolderOf, openSiteOf, readCheckedFolder, replacementsOf } from './site.js';

export const deploy: Run = async (invocation) => {
  const { flags, host } = invocation;
  const options = optionsOf(invocation);
  await using folder = await openFolderOf(invocation);
  await checkFinished(folder);
  if (options.filesOnly === undefined) await checkAdminExpiry(folder);
  const wanted = await readCheckedFolder(folder);
  const names = wanted.services.map(({ name }) => name);
  const unknown = [...(options.filesOnly ?? []), ...flags.list('start')].find((name) => !names.includes(name));
  if (unknown !== undefined) throw badArguments(`the folder has no ${unknown}: name some of ${names.join(', ')}`);

  await using site = await openSiteOf(invocation, folder, servicesToDeploy(wanted, options), '');
  const plan = await runDeployment(site, wanted, options);
  if (plan.left.length > 0)
    throw new Error(['not everything matches the folder.', ...plan.left.map((each) => `${each}.`)].join('\n'));
  host.stdout.write(`${conclusion(invocation, folder.path, plan)}\n`);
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
  return {
    filesOnly: isFilesOnly ? args : undefined,
    start: flags.list('start'),
    allowsDowntime: flags.isOn('allow-downtime'),
    sshUser: flags.text('ssh-user'),
    ...replacementsOf(flags),
  };
}

function conclusion({ flags }: Invocation, path: string, { steps }: Plan): string {
  if (steps.length === 0) return 'Nothing to do: the machines match the folder.';
  if (flags.isOn('dry-run')) return DRY_RUN_NOTE;
  if (flags.isOn('files-only')) return 'The files are copied. Nothing was started or restarted.';
  return `The machines match the folder. Keep a copy of ${path} in a safe place.`;
}
