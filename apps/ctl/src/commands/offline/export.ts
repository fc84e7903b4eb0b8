import { exportEtcdDirectory } from '@kontiki/datadir/offline';
import type { Run } from '../../command-line/command.js';
import { runOffline, separateLogOf } from './run-offline.js';

export const exportData: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const [from = '', to = ''] = args;
  const { walDirectory } = separateLogOf(flags);
  const { memberId, revision } = await runOffline(invocation, 'export', (options) =>
    exportEtcdDirectory({
      ...options,
      from,
      to,
      version: flags.text('target-version'),
      ...(walDirectory && { fromWalDirectory: walDirectory }),
    }),
  );
  host.stdout.write(`Exported ${from} at revision ${revision} to ${to}\n`);
  host.stdout.write(`Both are member ${memberId.toString(16)}: start only one of them\n`);
};
