/**
 * `startTestMember`: a real member in a test suite.
 *
 * Parts of the server for simulations: its raft log on a write-ahead log, leadership, read barrier and leader tasks. For
 * fuzzing: the parsers of gateway bodies and of streams from other members.
 *
 * @packageDocumentation
 */

export {
  type BootstrapOptions,
  type Bootstrapped,
  bootstrap,
  checkRecord,
  DataDirError,
  type InitialClusterState,
  type Metadata,
  RaftLog,
  RaftLogError,
  type RecoveredRaftLog,
  recoverRaftLog,
  type SnapshotMark,
} from '@kontiki/datadir';
export { AppendDecoder, AppendEncoder, MessageDecoder, MessageEncoder, PeerError } from '@kontiki/rafthttp';
export { ManualClock } from '@kontiki/std/testing';
export { LeaderTasks } from '../consensus/leader-tasks.js';
export { Leadership } from '../consensus/leadership.js';
export { ReadBarrier } from '../consensus/read-barrier.js';
export { parseRequests } from '../gateway/parse-requests.js';
export { startTestMember, type TestMember } from './test-member.js';
