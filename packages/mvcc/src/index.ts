/**
 * A multi-version key-value store with transactions, compaction and watch.
 * `@kontiki/mvcc/files` has the backend on files; `@kontiki/mvcc/testing` has one in memory, and tools to test others.
 *
 * @packageDocumentation
 */

export type {
  Backend,
  BackendContent,
  HistoryScanOptions,
  LongVersion,
  Records,
  SaveIndexOptions,
  ScanOptions,
  VersionCursor,
  VersionLog,
} from './backend/backend.js';
export { putRow, rowsOf, tablesOf } from './backend/rows.js';
export type { CachedReads } from './cached-reads.js';
export type { EncodedReads } from './encoded-reads.js';
export { MvccError, type MvccErrorCode } from './errors.js';
export type { HistoryHash } from './hash.js';
export type { MvccMetrics } from './metrics.js';
export type { MvccOptions, ReplaceOptions } from './options.js';
export type { PlannedReads, PlanReader } from './planned-reads.js';
export { all, between, from, fromEtcd, prefix, single } from './range.js';
export type { Scans } from './scans.js';
export { MvccStore } from './store.js';
export type { Compare } from './txn/compare.js';
export type { MeasuredRange, MeasureOptions } from './txn/measure-range.js';
export type { Selection } from './txn/plan.js';
export type { RangeItem } from './txn/range-cursor.js';
export type { Cursor, Steps } from './txn/steps.js';
export type {
  DeleteOp,
  Op,
  OpOutcome,
  OpResult,
  PlannedTxnResult,
  PutOp,
  RangeOp,
  Txn,
  TxnCheck,
  TxnOp,
  TxnResult,
} from './txn/txn.js';
export type { Change } from './txn/write.js';
export type {
  EncodedRangeResult,
  Event,
  Key,
  KeyRange,
  KeyValue,
  KvFields,
  PackedRangeResult,
  PauseRead,
  PinnedPartOptions,
  PinnedRevision,
  RangeOptions,
  RangePart,
  RangePartOptions,
  RangeRead,
  RangeResult,
  SortOrder,
  SortTarget,
  VisitKey,
} from './types.js';
export type { PrefixTotal, PrefixTotals } from './usage/prefix-totals.js';
export type { Amount, Usage, UsageEntry, UsageOptions } from './usage/types.js';
export type { EventItem } from './watch/event-cursor.js';
export type { PlannedEvents } from './watch/planned-events.js';
export type { WatchHubOptions, WatchStatus } from './watch/watch-hub.js';
export type { NumberedWatchers, WatchBatch, WatchConsumer, Watcher, WatchOptions } from './watch/watcher.js';
