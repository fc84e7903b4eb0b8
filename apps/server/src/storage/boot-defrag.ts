import type { Logger } from '@kontiki/std';
import type { Database } from './database.js';

const MEGABYTE = 1024 * 1024;

/**
 * Defragments the database before the member serves clients, if that frees enough space.
 * @param thresholdMegabytes  minimum space to be freed; 0 disables it
 */
export async function defragmentAtBoot(database: Database, thresholdMegabytes: number, logger: Logger): Promise<void> {
  if (thresholdMegabytes <= 0) return;
  const thresholdBytes = thresholdMegabytes * MEGABYTE;
  const sizes = (): Record<string, number> => ({
    'current-db-size-bytes': database.sizeBytes(),
    'current-db-size-in-use-bytes': database.sizeInUseBytes(),
  });
  if (database.sizeBytes() - database.sizeInUseBytes() < thresholdBytes) {
    logger.info('Skipping defragmentation', { ...sizes(), 'bootstrap-defrag-threshold-bytes': thresholdBytes });
    return;
  }
  logger.info('defragmenting', sizes());
  await database.defragment({ quick: true });
  logger.info('defragmented', sizes());
}
