/**
 * Shared basics of the Kontiki packages: ports (clock, randomness, files, logs, metrics) and data structures.
 * This entry point runs in any JavaScript environment; the adapters for Node are in `@kontiki/std/node`.
 *
 * @packageDocumentation
 */

export { addAbortListener, removeAbortListener, untilAborted } from './abort-listeners.js';
export { failAtExit } from './adapters/fail-at-exit.js';
export { warnOnce } from './adapters/warn-once.js';
export {
  ArgumentChecker,
  findUnknownOption,
  namesOf,
  type OptionNames,
  type OptionTable,
  type Remedy,
} from './argument-checker.js';
export { AssertionError, assert, unreachable } from './assert.js';
export type { AsyncClosable } from './async-dispose.js';
export {
  checkBytes,
  compare,
  concat,
  copy,
  EMPTY,
  equals,
  fromLatin1,
  prefixEnd,
  printable,
  putLatin1,
  readUint32,
  toLatin1,
  viewOf,
  writeUint32,
} from './bytes.js';
export { checkOptionNames, checkOptions } from './check-options.js';
export type { Clock, Timer } from './clock.js';
export { crc32c } from './crc32c.js';
export { Deferred } from './deferred.js';
export { durationProblem, formatDuration, parseDuration } from './duration.js';
export { editDistance } from './edit-distance.js';
export { FairQueue } from './fair-queue.js';
export {
  type DirectoryLock,
  DirectoryLockedError,
  type File,
  type FileSystem,
  type FileTimes,
  isNoSpace,
  type OpenFileOptions,
} from './file-system.js';
export { findMisspelt } from './find-misspelt.js';
export { guardCallbacks } from './guard-callbacks.js';
export { Heap } from './heap.js';
export { IntervalTree } from './interval-tree.js';
export {
  AMOUNT,
  BYTES,
  CALLBACK,
  CHECKED,
  CLOCK,
  COUNT,
  FILE_SYSTEM,
  FLAG,
  type Kind,
  type KindsOf,
  listOf,
  made,
  NAME,
  OBJECT,
  oneOf,
  orInfinity,
  PATH,
  POSITIVE,
  RANDOM,
  required,
  SIGNAL,
  secret,
  TEXT,
} from './kinds.js';
export { LargeMap, LargeSet } from './large-map.js';
export { type LogFields, type Logger, noopLogger } from './logger.js';
export { allocateWithMargins, withMargins } from './margins.js';
export { messageOf } from './message-of.js';
export { type Counter, type Gauge, type Histogram, noopCounter, noopGauge, noopHistogram } from './metrics.js';
export { PagedArray } from './paged-array.js';
export { PagedColumn } from './paged-column.js';
export { type Random, SeededRandom } from './random.js';
export { RangeRows, type RowRange } from './range-rows.js';
export { replaceFile } from './replace-file.js';
export { type Backoff, backoffMs, pause, type RetryOptions, retry } from './retry.js';
export { type Permit, type PermitOptions, Semaphore } from './semaphore.js';
export { type Synchronous, synchronous } from './synchronous.js';
export { growColumn, INITIAL_LENGTH, NO_ROW } from './typed-columns.js';
export { describeValue, hasTag, isBytes, isObject } from './value-types.js';
export {
  bigVarintSize,
  int64Of,
  MAX_VARINT_BYTES,
  uint64Of,
  VARINT_OVERFLOW,
  VARINT_TRUNCATED,
  VarintReader,
  varint64Size,
  varintSize,
  writeBigVarint,
  writeVarint,
  writeVarint64,
} from './varint.js';
export { type TreeLevel, walkTree } from './walk-tree.js';
export { Watermark } from './watermark.js';
export { withDefaults } from './with-defaults.js';
export { lockForWriter } from './writer-lock.js';
