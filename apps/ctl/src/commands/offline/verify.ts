import { verifyDirectory } from '@kontiki/datadir/offline';
import type { Run } from '../../command-line/command.js';
import { Exit, ExitCode } from '../../process/exit.js';
import { offlinePrinter, runOffline, separateLogOf } from './run-offline.js';

export const verify: Run = async (invocation) => {
  const { args, flags } = invocation;
  const dataDirectory = args[0]!;
  const print = await offlinePrinter(invocation);
  if (print.format !== 'simple' && print.format !== 'json') {
    throw new Exit(ExitCode.BadFeature, `${print.format} not supported as output format`, {
      hint: 'use -w simple or -w json',
    });
  }
  const result = await runOffline(invocation, 'verify', (options) =>
    verifyDirectory({ ...options, dataDirectory, ...separateLogOf(flags) }),
  );
  print.show('verification', { dataDirectory, ...result });
  if (result.findings.length === 0) return;
  const isDamaged = result.findings.some(({ severity }) => severity === 'damaged');
  throw new Exit(
    ExitCode.Error,
    `${dataDirectory} ${isDamaged ? 'is damaged' : 'needs repairs, which its next start makes'}`,
  );
};
