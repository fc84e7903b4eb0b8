import { rm } from 'node:fs/promises';
import { resolve } from 'node:path';
import { BcryptPasswords } from '@kontiki/auth/node';
import { resolveAll } from '@kontiki/cluster';
import type { ServerLogger } from '@kontiki/daemon/log';
import { findEtcdLock, lockMemberDirectory, removeDatabaseDir } from '@kontiki/datadir';
import { nodeFileSystem, nonBlockingFileSystem, systemClock, systemRandom, systemResolver } from '@kontiki/std/node';
import { withGradualRemoval } from '../../storage/gradual-removal.js';
import { identifyPath } from '../../storage/identify-path.js';
import type { MemberPorts } from '../context/dependencies.js';
import type { PeerNetwork } from './peer-network.js';
import type { PreloadedModules } from './preload.js';
import { processMemory } from './process-memory.js';

/** The ports of a member in a real process: the system's clock, randomness, files, threads and network. */
export function systemPorts(modules: PreloadedModules, peerNetwork: PeerNetwork, logger: ServerLogger): MemberPorts {
  const fileSystem = { ...nonBlockingFileSystem, lock: lockMemberDirectory };
  return {
    clock: systemClock,
    random: systemRandom,
    nextIteration: (callback) => void setImmediate(callback),
    fileSystem: withGradualRemoval(fileSystem, systemClock, logger.named('storage/space')),
    removeDatabase: (directory) =>
      removeDatabaseDir(nodeFileSystem, directory, (path) => rm(path, { recursive: true, force: true })),
    findEtcdLock,
    identifyPath,
    processMemory,
    streamSnapshot: modules.streamSnapshot,
    openPasswords: (cost) => new BcryptPasswords({ cost }),
    jwt: modules.jwt,
    initialRootPassword: modules.initialRootPassword,
    discover: modules.discover && discovering(modules.discover, peerNetwork),
    connect: (peers) => peerNetwork.connect(peers),
    remote: peerNetwork.remote,
    silentSteps: () => peerNetwork.silentSteps(),
    absolutePath: resolve,
    resolve: (urls) => resolveAll(urls, systemResolver.address),
    createGrpcEngine: modules.createGrpcEngine,
    tracing: modules.tracing,
  };
}

/** Has the connections to peers verify the name that discovery requires. */
function discovering(
  discover: NonNullable<PreloadedModules['discover']>,
  peerNetwork: PeerNetwork,
): MemberPorts['discover'] {
  return async () => {
    const cluster = await discover();
    if (cluster.peerName !== undefined) peerNetwork.requireName(cluster.peerName);
    return cluster;
  };
}
