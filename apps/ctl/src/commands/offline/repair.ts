import { repair as repairDirectory } from '@kontiki/datadir/offline';
import type { Run } from '../../command-line/command.js';
import { memberOf, runOffline } from './run-offline.js';

export const repair: Run = async (invocation) => {
  const { flags, host } = invocation;
  const result = await runOffline(invocation, 'repair', () => repairDirectory(memberOf(flags)));
  host.stdout.write(
    result.kind === 'not needed'
      ? 'Nothing was changed: the files have no damage that a start cannot repair. Start the member now.\n'
      : `The log has every write. The old database files are kept in ${result.keptIn}.\n` +
          `Start the member now. It rebuilds the database from ${result.entries} entries ` +
          `(${Math.ceil(result.sizeBytes / 2 ** 20)} MiB), which must fit into its memory.\n`,
  );
};
