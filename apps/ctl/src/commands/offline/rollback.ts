import { rollBack } from '@kontiki/datadir/offline';
import type { Run } from '../../command-line/command.js';
import { Exit, ExitCode } from '../../process/exit.js';
import { memberOf, runOffline } from './run-offline.js';

export const rollback: Run = async (invocation) => {
  const { flags, host } = invocation;
  const format = flags.number('to-format');
  if (format !== 1 && format !== 2) {
    throw new Exit(
      ExitCode.Error,
      `there is no format ${format}: --to-format is 1 or 2, see "kontikictl help rollback"`,
    );
  }
  const member = { ...memberOf(flags), name: flags.text('name') || undefined };
  const result = await runOffline(invocation, 'rollback', ({ logger }) => rollBack({ ...member, format, logger }));
  host.stdout.write(
    `The data directory ${member.dataDirectory} has format ${result}. Start the earlier release now.\n`,
  );
};
