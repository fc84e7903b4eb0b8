/**
 * Raft for programs on Node: a member with files and TCP connections. `startRaftNode` starts one; its parts can be used with a
 * `RaftDriver` of your own. Needs the package `@kontiki/wal`.
 *
 * @packageDocumentation
 */
export { FileLog, type FileLogOptions } from './file-log.js';
export type { Leadership, LeadershipEvents } from './leadership.js';
export type { ChangeOptions } from './member-changes.js';
export type { NodeMember } from './member-links.js';
export type { FollowerMetrics, NodeMetrics, Timing } from './metrics.js';
export type {
  CallOptions,
  DiskRaftNodeOptions,
  NodeDriverOptions,
  NodePorts,
  NodeTransport,
  RaftNodeOptions,
} from './options.js';
export { RaftNode } from './raft-node.js';
export {
  type NewCluster,
  type RecoverOptions,
  type RestoreOptions,
  recoverRaftNode,
  restoreRaftNode,
} from './recovery.js';
export {
  type CommittedCommand,
  type DiskStateMachine,
  type ReplicatedStateMachine,
  type SnapshotChunks,
  SnapshotContent,
  type StateHistory,
} from './replicated-state-machine.js';
export type { TransportTls } from './sockets.js';
export { startRaftNode } from './start-node.js';
export {
  type MessageReceiver,
  type PeerIntroduction,
  type SnapshotStreams,
  TcpTransport,
  type TcpTransportOptions,
} from './tcp-transport.js';
