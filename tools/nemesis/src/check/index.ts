/**
 * The parts that other tools use: the model of a store, the evidence, its checks, and functions that read both from a
 * server.
 *
 * @packageDocumentation
 */
export { checkHistory } from './check-history.js';
export { bytes, changeOf, endOf, entryOf } from './convert.js';
export type { Attempt, Commit, Evidence, Read, Snapshot, Violation } from './evidence.js';
export { currentRevision, readLog, readSnapshot } from './read-back.js';
export { apply, type Change, type Entry, printChange, printEntry, type State, type Write } from './store.js';
