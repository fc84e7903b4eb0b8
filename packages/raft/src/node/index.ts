/**
 * Raft for programs on Node: a member with files and TCP connections. `startRaftNode` starts one; its parts can be used with a
 * `RaftDriver` of your own. Needs the package `@kontiki/wal`.
 *
 * @packageDocumentation
 */

export type { Leadership, LeadershipEvents } from './leadership/leadership.js';
export type { ChangeOptions } from './membership/member-changes.js';
export type { NodeMember } from './membership/member-links.js';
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
export { startRaftNode } from './start-node.js';
export { FileLog, type FileLogOptions } from './storage/file-log.js';
export type { TransportTls } from './transport/sockets.js';
export {
  type MessageReceiver,
  type PeerIntroduction,
  type SnapshotStreams,
  TcpTransport,
  type TcpTransportOptions,
} from './transport/tcp-transport.js';
