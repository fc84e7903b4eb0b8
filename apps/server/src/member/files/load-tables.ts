import { LeaseTable } from '@kontiki/lease';
import { bindingHeapLimit, keyHeapBytesOf } from '../../memory/heap-estimate.js';
import { Holdings } from '../../memory/holdings.js';
import { Renewers } from '../../memory/renewers.js';
import { logAlarm } from '../../observability/events.js';
import { MAX_WHOLE_BYTES } from '../../reads/plan-sender.js';
import { removalError } from '../../recovery/removal.js';
import { openTables, type Tables } from '../../storage/open-tables.js';
import type { StartContext } from '../context/start-context.js';
import type { MemberStorage } from './open-storage.js';

/** Time between two checkpoints of a lease, as in etcd. */
const LEASE_CHECKPOINT_MS = 300_000;
/** A lease that is renewed every five minutes must get no countdown, even if a renewal is a little late. */
const LEASE_IDLE_MS = 310_000;
/** Compactions whose hashes are kept, as in etcd: `HashKV` at such a revision stays what it was. */
const COMPACTION_HASHES = 10;
/** The events of so many deletes are not buffered for watchers, but read from the index. */
const PLANNED_DELETES = 1024;

/** The replicated state of a member, and its leases in memory. */
export interface MemberTables extends Tables {
  readonly leases: LeaseTable;
  readonly holdings: Holdings;
  readonly renewers: Renewers;
}

/**
 * Loads the replicated state from the database.
 * @throws as {@link openTables}; MemberRemovedError
 */
export async function loadTables(
  context: StartContext,
  storage: MemberStorage,
  indexSavePauseMs: () => number,
): Promise<MemberTables> {
  const { backend, memberId, clusterId } = storage;
  const { options, dependencies, onStop } = context;
  const { clock, logger, metrics } = dependencies;
  const leases = new LeaseTable({
    retryMs: options.limits.requestTimeoutMs,
    idleMs: dependencies.limits?.leaseIdleMs ?? LEASE_IDLE_MS,
    ...(options.leases.checkpoint && { checkpointMs: LEASE_CHECKPOINT_MS }),
  });
  const heapLimitBytes = bindingHeapLimit(
    dependencies.processMemory?.heap?.limitBytes,
    options.limits.memoryBudgetBytes,
  );
  const tables = await openTables({
    backend,
    clusterId,
    leases,
    maxLearners: options.clustering.maxLearners,
    mvcc: {
      clock,
      logger: logger('mvcc'),
      compactionBatchLimit: options.compaction.batchLimit,
      compactionPauseMs: options.compaction.pauseMs,
      compactionHashes: COMPACTION_HASHES,
      metrics: metrics.mvcc,
      rangeCacheBytes: dependencies.shares.rangeCache,
      ...(heapLimitBytes !== undefined && { keyHeapBytes: keyHeapBytesOf(heapLimitBytes) }),
      indexSavePauseMs,
      ...dependencies.limits?.mvcc,
      watch: {
        backlogMaxBytes: dependencies.shares.events,
        recentMaxBytes: dependencies.shares.recentEvents,
        plannedDeletes: PLANNED_DELETES,
        plannedBytes: dependencies.limits?.responses?.maxWholeBytes ?? MAX_WHOLE_BYTES,
        ...dependencies.limits?.mvcc?.watch,
      },
    },
    onAlarm(alarm, raised) {
      metrics.alarm(alarm, raised);
      logAlarm(alarm, raised, logger('cluster'));
    },
  });
  onStop(() => tables.store.close());
  if (tables.membership.isRemoved(memberId)) throw await removalError(context, storage, tables.membership);
  return { ...tables, leases, holdings: new Holdings(), renewers: new Renewers(leases) };
}
