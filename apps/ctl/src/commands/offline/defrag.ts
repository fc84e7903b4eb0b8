import { defragment } from '@kontiki/datadir/offline';
import { formatDuration } from '@kontiki/std';
import type { Run } from '../../command-line/command.js';
import { humanBytes } from '../../formats/human-bytes.js';
import { memberOf, type OfflineOptions, runOffline } from './run-offline.js';

export const defragDirectory: Run = async (invocation) => {
  const { flags, host } = invocation;
  const member = memberOf(flags);
  const describe = (reason: string): string => `Failed to defragment etcd data[${member.dataDirectory}] (${reason})`;
  const work = async (options: OfflineOptions): Promise<void> => {
    const startedMs = host.now();
    let path = '';
    const { sizeBytesBefore, sizeBytesAfter } = await defragment({
      ...options,
      ...member,
      onStart(database) {
        path = database.path;
        options.logger.info('defragmenting', { path, ...sizeFields(database.sizeBytes) });
      },
    });
    options.logger.info('finished defragmenting directory', {
      path,
      'current-db-size-bytes-diff': sizeBytesAfter - sizeBytesBefore,
      ...sizeFields(sizeBytesAfter),
      took: formatDuration(host.now() - startedMs),
    });
  };
  await runOffline(invocation, 'defragment', work, describe);
};

function sizeFields(bytes: number): Record<string, number | string> {
  return { 'current-db-size-bytes': bytes, 'current-db-size': humanBytes(bytes) };
}
