/**
 * A replicated `level` database: `startRaftLevel` makes any `abstract-level` store the state of a member. Needs the package
 * `@kontiki/wal`, and `abstract-level` for the types.
 *
 * @packageDocumentation
 */
export type { LevelStore } from './level-state-machine.js';
export {
  type BatchOperation,
  type BatchOptions,
  type Condition,
  RaftLevel,
  type RaftLevelOptions,
  type RangeOptions,
  startRaftLevel,
} from './raft-level.js';
export { RaftLevelIterator } from './raft-level-iterator.js';
