/**
 * Shared basics of the Kontiki packages: ports (clock, randomness, files, logs, metrics) and data structures.
 * This entry point runs in any JavaScript environment; the adapters for Node are in `@kontiki/std/node`.
 *
 * @packageDocumentation
 */

export { failAtExit } from './adapters/fail-at-exit.js';
export { warnOnce } from './adapters/warn-once.js';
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
} from './bytes/bytes.js';
export { crc32c } from './bytes/crc32c.js';
export { allocateWithMargins, withMargins } from './bytes/margins.js';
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
} from './bytes/varint.js';
export {
  ArgumentChecker,
  findUnknownOption,
  namesOf,
  type OptionNames,
  type OptionTable,
  type Remedy,
} from './checks/argument-checker.js';
export { AssertionError, assert, unreachable } from './checks/assert.js';
export { checkOptionNames, checkOptions } from './checks/check-options.js';
export { guardCallbacks } from './checks/guard-callbacks.js';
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
} from './checks/kinds.js';
export { type Synchronous, synchronous } from './checks/synchronous.js';
export { describeValue, hasTag, isBytes, isObject } from './checks/value-types.js';
export { withDefaults } from './checks/with-defaults.js';
export { FairQueue } from './collections/fair-queue.js';
export { Heap } from './collections/heap.js';
export { IntervalTree } from './collections/interval-tree.js';
export { LargeMap, LargeSet } from './collections/large-map.js';
export { PagedArray } from './collections/paged-array.js';
export { PagedColumn } from './collections/paged-column.js';
export { RangeRows, type RowRange } from './collections/range-rows.js';
export { growColumn, INITIAL_LENGTH, NO_ROW } from './collections/typed-columns.js';
export { type TreeLevel, walkTree } from './collections/walk-tree.js';
export { addAbortListener, removeAbortListener, untilAborted } from './concurrency/abort-listeners.js';
export type { AsyncClosable } from './concurrency/async-dispose.js';
export { Deferred } from './concurrency/deferred.js';
export { type Backoff, backoffMs, pause, type RetryOptions, retry } from './concurrency/retry.js';
export { type Permit, type PermitOptions, Semaphore } from './concurrency/semaphore.js';
export { Watermark } from './concurrency/watermark.js';
export { replaceFile } from './files/replace-file.js';
export { lockForWriter } from './files/writer-lock.js';
export type { Clock, Timer } from './ports/clock.js';
export {
  type DirectoryLock,
  DirectoryLockedError,
  type File,
  type FileSystem,
  type FileTimes,
  isNoSpace,
  type OpenFileOptions,
} from './ports/file-system.js';
export { type LogFields, type Logger, noopLogger } from './ports/logger.js';
export { type Counter, type Gauge, type Histogram, noopCounter, noopGauge, noopHistogram } from './ports/metrics.js';
export { type Random, SeededRandom } from './ports/random.js';
export { durationProblem, formatDuration, parseDuration } from './text/duration.js';
export { editDistance } from './text/edit-distance.js';
export { findMisspelt } from './text/find-misspelt.js';
export { messageOf } from './text/message-of.js';
