/*
 * Opens the log and the database of a data directory, or creates them for a new member.
 */

import {
  ClusterBootstrapError,
  type InitialMembers,
  type JoinPorts,
  type KnownMember,
  type Rejoin,
  rejoinCluster,
  resolveInitialMembers,
} from '@kontiki/cluster';
import {
  appliedIn,
  type Bootstrapped,
  checkNoLeftover,
  type DataDir,
  dataDirPaths,
  endRejoin,
  type FoundDatabases,
  type FoundMember,
  findMember,
  findOne,
  findSetAside,
  foundOnDatabase,
  listDatabases,
  type MemberBackend,
  missingLog,
  removeBlankDatabase,
  resumeRejoin,
  setAsideSuperseded,
  upgradeFormat,
} from '@kontiki/datadir';
import type { ServerOptions } from '../../config/options.js';
import type { ForcedStart } from '../../recovery/forced-start.js';
import { prepareNewMember } from '../../recovery/start.js';
import { removeStaleSnapshots } from '../../storage/snapshots.js';
import type { MemberDependencies } from '../context/dependencies.js';
import { trialLoad } from './trial-load.js';

/** Timeout of the request for the member list of an existing cluster. */
const ASK_MEMBERS_MS = 2000;

/** The storage from which a member starts. */
export interface OpenedStorage extends OpenedLog {
  readonly backend: MemberBackend;
  /** The directory of the database. */
  readonly path: string;
  /** Whether this start has completed the join of a removed member. */
  readonly hasRejoined: boolean;
}

/**
 * Opens the log and the database that belongs to it. Both are read and checked before any file is changed, so a failed start leaves them unchanged.
 * @throws DataDirError, WalError, ClusterBootstrapError
 */
export async function openStorage(
  options: ServerOptions,
  world: MemberDependencies,
  dataDir: DataDir,
  force: ForcedStart,
  fail: (error: unknown) => void,
): Promise<OpenedStorage> {
  const rejoin = await resumeRejoin(world.fileSystem, dataDir);
  if (rejoin !== undefined) {
    world.logger('cluster/removal').warn('this member was removed and added anew; it joins again with empty data', {
      'kept-in': await findSetAside(world.fileSystem, dataDir),
    });
  }
  const isForced = rejoin === undefined && force.isFirst;
  const files = {
    fileSystem: world.waitingFiles?.fileSystem ?? world.fileSystem,
    logger: world.logger('storage/format'),
  };
  await upgradeFormat(dataDir, {
    ...files,
    allowMissingLog: isForced,
    check: (names) => trialLoad(options, world, dataDir, names),
  });
  if (isForced) {
    await foundOnDatabase(dataDir, {
      fileSystem: world.fileSystem,
      clock: world.clock,
      logger: world.logger('storage/bootstrap'),
      sha1: world.sha1,
      openBackend: async (directory) => (await findOne(world, directory, fail)).open(),
      name: options.member.name,
      peerUrls: options.advertise.peerUrls,
      token: options.clustering.initialClusterToken,
      beforeChange: () => force.recordMissingLog(),
    });
  }
  const { databases, alignLog, ...log } = await openLog(options, world, dataDir, { rejoin, force }, fail);
  let opened: Pick<OpenedStorage, 'backend' | 'path'> | undefined;
  try {
    if (rejoin !== undefined) await endRejoin(world.fileSystem, dataDir);
    await setAsideSuperseded(dataDir, files);
    await removeBlankDatabase(dataDir.snap, files);
    opened = await openDatabase(world, dataDir, databases);
    await alignLog();
    return { ...log, ...opened, hasRejoined: rejoin !== undefined };
  } catch (error) {
    await opened?.backend.close();
    await log.wal.close();
    throw error;
  }
}

/** Opens the database in use, then removes the others and stale snapshot files. */
export async function openDatabase(
  world: MemberDependencies,
  { snap }: DataDir,
  { inUse, others }: FoundDatabases,
): Promise<{ readonly backend: MemberBackend; readonly path: string }> {
  const backend = await inUse.found.open();
  try {
    for (const path of others) await world.removeDatabase(path);
    await removeStaleSnapshots(world.fileSystem, snap);
    return { backend, path: inUse.path };
  } catch (error) {
    await backend.close();
    throw error;
  }
}

/** The log of an existing or new member. */
interface OpenedLog extends Bootstrapped {
  /** Members of the cluster that a new member joins; empty otherwise. */
  readonly known: readonly KnownMember[];
}

/**
 * Opens the log, or creates that of a member that bootstraps or joins a cluster.
 * @throws DataDirError, WalError, ClusterBootstrapError
 */
async function openLog(
  options: ServerOptions,
  world: MemberDependencies,
  dataDir: DataDir,
  { rejoin, force }: { readonly rejoin: Rejoin | undefined; readonly force: ForcedStart },
  fail: (error: unknown) => void,
): Promise<OpenedLog & FoundMember> {
  let known: readonly KnownMember[] = [];
  const bootstrapped = await findMember(world, dataDir, {
    fileSystem: world.waitingFiles?.fileSystem ?? world.fileSystem,
    fail,
    maxEntryBytes: world.shares.replay,
    founding: async () => {
      await checkNoOrphan(world, dataDir);
      // A rebuild replaces a member that has run with these settings.
      const problem = rejoin === undefined ? options.clustering.newMemberProblem : undefined;
      if (problem !== undefined) throw new ClusterBootstrapError(`refusing to create a new member: ${problem}`);
      const initial = await findInitialMembers(options, world, dataDir, rejoin);
      if (initial.members.length > 0) {
        await checkNoLeftover(world.fileSystem, dataDir);
        await checkNoConflict(options, world);
      }
      await prepareNewMember(world.fileSystem, dataDir, force, initial.members.length > 0);
      known = initial.known;
      return { memberId: initial.memberId, clusterId: initial.clusterId, members: initial.members };
    },
    wal: {
      clock: world.clock,
      logger: world.logger('wal'),
      sync: options.member.sync,
      ...world.metrics.wal,
      ...world.limits?.wal,
    },
    maxSegments: options.member.maxWalFiles,
    replays: true,
  });
  return { ...bootstrapped, known };
}

/** @throws ClusterBootstrapError */
async function findInitialMembers(
  { member, clustering }: ServerOptions,
  world: MemberDependencies,
  dataDir: DataDir,
  rejoin: Rejoin | undefined,
): Promise<InitialMembers> {
  const { remote } = world;
  const ports: JoinPorts = {
    logger: world.logger('cluster/founding'),
    membersOf: (urls) => remote.members(urls, ASK_MEMBERS_MS),
    versionsOf: (urls) => remote.version(urls, ASK_MEMBERS_MS),
    isDowngrading: (urls) => remote.isDowngrading(urls, ASK_MEMBERS_MS),
  };
  if (rejoin !== undefined) return rejoinCluster(rejoin, ports, world.clock);
  const { initialCluster, initialClusterToken } = clustering;
  const initial = await resolveInitialMembers({
    ...ports,
    ...((await world.discover?.()) ?? { initialCluster, token: initialClusterToken }),
    name: member.name,
    state: clustering.initialClusterState,
    rejoins: clustering.rejoins !== false,
    sha1: world.sha1,
    resolve: (urls) => world.resolve(urls),
  });
  const [setAside] = await findSetAside(world.fileSystem, dataDir);
  if (initial.members.length === 0 || setAside === undefined) return initial;
  throw new ClusterBootstrapError(
    `${setAside} shows that this directory belonged to a cluster, so no new one is bootstrapped in it. ` +
      'To join that cluster, set --initial-cluster-state=existing and name all members in --initial-cluster; ' +
      'to bootstrap a new one, move that folder away',
  );
}

/** @throws ClusterBootstrapError if an ignored flag or variable shows that no new cluster is wanted */
async function checkNoConflict({ clustering }: ServerOptions, { fileSystem }: MemberDependencies): Promise<void> {
  for (const { message, dataDirectory } of clustering.bootstrapConflicts ?? []) {
    if (dataDirectory === undefined) throw new ClusterBootstrapError(message);
    // A directory that is missing or unreadable has no data for this member.
    const names = await fileSystem.list(dataDirPaths(dataDirectory, undefined).snap).catch(() => []);
    if (names.length > 0) throw new ClusterBootstrapError(message);
  }
}

/** @throws DataDirError if there is a database without a log: it must not be used for a new member */
async function checkNoOrphan(world: MemberDependencies, { snap, wal }: DataDir): Promise<void> {
  for (const { path } of await listDatabases(world.fileSystem, snap)) {
    if (!(await world.fileSystem.exists(path))) continue;
    const found = await findOne(world, path, () => {});
    const applied = appliedIn(found).index;
    await found.close();
    if (applied > 0) throw missingLog(wal, `the database has applied ${applied} entries`);
  }
}
