import { checkAdminExpiry } from '../../cluster-folder/admin-expiry.js';
import type { Run } from '../../command-line/command.js';
import { checkFinished } from '../../deploy/folder/progress-files.js';
import { readWanted } from '../../deploy/folder/wanted.js';
import { ownBootId } from '../../deploy/remote/boot-id.js';
import { runRestart } from '../../deploy/run/restart.js';
import { badArguments } from '../../process/exit.js';
import { DRY_RUN_NOTE, openFolderOf, openSiteOf } from './site.js';

export const restart: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  await using folder = await openFolderOf(invocation);
  await checkFinished(folder);
  await checkAdminExpiry(folder);
  const wanted = await readWanted(folder);
  const known = wanted.services.map(({ name }) => name);
  const unknown = args.find((name) => !known.includes(name));
  if (unknown !== undefined) throw badArguments(`the folder has no ${unknown}: name some of ${known.join(', ')}`);

  // The other members are asked for their quorum, and their locks keep a second run away from it.
  await using site = await openSiteOf(invocation, folder, wanted.services);
  const { left } = await runRestart(site, wanted, {
    names: args,
    reboots: flags.isOn('reboot'),
    allowsDowntime: flags.isOn('allow-downtime'),
    sshUser: site.sshUser,
    ownBootId: await ownBootId(),
  });
  if (left.length > 0) throw new Error(['the restart is incomplete.', ...left.map((each) => `${each}.`)].join('\n'));
  const done = flags.isOn('reboot') ? 'The machines have rebooted, and all' : 'All';
  host.stdout.write(`${site.isDryRun ? DRY_RUN_NOTE : `${done} restarted services are ready.`}\n`);
};
