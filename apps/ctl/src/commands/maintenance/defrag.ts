import { rpc } from '@kontiki/proto';
import { formatDuration } from '@kontiki/std';
import type { Run } from '../../command-line/command.js';
import { Exit, ExitCode } from '../../process/exit.js';
import { prepare } from '../with-session.js';
import { askedEndpoints, openEndpoint } from './endpoints.js';

export const defrag: Run = async (invocation) => {
  if (invocation.flags.isSet('data-dir')) {
    const { defragDirectory } = await import('../offline/defrag.js');
    return defragDirectory(invocation);
  }
  const { stdout, stderr, now } = invocation.host;
  const prepared = await prepare(invocation);
  let hasFailed = false;
  for (const endpoint of await askedEndpoints(invocation, prepared)) {
    await using session = await openEndpoint(prepared, endpoint);
    const startedMs = now();
    const took = (): string => formatDuration(now() - startedMs);
    try {
      await session.call(rpc.MaintenanceDefinition.methods.defragment, {}, prepared.limited);
      stdout.write(`Finished defragmenting etcd member[${endpoint}]. took ${took()}\n`);
    } catch (error) {
      stderr.write(`Failed to defragment etcd member[${endpoint}]. took ${took()}. (${(error as Error).message})\n`);
      hasFailed = true;
    }
  }
  if (hasFailed) throw new Exit(ExitCode.Error);
};
