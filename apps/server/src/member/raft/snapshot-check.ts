import type { RaftDriver } from '@kontiki/raft';
import { corruptionIn } from '../../storage/corruption.js';
import { findHistoryConflict } from '../../storage/history-conflict.js';
import type { Tables } from '../../storage/open-tables.js';
import type { SnapshotCheck } from '../../storage/snapshots.js';
import type { StartContext } from '../context/start-context.js';

/**
 * Keeps a snapshot from replacing data that it contradicts. Raft cannot check a snapshot beyond the end of its log.
 * @param refuse  stops the member, and records why
 */
export function createSnapshotCheck(
  { onStop }: StartContext,
  tables: Tables,
  driver: Pick<RaftDriver<unknown>, 'applied' | 'status'>,
  refuse: (finding: string) => void,
): SnapshotCheck {
  const stopping = new AbortController();
  onStop(async () => stopping.abort(new Error('the member stops')));
  return async (received, index) => {
    // After a restart, the latest writes may be only in the log.
    await driver.applied.reached(driver.status().commit);
    // Raft ignores a snapshot that the member has passed.
    if (driver.status().commit >= index) return;
    const revision = await findHistoryConflict(tables, received, stopping.signal).catch((error: unknown) => {
      // Damaged files prove nothing about the history, and the snapshot replaces them.
      if (corruptionIn(error) === undefined) throw error;
    });
    if (revision === undefined) return;
    const finding =
      `its data at revision ${revision} differs from the snapshot of the leader. This can happen if a majority runs on ` +
      'old copies or was restored without this member. Each side may have writes that the other lacks';
    refuse(finding);
    throw new Error(`the member keeps its database: ${finding}`);
  };
}
