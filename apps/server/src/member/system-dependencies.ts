import { createHash } from 'node:crypto';
import { lookup } from 'node:dns/promises';
import { rm } from 'node:fs/promises';
import { resolveAll } from '@kontiki/cluster';
import type { ServerLogger } from '@kontiki/daemon/log';
import { dataDirPaths, findEtcdLock, removeDatabaseDir, sha256 } from '@kontiki/datadir';
import { type FoundBackend, findFileBackend } from '@kontiki/mvcc/files';
import { nodeFileSystem, nonBlockingFileSystem, systemClock, systemRandom } from '@kontiki/std/node';
import type { ServerOptions } from '../config/options.js';
import type { EventLoop } from '../consensus/event-loop.js';
import type { ServerMetrics } from '../observability/metrics.js';
import { DiskWatchdog } from '../storage/disk-watchdog.js';
import { withGradualRemoval } from '../storage/gradual-removal.js';
import { SpaceWaitingFiles } from '../storage/space-waiting-files.js';
import type { MemberDependencies } from './dependencies.js';
import { createMemberMetrics } from './metrics-wiring.js';
import type { PeerNetwork } from './peer-network.js';
import type { PreloadedModules } from './preload.js';

export interface SystemDependencies {
  readonly logger: ServerLogger;
  readonly metrics: ServerMetrics;
  readonly modules: PreloadedModules;
  readonly peerNetwork: PeerNetwork;
  readonly eventLoop: EventLoop;
}

/** Has the connections to peers verify the name that discovery requires. */
function discovering(
  discover: NonNullable<PreloadedModules['discover']>,
  peerNetwork: PeerNetwork,
): MemberDependencies['discover'] {
  return async () => {
    const cluster = await discover();
    if (cluster.peerName !== undefined) peerNetwork.requireName(cluster.peerName);
    return cluster;
  };
}

/** The dependencies of a member in a real process: the system's clock, randomness, files and network. */
export function createMemberDependencies(
  options: ServerOptions,
  { logger, metrics, modules, peerNetwork, eventLoop }: SystemDependencies,
): MemberDependencies {
  const { dataDirectory, walDirectory, electionMs } = options.member;
  const diskWatchdog = new DiskWatchdog({ logDirectory: dataDirPaths(dataDirectory, walDirectory).wal, electionMs });
  const fileSystem = diskWatchdog.watch(
    withGradualRemoval(nonBlockingFileSystem, systemClock, logger.named('storage/space')),
  );
  const waitingFiles = new SpaceWaitingFiles({
    fileSystem,
    clock: systemClock,
    logger: logger.named('storage/space'),
  });
  const findBackend = (directory: string, onError?: (error: unknown) => void): Promise<FoundBackend> =>
    findFileBackend({
      fileSystem,
      ...(onError && { commitFileSystem: waitingFiles.fileSystem, onError, onCorrupt: onError }),
      directory,
      clock: systemClock,
      commitIntervalMs: options.tuning.backendBatchIntervalMs,
      commitChanges: options.tuning.backendBatchLimit,
      logger: logger.named('mvcc/files'),
      commitSeconds: metrics.backend.commitSeconds,
      commitWriteSeconds: metrics.backend.commitWriteSeconds,
      openScans: metrics.backend.openReads,
    });
  return {
    clock: systemClock,
    random: systemRandom,
    fileSystem,
    waitingFiles,
    diskWatchdog,
    sha1: (bytes) => createHash('sha1').update(bytes).digest(),
    sha256,
    streamSnapshot: modules.streamSnapshot,
    jwt: modules.jwt,
    discover: modules.discover && discovering(modules.discover, peerNetwork),
    tracing: modules.tracing,
    scheduler: eventLoop,
    connect: (peers) => peerNetwork.connect(peers),
    remote: peerNetwork.remote,
    resolve: (urls) => resolveAll(urls, lookup),
    findBackend,
    removeDatabase,
    findEtcdLock,
    logger: (caller) => logger.named(caller),
    metrics: createMemberMetrics(metrics, options, logger.named('apply')),
  };
}

function removeDatabase(directory: string): Promise<void> {
  return removeDatabaseDir(nodeFileSystem, directory, (path) => rm(path, { recursive: true, force: true }));
}
