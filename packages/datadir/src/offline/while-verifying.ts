import type { CommandOptions, Progress } from '../progress.js';
import type { StoredDatabase } from './stored-database.js';

/**
 * Verifies the checksum of a database while `work` reads it. Settles when both have ended, so nothing that `work`
 * produces may take effect before.
 * @throws OfflineError `OFFLINE_CORRUPT` for a wrong checksum, which explains any other error; otherwise what `work` throws
 */
export async function whileVerifying<T>(
  database: StoredDatabase,
  options: CommandOptions,
  work: () => Promise<T>,
): Promise<T> {
  let isWorking = true;
  let hasBegun = false;
  // Phases are reported one after the other.
  const onProgress = (progress: Progress): void => {
    if (isWorking) return;
    if (!hasBegun) options.onProgress?.({ ...progress, doneBytes: 0 });
    hasBegun = true;
    options.onProgress?.(progress);
  };
  const verifying = database.verifyChecksum({ ...options, onProgress }, { inBackground: true });
  const working = work().finally(() => {
    isWorking = false;
  });
  await Promise.allSettled([verifying, working]);
  await verifying;
  return working;
}
