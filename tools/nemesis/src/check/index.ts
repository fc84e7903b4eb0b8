/** What scenarios share: the model of a store, the evidence, its checks, and functions that read it from a server. */
export { checkHistory } from './check-history.js';
export { checkWatches, eventOf } from './check-watches.js';
export { bytes, changeOf, entryOf, rangeOf } from './convert.js';
export type { Attempt, Commit, Read, Snapshot, Violation } from './evidence.js';
export { outdated } from './order.js';
export { appendChanges, currentRevision, readLog, readSnapshot, writtenValues } from './read-back.js';
export { stillOpen } from './revision-owners.js';
export { apply, type Change, type Entry, printChange, type State, type Write } from './store.js';
