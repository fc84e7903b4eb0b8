import { noopLogger } from '@kontiki/std';
import { nodeFileSystem, systemClock, systemRandom } from '@kontiki/std/node';
import type { RaftDriverOptions } from '../driver/options.js';
import { OverflowFiles } from '../driver/overflow-files.js';
import { eventLoop } from '../driver/scheduler.js';
import { RaftError } from '../errors.js';
import { resolveOptions } from '../options.js';
import type { NodeId } from '../types.js';
import { checkNodeOptions } from './check-options.js';
import { CommandWindow } from './commands/command-window.js';
import { PendingCommands } from './commands/pending-commands.js';
import { Stopwatch } from './metrics.js';
import type { NodeHandlers } from './node-parts.js';
import type { AnyNodeOptions, DiskRaftNodeOptions, NodePorts, NodeTransport, RaftNodeOptions } from './options.js';
import { RaftNode } from './raft-node.js';
import { isOnDisk, type ReplicatedStateMachine } from './replicated-state-machine.js';
import { DiskState } from './state-machine/disk-state.js';
import { MemoryState } from './state-machine/memory-state.js';
import { NodeSnapshots } from './state-machine/node-snapshots.js';
import { NodeStateMachine } from './state-machine/node-state-machine.js';
import { NodeStorage } from './storage/node-storage.js';
import { checkTls } from './transport/check-tls.js';
import { parseAddress } from './transport/sockets.js';
import { TcpTransport } from './transport/tcp-transport.js';

const MIB = 1024 * 1024;
/** A state on disk is often large, and saving a mark costs little: less of the log is in memory, and read at a start. */
const DISK_LOG_BYTES = 16 * MIB;

const SYSTEM: NodePorts = {
  fileSystem: nodeFileSystem,
  clock: systemClock,
  random: systemRandom,
  scheduler: eventLoop,
  listen: (options) => TcpTransport.listen(options),
};

/** Starts a member whose state is on disk; otherwise like one whose state is in memory. */
export function startRaftNode<Result>(options: DiskRaftNodeOptions<Result>): Promise<RaftNode<Result>>;
/**
 * Starts a member with its files and connections. Resolves when it has read its files and listens; `ready` tells when it serves
 * calls.
 *
 * @throws RaftError INVALID_OPTIONS, LOG_LOST, CLUSTER_MISMATCH, APPLY_FAILED; DirectoryLockedError if another process uses the
 *   directory; WalError if the log is corrupt; the error of the socket, such as EADDRINUSE
 */
export function startRaftNode<Result>(options: RaftNodeOptions<Result>): Promise<RaftNode<Result>>;
export async function startRaftNode<Result>(options: AnyNodeOptions<Result>): Promise<RaftNode<Result>> {
  checkNodeOptions(options);
  const { id, peers, directory, join = false, cluster = '', logger = noopLogger, raft, ports = SYSTEM } = options;
  const { electionTicks } = resolveOptions({ ...raft, id });
  for (const [name, part] of Object.entries({ followerCommit: 'transport', firstEntry: 'entries' })) {
    if (raft !== undefined && name in raft)
      throw new RaftError('INVALID_OPTIONS', `raft.${name} needs a RaftDriver with your own ${part}: leave it out`);
  }
  const addresses = parsePeers(peers);
  const ownAddress = addresses.get(id);
  if (ownAddress === undefined) {
    throw new RaftError('INVALID_OPTIONS', `peers must have the address of every member; that of ${id} is missing`);
  }
  // A transport of the caller has addresses of its own kind.
  if (ports === SYSTEM) checkTls(options.tls, [options.listen ?? ownAddress, ...addresses.values()]);
  const firstMembers = join ? [] : [...addresses.keys()].sort((a, b) => (a < b ? -1 : 1));
  const onDisk = isOnDisk(options.stateMachine) ? (options as DiskRaftNodeOptions<Result>) : undefined;
  const segmentBytes = onDisk && DISK_LOG_BYTES;
  const memory = onDisk ? undefined : new MemoryState(options.stateMachine as ReplicatedStateMachine<Result>);
  let opened: NodeStorage | undefined;
  let transport: NodeTransport | undefined;
  let overflow: OverflowFiles | undefined;
  try {
    const storage = await NodeStorage.open({ ...ports, directory, id, cluster, firstMembers, segmentBytes, logger });
    opened = storage;
    if (memory !== undefined && storage.recovered.snapshot === undefined) {
      memory.checkEmpty();
      await memory.checkRestore();
    }
    // The node sets them before the transport calls one.
    const handlers: Partial<NodeHandlers> = {};
    const commands = new PendingCommands<Result>(ports.random);
    const applyTime = new Stopwatch(ports.clock);
    const disk = onDisk && (await DiskState.open(onDisk.stateMachine, storage.identity));
    const stateMachine = new NodeStateMachine<Result>({
      ...{ stateMachine: memory ?? options.stateMachine, disk, applyTime, scheduler: ports.scheduler },
      onResult: (command, result) => commands.resolve(command, result),
      onMembers: () => handlers.onMembers?.(),
      read: ({ meta }) => storage.snapshots.readSaved(meta.index),
    });
    const snapshots = new NodeSnapshots({
      storage,
      stateMachine: stateMachine as NodeStateMachine<unknown>,
      disk,
      clock: ports.clock,
    });
    await snapshots.load();
    storage.identity.checkLog(stateMachine.records.clusterId);
    if (onDisk !== undefined) {
      const maxBytes = (): number => onDisk.catchUpDiskBytes ?? 1024 * MIB;
      overflow = await OverflowFiles.open({ ...ports, directory: `${directory}/overflow`, maxBytes, logger });
    }
    transport = await ports.listen({
      ...{ id, cluster, logger, snapshots },
      identity: storage.identity.own,
      listen: options.listen ?? ownAddress,
      ...(options.listen !== undefined && { address: ownAddress }),
      ...(options.tls !== undefined && { tls: options.tls }),
      maxMessageBytes: Math.max(64 * MIB, 2 * (options.maxCommandBytes ?? 0)),
      describe: (peer) => handlers.describe!(peer),
      admit: (peer) => handlers.admit!(peer),
      onRefused: (peer, code, reason) => handlers.onRefused?.(peer, code, reason),
    });
    const limits = limitsOf(options, overflow);
    const window = onDisk && new CommandWindow(limits.maxUnappliedBytes! / 4, options.maxWaitingBytes ?? 64 * MIB);
    const directReads = raft?.directReads ?? (() => transport instanceof TcpTransport);
    return new RaftNode(options, {
      ...{ storage, transport, ports, commands, stateMachine, snapshots, overflow, window, applyTime },
      ...{ handlers, addresses, electionTicks, limits, directReads, memory },
    });
  } catch (error) {
    memory?.release();
    await transport?.close();
    await overflow?.close();
    await opened?.close();
    throw error;
  }
}

/** The settings of the driver whose defaults depend on the kind of the state machine. */
function limitsOf<Result>(
  options: AnyNodeOptions<Result>,
  overflow: OverflowFiles | undefined,
): Pick<RaftDriverOptions<unknown>, 'raft' | 'overflow' | 'maxUnappliedBytes' | 'snapshotEveryBytes' | 'catchUpBytes'> {
  const { id, raft = {} } = options;
  if (overflow === undefined) return { raft: { ...raft, id } };
  const {
    maxUnappliedBytes = DISK_LOG_BYTES,
    snapshotEveryBytes = DISK_LOG_BYTES,
    catchUpBytes = DISK_LOG_BYTES / 2,
  } = options as DiskRaftNodeOptions<Result>;
  const atLeast = (bytes: number): number =>
    Math.max(raft.maxMessageBytes ?? MIB, Math.ceil(Math.min(bytes, 1024 * MIB)));
  return {
    ...{ overflow, maxUnappliedBytes, snapshotEveryBytes, catchUpBytes },
    raft: {
      ...raft,
      id,
      // The windows of eight members fit. What a leader drops is proposed again only after a timeout.
      maxUncommittedBytes: raft.maxUncommittedBytes ?? atLeast(2 * maxUnappliedBytes),
      maxInflightBytes: raft.maxInflightBytes ?? atLeast(maxUnappliedBytes / 4),
      maxApplyBytes: raft.maxApplyBytes ?? 2 * MIB,
    },
  };
}

/** Throws RaftError INVALID_OPTIONS. */
function parsePeers(peers: Readonly<Record<string, string>>): ReadonlyMap<NodeId, string> {
  return new Map(
    Object.entries(peers).map(([key, address]) => {
      if (!/^[1-9]\d{0,19}$/.test(key)) {
        throw new RaftError('INVALID_OPTIONS', `the keys of peers must be the ids of members, above 0: '${key}'`);
      }
      parseAddress(address);
      return [BigInt(key), address];
    }),
  );
}
