import { PlainPasswords } from '@kontiki/auth/testing';
import { isFile, removeDatabaseDir, sha1, sha256 } from '@kontiki/datadir';
import { findFileBackend } from '@kontiki/mvcc/files';
import { type Clock, type Logger, noopLogger, type Random } from '@kontiki/std';
import type { MemoryFileSystem } from '@kontiki/std/testing';
import type { ServerOptions } from '../../../src/config/options.js';
import { parseCommandLine } from '../../../src/config/parse.js';
import type { PeerClientPort, PeerOptions, PeerTransportPort } from '../../../src/member/dependencies.js';
import { type LocalMember, openLocalMember } from '../../../src/member/local-member.js';
import { createMemberMetrics } from '../../../src/member/metrics-wiring.js';
import { sharesOf } from '../../../src/memory/shares.js';
import { createMetrics } from '../../../src/observability/metrics.js';
import { DiskWatchdog } from '../../../src/storage/disk-watchdog.js';
import { streamSnapshot } from '../../../src/storage/snapshot-stream.js';
import { SpaceWaitingFiles } from '../../../src/storage/space-waiting-files.js';

const CLIENT_PORT = 2379;

/** Options of one member of a cluster, with snapshots, segments and elections so small that all of them happen. */
export function optionsOf(index: number, members: number): ServerOptions {
  const peerUrl = (i: number): string => `http://127.0.0.1:${CLIENT_PORT + 100 + i}`;
  const clientUrl = `http://127.0.0.1:${CLIENT_PORT + index}`;
  const parsed = parseCommandLine(
    [
      `--name=m${index}`,
      '--data-dir=/data',
      '--snapshot-count=15',
      '--snapshot-catchup-entries=5',
      '--max-wals=1',
      '--heartbeat-interval=10',
      '--election-timeout=100',
      `--listen-client-urls=${clientUrl}`,
      `--advertise-client-urls=${clientUrl}`,
      `--listen-peer-urls=${peerUrl(index)}`,
      `--initial-advertise-peer-urls=${peerUrl(index)}`,
      `--initial-cluster=${Array.from({ length: members }, (_, i) => `m${i}=${peerUrl(i)}`).join(',')}`,
    ],
    {},
    () => '',
  );
  if (parsed.kind !== 'run') throw new Error(`the options are wrong: ${JSON.stringify(parsed)}`);
  return parsed.options;
}

export interface Surroundings {
  readonly disk: MemoryFileSystem;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  connect(peers: PeerOptions): PeerTransportPort;
  /** Whether the log waits for space and its stalls are noticed, as in the server. Default: no. */
  readonly watchesDisk?: boolean;
  /** Default: a few entries. */
  readonly logSegmentBytes?: number;
  /** What other members answer; absent: nobody does. */
  readonly remote?: Partial<PeerClientPort>;
}

/** The member that the server runs, with its real storage, on a disk in memory. Nothing listens. */
export function openMember(options: ServerOptions, surroundings: Surroundings): Promise<LocalMember> {
  const { disk, clock, random, logger, connect } = surroundings;
  const diskWatchdog = new DiskWatchdog({ logDirectory: '/data/member/wal', electionMs: options.member.electionMs });
  const waitingFiles = new SpaceWaitingFiles({ fileSystem: diskWatchdog.watch(disk), clock, logger });
  const metrics = createMetrics(options.metrics);
  const unreachable = (): Promise<never> => Promise.reject(new Error('nobody can be asked'));
  const remote: PeerClientPort = {
    members: unreachable,
    version: unreachable,
    status: unreachable,
    reachesMajority: unreachable,
    isDowngrading: unreachable,
    renewLease: unreachable,
    renewLeases: unreachable,
    leaseTimeToLive: unreachable,
    promote: unreachable,
    hashKv: unreachable,
    removal: unreachable,
    rejoinReadiness: unreachable,
    reportCorrupt: unreachable,
    ...surroundings.remote,
  };
  return openLocalMember(options, {
    clock,
    random,
    fileSystem: disk,
    ...(surroundings.watchesDisk === true && { diskWatchdog, waitingFiles }),
    shares: sharesOf(),
    sha1,
    sha256,
    streamSnapshot: (view) => streamSnapshot(disk, view, sha256()),
    findBackend: (directory, onError, canReplay) =>
      findFileBackend({
        fileSystem: disk,
        ...(canReplay && { canReplay }),
        directory,
        clock,
        commitIntervalMs: 3,
        segmentBytes: 6000,
        cacheBytes: 20_000,
        logger,
        ...(onError && { onError, onCorrupt: onError }),
        ...(onError && surroundings.watchesDisk === true && { commitFileSystem: waitingFiles.fileSystem }),
      }),
    removeDatabase: (directory) => removeDatabaseDir(disk, directory, (path) => removeTree(disk, path, random)),
    connect,
    remote,
    resolve: async (urls) => urls,
    openPasswords: () => new PlainPasswords(),
    jwt: undefined,
    logger: () => logger,
    metrics: createMemberMetrics(metrics, options, noopLogger),
    limits: { wal: { segmentBytes: surroundings.logSegmentBytes ?? 3000 } },
  });
}

let removed = 0;

/** File by file in any order, as the system's own call does it. */
export async function removeTree(disk: MemoryFileSystem, directory: string, random: Random): Promise<void> {
  if (!(await disk.exists(directory))) return;
  const names = [...(await disk.list(directory))];
  while (names.length > 0) {
    const path = `${directory}/${names.splice(random.int(names.length), 1)[0]}`;
    if (await isFile(disk, path)) await disk.remove(path);
    else await removeTree(disk, path, random);
  }
  // This disk removes no directories: an empty one is moved away.
  await disk.syncDirectory(directory);
  await disk.makeDirectory('/removed');
  await disk.rename(directory, `/removed/${++removed}`);
}
