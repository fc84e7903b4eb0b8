/**
 * A replicated database that extends `AbstractLevel`. Needs the packages `abstract-level` and `@kontiki/wal`.
 *
 * @packageDocumentation
 */
export { type ReplicatedChange, ReplicatedLevel, type ReplicatedLevelOptions } from './replicated-level.js';
