import type { ServerLogger } from '@kontiki/daemon/log';
import { dataDirPaths, sha1, sha256 } from '@kontiki/datadir';
import { findFileBackend } from '@kontiki/mvcc/internal';
import type { Scheduler } from '@kontiki/raft';
import type { ServerOptions } from '../config/options.js';
import { sharesOf } from '../memory/shares.js';
import type { ServerMetrics } from '../observability/server-metrics.js';
import { DiskWatchdog } from '../storage/disk-watchdog.js';
import { isMissing } from '../storage/file-loss.js';
import { LiveFiles } from '../storage/live-files.js';
import { streamSnapshot } from '../storage/snapshot-stream.js';
import { SpaceWaitingFiles } from '../storage/space-waiting-files.js';
import type { MemberDependencies, MemberPorts } from './context/dependencies.js';
import { createMemberMetrics } from './metrics-wiring.js';

interface ProcessParts {
  readonly logger: ServerLogger;
  readonly metrics: ServerMetrics;
  readonly scheduler: Scheduler;
}

/** Builds on the ports what every member has between them and itself: the watched disk, the database, metrics. */
export function createMemberDependencies(
  options: ServerOptions,
  ports: MemberPorts,
  { logger, metrics, scheduler }: ProcessParts,
): MemberDependencies {
  const { clock } = ports;
  const { dataDirectory, walDirectory, electionMs } = options.member;
  const diskWatchdog = new DiskWatchdog({ logDirectory: dataDirPaths(dataDirectory, walDirectory).wal, electionMs });
  const liveFiles = ports.identifyPath && new LiveFiles(ports.identifyPath);
  const fileSystem = diskWatchdog.watch(liveFiles?.guard(ports.fileSystem) ?? ports.fileSystem);
  const trackedFiles = diskWatchdog.watch(liveFiles?.track(ports.fileSystem) ?? ports.fileSystem);
  const waitingFiles = new SpaceWaitingFiles({
    fileSystem: liveFiles?.holdFailures(trackedFiles) ?? trackedFiles,
    clock,
    logger: logger.named('storage/space'),
  });
  const { memoryBudgetBytes: budgetBytes } = options.limits;
  const shares = sharesOf(budgetBytes);
  metrics.service.memoryBudgetBytes.set(budgetBytes ?? 0);
  return {
    ...ports,
    ...(liveFiles && withLiveFiles(ports, liveFiles)),
    shares,
    fileSystem,
    waitingFiles,
    diskWatchdog,
    sha1,
    sha256,
    scheduler,
    findBackend: (directory, onError, canReplay) =>
      findFileBackend({
        fileSystem,
        ...(onError && { commitFileSystem: waitingFiles.fileSystem, onError, onCorrupt: onError }),
        directory,
        clock,
        ...(onError && { fileSystem: trackedFiles }),
        commitIntervalMs: options.tuning.backendBatchIntervalMs,
        commitChanges: options.tuning.backendBatchLimit,
        cacheBytes: shares.valueCache,
        segmentBytes: shares.replay,
        ...(canReplay && { canReplay }),
        ...ports.limits?.files,
        logger: logger.named('mvcc/files'),
        commitSeconds: metrics.backend.commitSeconds,
        commitWriteSeconds: metrics.backend.commitWriteSeconds,
        openScans: metrics.backend.openReads,
      }),
    logger: (caller) => logger.named(caller),
    metrics: createMemberMetrics(metrics, options, logger.named('apply')),
  };
}

/** The ports that reach the database by its path, and not through the file system of the member. */
function withLiveFiles(
  ports: MemberPorts,
  liveFiles: LiveFiles,
): Pick<MemberDependencies, 'liveFiles' | 'removeDatabase' | 'streamSnapshot'> {
  return {
    liveFiles,
    removeDatabase: (directory) => liveFiles.removing([directory], () => ports.removeDatabase(directory)),
    async streamSnapshot(view, memory) {
      try {
        if (!(await liveFiles.check())) return await ports.streamSnapshot(view, memory);
      } catch (error) {
        // The directory may have been renamed.
        if (!isMissing(error)) throw error;
      }
      return streamSnapshot(liveFiles.lend(ports.fileSystem), view, sha256());
    },
  };
}
