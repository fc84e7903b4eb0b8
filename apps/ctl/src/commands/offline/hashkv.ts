import { hashKv as hashFile } from '@kontiki/datadir/offline';
import type { Run } from '../../command-line/command.js';
import { offlinePrinter, runOffline, separateLogOf } from './run-offline.js';

export const hashKv: Run = async (invocation) => {
  const { args, flags } = invocation;
  const asked = { path: args[0]!, revision: flags.number('rev'), ...separateLogOf(flags) };
  const print = await offlinePrinter(invocation);
  print.show('fileHash', await runOffline(invocation, 'hash', (options) => hashFile({ ...options, ...asked })));
};
