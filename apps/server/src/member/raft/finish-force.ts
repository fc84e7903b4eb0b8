/*
 * Raises the revision of a forced member, before it starts raft and meets anybody. Each step can be repeated after a kill.
 */
import { SimpleTokens } from '@kontiki/auth/node';
import { CleanupStack } from '@kontiki/daemon/process';
import { bumpRevision, DataDirError, discardLog, REPAIR_OR_REBUILD, raisedRevision } from '@kontiki/datadir';
import { RaftDriver } from '@kontiki/raft';
import { Quota } from '../../apply/quota.js';
import { corruptionIn } from '../../storage/corruption.js';
import type { StartContext } from '../context/start-context.js';
import { loadTables } from '../files/load-tables.js';
import { type MemberStorage, NO_MEMBERS } from '../files/open-storage.js';
import { createStateMachine } from './create-state-machine.js';

/** The longest interval of a timer. Without ticks there is no election, so the log stays as it is. */
const NO_TICKS_MS = 2 ** 31 - 1;

/**
 * @returns the storage with which the member runs
 * @throws DataDirError, and as `loadTables`
 */
export async function finishForce(context: StartContext, storage: MemberStorage): Promise<MemberStorage> {
  const { force, backend, raftLog } = storage;
  const bump = force.pendingBump;
  if (bump === undefined || storage.stoppedBy !== undefined) return storage;
  const current = await applyLog(context, storage);
  const { clock } = context.dependencies;
  const { revision = bump.isDefault ? raisedRevision(current, clock.now()) : current + bump.amount } = bump;
  const amount = bump.revision === undefined ? revision - current : bump.amount;
  if (current < revision) {
    await force.record({ amount, revision });
    await bumpRevision(backend, revision);
  }
  const log = await discardLog(storage.log, raftLog, backend);
  await force.finish();
  context.dependencies
    .logger('cluster')
    .warn('forced a new cluster with a raised revision and no history, so that watchers read their keys again', {
      'latest-revision': revision - amount,
      'new-latest-revision': revision,
    });
  return { ...storage, log };
}

/** Applies all entries durably, and leaves no store open. @returns the revision */
async function applyLog(context: StartContext, storage: MemberStorage): Promise<number> {
  const { clock, random, scheduler } = context.dependencies;
  const { log, backend } = storage;
  const stopSteps = new CleanupStack();
  try {
    const tables = await loadTables({ ...context, onStop: (step) => stopSteps.push(step) }, storage, () => 0);
    const noSnapshot = (): Promise<never> => Promise.reject(new Error('no snapshot is used while the log is applied'));
    const stateMachine = createStateMachine(context, {
      ...{ storage, tables },
      quota: new Quota(context.options.limits.quotaBackendBytes, () => backend.sizeBytes()),
      tokens: new SimpleTokens({ clock, random }),
      installer: { install: noSnapshot },
      claim: () => undefined,
      onOverQuota: () => {},
    });
    const driver = RaftDriver.start({
      ...{ log, stateMachine, clock, random, ...(scheduler && { scheduler }) },
      raft: { id: storage.memberId },
      confState: tables.meta.confState() ?? NO_MEMBERS,
      applied: tables.meta.applied().index,
      tickMs: NO_TICKS_MS,
      writer: storage.raftLog,
      transport: { send: () => {} },
      snapshots: { save: noSnapshot, capture: noSnapshot },
      snapshotEveryEntries: Number.MAX_SAFE_INTEGER,
      snapshotEveryBytes: Number.MAX_SAFE_INTEGER,
      // The wait below rejects with it.
      onFatal: () => {},
    });
    stopSteps.push(() => driver.stop());
    await driver.applied.reached(log.hardState?.commit ?? 0);
    const { revision } = tables.store;
    await stopSteps.run();
    await backend.commit({ sync: true });
    return revision;
  } catch (cause) {
    const corruption = corruptionIn(cause);
    const message = `--force-new-cluster cannot apply the log, because the database is corrupt: ${corruption}. ${REPAIR_OR_REBUILD}`;
    return stopSteps.abort(corruption === undefined ? cause : new DataDirError(message, { cause }));
  }
}
