/**
 * Test tools for programs built on Raft: a test of state machines, disks and a transport in memory, invariants to check
 * after every step, and test suites for implementations of `LogWriter` and `Transport`.
 *
 * @packageDocumentation
 */
export type { SuiteCase } from './check.js';
export { checkStateMachine } from './check-state-machine.js';
export { allInvariants } from './invariants/all.js';
export { CommittedIsFinal } from './invariants/committed-is-final.js';
export { CursorsInOrder } from './invariants/cursors-in-order.js';
export { ElectionSafety } from './invariants/election-safety.js';
export type { Invariant, MemberView } from './invariants/invariant.js';
export { LeaderCompleteness } from './invariants/leader-completeness.js';
export { LogMatching } from './invariants/log-matching.js';
export { StateMachineSafety } from './invariants/state-machine-safety.js';
export { type LogHarness, type LogUnderTest, logSuite } from './log-suite.js';
export { MemoryDisk } from './memory-disk.js';
export { MemoryHub, type Receiver } from './memory-hub.js';
export { type TransportHarness, type TransportUnderTest, transportSuite } from './transport-suite.js';
