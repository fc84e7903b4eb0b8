import { checkAdminExpiry } from '../../cluster-folder/admin-expiry.js';
import { DEPLOY_FILE, DEPLOYMENTS_FILE } from '../../cluster-folder/names.js';
import type { Run } from '../../command-line/command.js';
import { wasDropped } from '../../deploy/folder/drop-member.js';
import { checkFinished } from '../../deploy/folder/progress-files.js';
import { readWanted, withoutServices } from '../../deploy/folder/wanted.js';
import { runRemoval } from '../../deploy/run/remove.js';
import { membersOf } from '../../deploy/run/survey.js';
import { DRY_RUN_NOTE, openFolderOf, openSiteOf } from './site.js';

export const remove: Run = async (invocation) => {
  const { args, host } = invocation;
  const name = args[0]!;
  await using folder = await openFolderOf(invocation);
  await checkFinished(folder);
  await checkAdminExpiry(folder);
  const names = folder.state.members.map((each) => each.name);
  const isKnown = names.includes(name) || folder.has(name, 'member.crt');
  if (!isKnown && !(await wasDropped(folder, name))) {
    throw new Error(
      `the folder has no member ${name}: name one of ${names.join(', ')}, or run \`${folder.command('cluster sync')}\``,
    );
  }
  // If `cluster deploy` does not manage the machines, `ssh` is not used.
  const isDeployed = [DEPLOY_FILE, DEPLOYMENTS_FILE].some((file) => folder.has(file));
  const wanted = isDeployed ? await readWanted(folder) : withoutServices(folder);
  await using site = await openSiteOf(invocation, folder, membersOf(wanted.services));
  await runRemoval(site, wanted, name);
  if (site.isDryRun) return host.stdout.write(`${DRY_RUN_NOTE}\n`);
  const update = isDeployed
    ? ` In any case, run \`${folder.command('cluster deploy')}\`, which also updates the backup.`
    : '';
  host.stdout.write(
    `Removed ${name}. To replace it, run \`${folder.command(`cluster add ${name}=HOST`)}\`.${update}\n`,
  );
};
