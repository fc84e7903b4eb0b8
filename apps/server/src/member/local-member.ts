import { CleanupStack } from '@kontiki/daemon/process';
import { MemberRemovedError } from '@kontiki/datadir';
import type { RaftDriver } from '@kontiki/raft';
import { Deferred, DirectoryLockedError, pause } from '@kontiki/std';
import type { Outcome } from '../apply/state-machine.js';
import type { ServerOptions } from '../config/options.js';
import type { Leadership } from '../consensus/leadership.js';
import type { Proposer } from '../consensus/propose.js';
import { CorruptDataError, type CorruptionCheck } from '../maintenance/corruption-check.js';
import { EmergencyCompaction } from '../maintenance/emergency-compaction.js';
import type { MemberParts, Parts } from '../member-parts.js';
import { estimateData, NO_DATA } from '../memory/estimate.js';
import { estimateHeap } from '../memory/heap-estimate.js';
import { MemoryGuard } from '../memory/memory-guard.js';
import { Trouble } from '../observability/trouble.js';
import type { OwnDirectory } from '../recovery/own-directory.js';
import { checkNotStopped, recordRefusal } from '../recovery/refusal.js';
import { corruptionIn } from '../storage/corruption.js';
import type { MemberDependencies } from './context/dependencies.js';
import type { StartContext } from './context/start-context.js';
import { createParts } from './create-parts.js';
import { keepCorruptionMark } from './files/corruption-mark.js';
import { loadTables } from './files/load-tables.js';
import { openMemberStorage } from './files/open-storage.js';
import { finishForce } from './raft/finish-force.js';
import { createSnapshots } from './raft/install-snapshots.js';
import { watchLiveFiles } from './raft/lost-files.js';
import { startRaft } from './raft/start-raft.js';
import { withSharedTicks } from './shared-ticks.js';
import { startAutopilot } from './start-autopilot.js';
import { startLeaderTasks } from './start-leader-tasks.js';

/** How long a member that has lost its lock may look for the cause before it stops. */
const LOST_LOCK_CHECK_MS = 100;

/** The running member of this process, without its listeners and services. */
export interface LocalMember extends MemberParts {
  readonly driver: RaftDriver<Outcome>;
  readonly proposer: Proposer;
  readonly leadership: Leadership;
  readonly checks: CorruptionCheck;
  /** Runs {@link CorruptionCheck.initial}. If a majority has other data, the member also refuses its later starts. */
  readonly checkBeforeServing: () => Promise<void>;
  /** The commit index in the member's own log at its start. */
  readonly recoveredCommit: number;
  /** The directory `member/snap`, and the term, last log index and database revision at the start. */
  readonly opened: { readonly snap: string; readonly term: number; readonly index: number; readonly revision: number };
  readonly directory: OwnDirectory;
  /** Rejects with the error that made the member stop by itself. */
  readonly failed: Promise<never>;
  /** Undoes {@link openLocalMember}, in reverse order. */
  readonly stop: () => Promise<void>;
}

/**
 * Recovers the member from its data directory, or bootstraps or joins a cluster, and starts raft.
 * @throws DataDirError, DirectoryLockedError, WalError, MvccError, ClusterBootstrapError; MemberRemovedError
 */
export async function openLocalMember(options: ServerOptions, dependencies: MemberDependencies): Promise<LocalMember> {
  const stopSteps = new CleanupStack();
  let isStopping = false;
  const stop = async (): Promise<void> => {
    isStopping = true;
    await stopSteps.run();
  };
  const failure = new Deferred<never>();
  // The caller handles it once the member is open. Until then, errors are thrown from here.
  failure.promise.catch(() => {});
  const trouble = new Trouble(dependencies.logger('node/trouble'));
  const end = (error: unknown): void => {
    // `stop` itself rejects if the database cannot be closed, for example on a full disk.
    if (isStopping) return;
    // A member that has lost its files stays for a snapshot, whatever else fails.
    if (!trouble.has('files_lost') || error instanceof MemberRemovedError) failure.reject(error);
    else
      dependencies
        .logger('node/trouble')
        .warn('a task has failed after the loss of the files', { error: String(error) });
  };
  const context: StartContext = {
    options,
    dependencies,
    trouble,
    sharedClock: withSharedTicks(dependencies.clock),
    onStop: (step) => stopSteps.push(step),
    fail: (error) => {
      const corruption = corruptionIn(error);
      if (corruption !== undefined) return trouble.begin('corruption', corruption);
      const { liveFiles, clock } = dependencies;
      if (liveFiles === undefined || !(error instanceof DirectoryLockedError)) return end(error);
      // The file of the lock may have been deleted together with the data.
      void Promise.race([liveFiles.check(), pause(clock, LOST_LOCK_CHECK_MS)]).then(() => end(error));
    },
  };
  const startDelays = dependencies.diskWatchdog?.logStartDelays(
    dependencies.clock,
    dependencies.logger('node/trouble'),
  );
  try {
    // First, because loading the index makes garbage too.
    const memory = guardMemory(context);
    const found = await openMemberStorage(context);
    await keepCorruptionMark(context, found);
    const storage = await finishForce(context, found);
    const tables = await loadTables(context, storage, () => memory?.garbagePauseMs() ?? 0);
    await checkNotStopped(context, storage, tables.membership);
    const opened = {
      snap: storage.dataDir.snap,
      term: storage.log.hardState?.term ?? 0,
      index: storage.log.entries.at(-1)?.index ?? storage.log.snapshot?.index ?? 0,
      revision: tables.store.revision,
    };
    let [estimate, ofHeap] = [NO_DATA, NO_DATA];
    memory?.follow({
      estimate() {
        // While a snapshot is loaded the store has no index, which must not look like the end of a shortage.
        if (tables.store.paused !== undefined) return estimate;
        estimate = estimateData(
          tables.store,
          tables.leases,
          dependencies.limits?.memoryCostFactor,
          tables.renewers.bytes,
        );
        return estimate;
      },
      estimateHeap(limitBytes) {
        if (tables.store.paused === undefined)
          ofHeap = estimateHeap(tables.store, tables.leases, limitBytes, tables.renewers.bytes);
        return ofHeap;
      },
      clearCaches: () => tables.store.clearCaches(),
      // Without a budget, the free memory belongs to the program around the member.
      ...(context.options.limits.memoryBudgetBytes !== undefined && { cached: tables.store.cached }),
    });
    const snapshots = createSnapshots(context, storage, (...received) => raft.checkSnapshot(...received), memory);
    // Raft applies its first entry in the next event-loop iteration and then needs `proposer` and `member`: no `await`
    // from here on.
    const raft = startRaft(context, {
      storage,
      tables,
      snapshots,
      claim: (idLow, idHigh) => proposer.claim(idLow, idHigh),
      onOverQuota: () => member.autopilot.notify({ hasRefusedWrite: true }),
    });
    const { parts, proposer } = createParts(context, { storage, tables, snapshots, raft, memory });
    const { driver, leadership } = raft;
    const isSound = (): Promise<boolean> => checks.isSound();
    // The first leader of a cluster has term 2.
    const restoredIds = tables.meta.applied().term > 1 ? [] : tables.alarms.list(0).map(({ memberID }) => memberID);
    const autopilot = startAutopilot(context, { ...parts, proposer, driver, restoredIds, isSound });
    const member: MemberParts = { ...parts, autopilot, emergencyCompaction: startEmergencyCompaction(context, parts) };
    const checks = startLeaderTasks(context, member, leadership);
    const watching = dependencies.diskWatchdog?.start(context.sharedClock, trouble);
    context.onStop(async () => watching?.cancel());
    watchLiveFiles(context, raft, member);
    const recoveredCommit = storage.log.hardState?.commit ?? 0;
    const checkBeforeServing = (): Promise<void> =>
      checks.initial().catch(async (error: unknown) => {
        const isProven = error instanceof CorruptDataError && error.isOutvoted;
        throw isProven ? await recordRefusal(context, storage, error.message) : error;
      });
    return {
      ...member,
      driver,
      proposer,
      leadership,
      checks,
      checkBeforeServing,
      recoveredCommit,
      opened,
      directory: storage.directory,
      failed: failure.promise,
      stop,
    };
  } catch (error) {
    return await stopSteps.abort(error);
  } finally {
    startDelays?.cancel();
  }
}

function startEmergencyCompaction(
  { options, dependencies, onStop }: StartContext,
  { store, database, memory, consensus, quota }: Parts<'store' | 'database' | 'memory' | 'consensus' | 'quota'>,
): EmergencyCompaction | undefined {
  const { emergencyRetention } = options.compaction;
  if (emergencyRetention === undefined) return undefined;
  const compaction = new EmergencyCompaction(emergencyRetention, {
    ...{ store, database, memory, consensus },
    clock: dependencies.clock,
    logger: dependencies.logger('auto-compaction'),
    quotaBytes: quota.limitBytes ?? Number.POSITIVE_INFINITY,
  });
  quota.allowOverdraftWhile(() => compaction.allowsOverdraft);
  onStop(async () => compaction.stop());
  return compaction;
}

function guardMemory({ options, dependencies, trouble, sharedClock, onStop }: StartContext): MemoryGuard | undefined {
  const { processMemory: memory, metrics, logger } = dependencies;
  const { memoryBudgetBytes, maxRequestBytes } = options.limits;
  if (memory === undefined || (memoryBudgetBytes === undefined && memory.heap === undefined)) return undefined;
  // Without a budget, only the limit of the heap can be reached.
  const budgetBytes = memoryBudgetBytes ?? Number.MAX_SAFE_INTEGER;
  const { dataDirectory, walDirectory = dataDirectory } = options.member;
  const guard = new MemoryGuard({
    ...{ budgetBytes, maxRequestBytes, memory, trouble, clock: sharedClock },
    logger: logger('node/trouble'),
    charges: memory.chargeMeter([dataDirectory, walDirectory], budgetBytes),
    onRefused: () => metrics.memoryRefusals.add(),
  });
  const measuring = guard.start();
  onStop(async () => measuring.cancel());
  return guard;
}
