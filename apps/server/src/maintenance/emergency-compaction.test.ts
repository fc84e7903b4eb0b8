import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { EmergencyCompaction } from './emergency-compaction.js';

it('drops more history if defragmented files still exceed the quota', async () => {
  const [quotaBytes, retention] = [100, 5];
  const store = {
    revision: 1060,
    compactedRevision: 1000,
    indexSize: { oldVersions: 60 },
    watchStatus: { lagging: 0, pendingBytes: 0 },
    async compacted() {},
  };
  const sizeInUseBytes = () => store.revision - store.compactedRevision;
  const database = { sizeInUseBytes, sizeBytes: () => sizeInUseBytes() + 45, async defragment() {} };
  const compact = async ({ revision }: { revision: number }) => void (store.compactedRevision = revision);
  const consensus = { isLearner: false, async readBarrier() {}, compact };
  const ports = { clock: new ManualClock(), logger: noopLogger, memory: undefined };
  const compaction = new EmergencyCompaction(retention, { ...ports, quotaBytes, store, database, consensus });
  await compaction.waitForRoom();
  compaction.stop();
  expect(database.sizeBytes()).toBeLessThan(quotaBytes);
  expect(sizeInUseBytes()).toBeGreaterThan(retention);
});
