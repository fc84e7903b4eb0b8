/**
 * Raft for programs on Node: a member with files and TCP connections. `startRaftNode` starts one; its parts can be used with a
 * `RaftDriver` of your own. Needs the package `@kontiki/wal`.
 *
 * @packageDocumentation
 */
export { FileLog, type FileLogOptions } from './file-log.js';
export type { NodeDriverOptions, NodePorts, NodeTransport, RaftNodeOptions } from './options.js';
export { type CallOptions, type NodeMember, RaftNode, startRaftNode } from './raft-node.js';
export { type ReplicatedStateMachine, type SnapshotChunks, SnapshotContent } from './replicated-state-machine.js';
export type { TransportTls } from './sockets.js';
export {
  type MessageReceiver,
  type PeerIntroduction,
  type SnapshotStreams,
  TcpTransport,
  type TcpTransportOptions,
} from './tcp-transport.js';
