/**
 * A replicated `level` database: `startRaftLevel` makes any `abstract-level` store the state of a member. Needs the package
 * `@kontiki/wal`, and `abstract-level` for the types.
 *
 * @packageDocumentation
 */
export type { Condition } from './encodings.js';
export type { RaftLevelOptions } from './level-member.js';
export {
  type BatchOperation,
  type BatchOptions,
  RaftLevel,
  type RangeOptions,
  startRaftLevel,
} from './raft-level.js';
export { RaftLevelIterator } from './raft-level-iterator.js';
export type { LevelStore } from './store-layout.js';
