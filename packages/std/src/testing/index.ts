/**
 * Test tools for storage code: an in-memory file system with power cuts, full disks, errors and corruption, reproducible from a
 * seed.
 *
 * @packageDocumentation
 */

export { ManualClock } from './manual-clock.js';
export type { MemoryFile, PowerCutMode } from './memory-file.js';
export { type Hook, MemoryFileSystem, type Operation } from './memory-file-system.js';
export { MemoryTree, systemError } from './memory-tree.js';
