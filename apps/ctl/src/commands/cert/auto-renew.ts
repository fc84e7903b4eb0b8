import { renewDue } from '../../administration/auto-renew.js';
import { deliver, needsDelivery } from '../../administration/delivery.js';
import { lifetimeOf } from '../../administration/flag-values.js';
import { ADMIN } from '../../cluster-folder/names.js';
import type { Run } from '../../command-line/command.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { openFolder } from '../chosen-folder.js';
import { contextOf } from '../folder-context.js';

export const autoRenew: Run = async (invocation) => {
  const { flags, host } = invocation;
  if (flags.list('skip').includes(ADMIN))
    throw badArguments(`--skip cannot name ${ADMIN}, as which this command logs in`);
  // An invalid value must fail today, not when the first certificate is due.
  lifetimeOf(flags);
  await using folder = await openFolder(invocation);
  const isComplete = await renewDue(contextOf(invocation, folder), {
    skipped: flags.list('skip'),
    timeoutMs: () => flags.number('command-timeout'),
    needsDelivery: (holder) => needsDelivery(invocation, folder, holder),
    deliver: (holder, member) => deliver(invocation, folder, holder, member),
    sleep: (milliseconds) => host.sleep(milliseconds),
    onProblem: (line) => host.stderr.write(`Problem: ${line}\n`),
  });
  if (!isComplete) throw new Exit(ExitCode.Error);
  host.stdout.write('Nothing is left to renew or to copy.\n');
};
