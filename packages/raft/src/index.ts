/**
 * The Raft consensus algorithm as a pure state machine, a driver that runs it, and the ports to implement.
 *
 * @packageDocumentation
 */

export { type Bootstrap, bootstrap } from './bootstrap.js';
export type { ProposalRejection } from './core/leader.js';
export type { StateOptions as RawNodeOptions } from './core/state.js';
export { RaftDriver } from './driver/driver.js';
export type { RaftDriverOptions } from './driver/options.js';
export type {
  Applied,
  AsyncStateMachine,
  LogOverflow,
  LogWriter,
  ProposalBatch,
  RecoveredLog,
  ReleasableOverflow,
  Scheduler,
  SnapshotStore,
  StateMachine,
  Transport,
} from './driver/ports.js';
export { RaftError, type RaftErrorCode } from './errors.js';
export type { LogReader } from './log/log-reader.js';
export type { ChangeStep, MembershipChange, MultiChange, SingleChange } from './membership/change.js';
export {
  type ChangeRisk,
  riskOfAdding,
  riskOfPromoting,
  riskOfRemoving,
  type VoterHealth,
} from './membership/guards.js';
export type {
  AppendMessage,
  AppendReplyMessage,
  HeartbeatMessage,
  HeartbeatReplyMessage,
  Message,
  PreVoteMessage,
  PreVoteReplyMessage,
  ProposedEntry,
  ProposeMessage,
  ReadIndexMessage,
  ReadIndexReplyMessage,
  SnapshotMessage,
  TimeoutNowMessage,
  TransferLeaderMessage,
  VoteMessage,
  VoteReplyMessage,
} from './message.js';
export type { RaftOptions } from './options.js';
export { type ProposeResult, RawNode } from './raw-node.js';
export type { Persist, ReadState, Ready } from './ready.js';
export type { FollowerStatus, RaftStatus } from './status.js';
export {
  type ConfState,
  type Entry,
  type EntryKind,
  type HardState,
  type LogIndex,
  NO_NODE,
  type NodeId,
  type Role,
  type Snapshot,
  type SnapshotMeta,
  type SoftState,
  type Term,
} from './types.js';
