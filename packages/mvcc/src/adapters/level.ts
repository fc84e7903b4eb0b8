/**
 * A Backend that stores everything in an `abstract-level` database: LevelDB on Node, IndexedDB in browsers.
 *
 * @packageDocumentation
 */
export { LevelBackend, type LevelBackendOptions, openLevelBackend } from './level-backend.js';
export { portableClock } from './level-clock.js';
export type { LevelOperation } from './level-keys.js';
export type { LevelStorage } from './level-records.js';
