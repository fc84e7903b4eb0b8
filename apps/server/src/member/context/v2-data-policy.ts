import { v2DataError } from '@kontiki/datadir';
import type { StartContext } from './start-context.js';

/**
 * Applies `--v2-deprecation` to v2 data that arrives from a member of etcd 3.5.
 * @param source  for messages
 * @returns a function that throws DataDirError unless the data may be discarded. It logs the first path that it discards
 */
export function createV2DataPolicy({ options, dependencies }: StartContext, source: string): (path: string) => void {
  let hasWarned = false;
  return (path) => {
    if (options.clustering.discardsV2Data !== true) throw v2DataError(source, path);
    if (hasWarned) return;
    hasWarned = true;
    dependencies
      .logger('storage/etcd-migration')
      .warn("discarding data of etcd's v2 API, as --v2-deprecation allows", { source, path });
  };
}
