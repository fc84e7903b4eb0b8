import { OverflowFiles } from '@kontiki/raft/internal';
import { DISK_RESUME_BYTES } from '../../maintenance/space-monitor.js';
import { SUFFIX, SYNC_BYTES } from '../../storage/snapshots.js';
import type { StartContext } from '../context/start-context.js';
import type { MemberStorage } from './open-storage.js';

/** The limit for a smaller database. Beyond the size of the database, another snapshot is cheaper than the entries. */
const MIN_LIMIT_BYTES = 2 ** 30;

/**
 * The files in which a leader keeps what is written while a peer receives and loads a snapshot. They are given up when
 * the member is low on space, and removed when it stops, or else by the next start.
 */
export function createCatchUpFiles(
  { dependencies: { fileSystem, shares, logger }, trouble, onStop }: StartContext,
  { dataDir, backend }: MemberStorage,
): OverflowFiles {
  const files = new OverflowFiles({
    fileSystem,
    directory: dataDir.snap,
    nameOf: (number) => `entries-${number}${SUFFIX}`,
    maxBytes: () => (trouble.has('low_space') ? 0 : Math.max(MIN_LIMIT_BYTES, backend.sizeBytes())),
    maxUnwrittenBytes: shares.unwrittenLog,
    reserveBytes: DISK_RESUME_BYTES,
    syncBytes: SYNC_BYTES,
    logger: logger('storage/snapshots'),
  });
  onStop(() => files.close());
  return files;
}
