/**
 * Tools for tests: a database file in memory, and reference implementations of reader and writer.
 *
 * @packageDocumentation
 */

export { MemoryPages } from './memory-pages.js';
export type { NaiveBucket } from './naive-model.js';
export { type NaivePage, readNaively } from './naive-reader.js';
export { type NaiveShape, writeNaively } from './naive-writer.js';
