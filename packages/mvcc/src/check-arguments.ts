/* Checks at run time what the types say. An option that is ignored would make a call read or change something else. */
import {
  AssertionError,
  assert,
  CLOCK,
  checkBytes,
  checkOptionNames,
  OBJECT,
  type OptionNames,
  required,
} from '@kontiki/std';
import type { MvccOptions, ReplaceOptions } from './options.js';
import { type Compare, checkTargetAndResult } from './txn/compare.js';
import type { DeleteOp, PutOp, RangeOp, Txn, TxnOp } from './txn/txn.js';
import type { RangeOptions } from './types.js';
import type { WatchHubOptions } from './watch/watch-hub.js';
import type { WatchOptions } from './watch/watcher.js';

const STORE: OptionNames<MvccOptions> = {
  backend: required(OBJECT),
  clock: required(CLOCK),
  logger: true,
  compactionBatchLimit: true,
  compactionPauseMs: true,
  compactionHashes: true,
  metrics: true,
  rangeCacheBytes: true,
  keyHeapBytes: true,
  watch: true,
  onAttached: true,
  attached: true,
  leaseOf: true,
  indexSaveVersions: true,
  indexSavePauseMs: true,
};
const WATCH_LIMITS: OptionNames<WatchHubOptions> = {
  bufferMaxEvents: true,
  bufferMaxBytes: true,
  backlogMaxBytes: true,
  batchMaxRevisions: true,
  batchMaxBytes: true,
  plannedDeletes: true,
  plannedBytes: true,
  recentMaxEvents: true,
  recentMaxBytes: true,
  joinWithinRevisions: true,
  turnMaxChanges: true,
  turnMaxDeliveries: true,
};
const RANGE: OptionNames<RangeOptions> = {
  revision: true,
  limit: true,
  sortOrder: true,
  sortTarget: true,
  keysOnly: true,
  countOnly: true,
  minModRevision: true,
  maxModRevision: true,
  minCreateRevision: true,
  maxCreateRevision: true,
};
const WATCH: OptionNames<WatchOptions> = {
  range: true,
  startRevision: true,
  prevKv: true,
  filters: true,
  consumer: true,
};
const TXN: OptionNames<Txn> = { compares: true, success: true, failure: true };
const COMPARE: OptionNames<Compare> = {
  range: true,
  target: true,
  result: true,
  number: true,
  value: true,
  lease: true,
};
const OPERATIONS: {
  readonly range: OptionNames<RangeOp>;
  readonly put: OptionNames<PutOp>;
  readonly delete: OptionNames<DeleteOp>;
  readonly txn: OptionNames<TxnOp>;
} = {
  range: { kind: true, range: true, options: true },
  put: { kind: true, key: true, value: true, lease: true, prevKv: true, ignoreValue: true, ignoreLease: true },
  delete: { kind: true, range: true, prevKv: true },
  txn: { kind: true, txn: true },
};
export const LEASE_OPTION: Readonly<Record<string, true>> = { lease: true };
export const HASH_OPTIONS: Readonly<Record<string, true>> = { asCompaction: true, ignoreStored: true, pause: true };
export const REPLACE_OPTIONS: OptionNames<ReplaceOptions> = {
  onAttached: true,
  onSwitch: true,
  releaseFirst: true,
  signal: true,
};

const OPERANDS = ['number', 'value', 'lease'] as const;
const SORT_ORDERS: readonly string[] = ['none', 'ascend', 'descend'];
const SORT_TARGETS: readonly string[] = ['key', 'version', 'create', 'mod', 'value'];

export function checkStoreOptions(options: MvccOptions): void {
  checkOptionNames('MvccStore.open', options, STORE);
  checkOptionNames('watch of MvccStore.open', options.watch, WATCH_LIMITS);
}

/** A server calls this for every put, so the usual options do not reach the general check. */
export function checkPutOptions(options: object): void {
  let isUsual = typeof options === 'object';
  for (const name in options) isUsual &&= name === 'lease';
  if (!isUsual) checkOptionNames('put', options, LEASE_OPTION);
}

export function checkRangeOptions(options: RangeOptions = {}): void {
  checkOptionNames('a range', options, RANGE);
  const { sortOrder = 'none', sortTarget = 'key' } = options;
  assert(SORT_ORDERS.includes(sortOrder), 'sortOrder must be none, ascend or descend');
  assert(SORT_TARGETS.includes(sortTarget), 'sortTarget must be key, version, create, mod or value');
}

export function checkWatchOptions(options: WatchOptions): void {
  assert(typeof options === 'object' && options !== null, 'watch needs an object with the option range');
  checkOptionNames('watch', options, WATCH);
  const { filters = [] } = options;
  assert(
    Array.isArray(filters) && filters.every((type) => type === 'put' || type === 'delete'),
    "filters must be an array of the types to leave out: 'put' or 'delete'",
  );
}

/** Checks both branches, so that a mistake shows before its branch is taken. Missing lists are reported by the run. */
export function checkTxnFields(txn: Txn): void {
  checkOptionNames('a transaction', txn, TXN);
  if (Array.isArray(txn?.compares)) for (const compare of txn.compares) checkCompare(compare);
  for (const branch of [txn?.success, txn?.failure]) {
    if (!Array.isArray(branch)) continue;
    for (const op of branch as Txn['success']) {
      assert(Object.hasOwn(OPERATIONS, op.kind), `a transaction has no such operation: ${op.kind}`);
      checkOptionNames('this kind of operation', op, OPERATIONS[op.kind]);
      if (op.kind === 'range') checkRangeOptions(op.options);
      else if (op.kind === 'txn') checkTxnFields(op.txn);
    }
  }
}

/** An absent operand counts as 0, so one under another name would make the comparison ask whether the key exists. */
function checkCompare(compare: Compare): void {
  checkOptionNames('a comparison', compare, COMPARE);
  checkTargetAndResult(compare);
  const { target, number, value } = compare;
  if (target === 'unknown') return;
  const own = target === 'value' || target === 'lease' ? target : 'number';
  const other = OPERANDS.find((name) => name !== own && compare[name] !== undefined);
  if (other !== undefined && compare[own] === undefined) {
    throw new AssertionError(`a comparison of ${target} takes its operand in the field ${own}, not in ${other}`);
  }
  assert(
    number === undefined || (typeof number === 'number' && !Number.isNaN(number)),
    'the number to compare with must be a number',
  );
  if (value !== undefined) checkBytes(value, 'the value to compare with');
}
