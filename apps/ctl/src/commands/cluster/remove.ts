import { folderPathOf } from '../../administration/administrator.js';
import { checkAdminExpiry } from '../../cluster-folder/admin-expiry.js';
import { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import type { Run } from '../../command-line/command.js';
import { checkNoRestore } from '../../deploy/folder/restore-record.js';
import { isDeployed, runRemoval } from '../../deploy/run/remove.js';

export const remove: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const [name, path] = [args[0]!, folderPathOf(invocation)];
  await using folder = await (flags.isOn('dry-run') ? ClusterFolder.open(path) : ClusterFolder.openToChange(path));
  flags.setDefault('ssh-user', folder.state.ssh?.user ?? '');
  await checkNoRestore(folder);
  await checkAdminExpiry(folder);
  const { left } = await runRemoval(invocation, folder, name);
  if (left !== undefined) host.stderr.write(`Warning: ${left}.\n`);
  if (flags.isOn('dry-run')) return host.stdout.write('Nothing was changed, because of --dry-run.\n');
  const update = isDeployed(folder)
    ? ` In any case, run \`${folder.command('cluster deploy')}\`, which also updates the backup.`
    : '';
  host.stdout.write(
    `Removed ${name}. To replace it, run \`${folder.command(`cluster add ${name}=HOST`)}\`.${update}\n`,
  );
};
