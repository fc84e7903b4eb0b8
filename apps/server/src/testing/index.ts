/**
 * `startTestMember`: a real member in a test suite.
 *
 * Parts of the server for simulations: its raft log on a write-ahead log, leadership, read barrier and leader tasks. For
 * fuzzing: the parsers of gateway bodies and of streams from other members.
 *
 * @packageDocumentation
 */
export { type Founding, LeaderDuties, requestsIn } from '../deprecated.js';
export { parseRequests } from '../gateway/parse-requests.js';
export { LeaderTasks } from '../consensus/leader-tasks.js';
export { Leadership } from '../consensus/leadership.js';
export { ReadBarrier } from '../consensus/read-barrier.js';
export { PeerError } from '../../../../packages/rafthttp/src/errors.js';
export { MessageDecoder, MessageEncoder } from '../../../../packages/rafthttp/src/wire/message-stream.js';
export { AppendDecoder, AppendEncoder } from '../../../../packages/rafthttp/src/wire/msgappv2.js';
export { type BootstrapOptions, type Bootstrapped, bootstrap, type InitialClusterState } from '../../../../packages/datadir/src/log/open-log.js';
export { DataDirError } from '../../../../packages/datadir/src/layout/data-dir.js';
export { RaftLog, RaftLogError, type RecoveredRaftLog, recoverRaftLog } from '../../../../packages/datadir/src/log/raft-log.js';
export { checkRecord, type Metadata, type SnapshotMark } from '../../../../packages/datadir/src/log/raft-records.js';
export { ManualClock } from '../../../../packages/std/src/testing/manual-clock.js';
export { startTestMember, type TestMember } from './test-member.js';
