/**
 * Validation of requests before they are proposed: etcd's checks, in etcd's order, with etcd's errors. They are independent of the
 * state.
 */
import { rpc } from '@kontiki/proto';
import { RangeRows, toLatin1 } from '@kontiki/std';
import { RequestError } from './request-error.js';

const LAST_SORT_ORDER = 2;
const LAST_SORT_TARGET = 4;

export function checkRange(request: rpc.RangeRequest): void {
  if (request.key.length === 0) throw new RequestError('EmptyKey');
  if (!isWithin(request.sortOrder, LAST_SORT_ORDER) || !isWithin(request.sortTarget, LAST_SORT_TARGET)) {
    throw new RequestError('InvalidSortOption');
  }
}

/** Rejects options that a streamed range does not support, because they require the complete result. */
export function checkRangeStream(request: rpc.RangeRequest): void {
  checkRange(request);
  const { sortTarget, sortOrder } = request;
  const { NONE, ASCEND } = rpc.RangeRequest_SortOrder;
  // A target without an order passes, as in etcd.
  if (sortOrder !== NONE && (sortOrder !== ASCEND || sortTarget !== rpc.RangeRequest_SortTarget.KEY)) {
    throw new RequestError('RangeStreamSorted');
  }
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = request;
  if ([minModRevision, maxModRevision, minCreateRevision, maxCreateRevision].some((bound) => bound !== 0)) {
    throw new RequestError('RangeStreamFiltered');
  }
}

export function checkPut(request: rpc.PutRequest): void {
  if (request.key.length === 0) throw new RequestError('EmptyKey');
  if (request.ignoreValue && request.value.length > 0) throw new RequestError('ValueProvided');
  if (request.ignoreLease && request.lease !== 0n) throw new RequestError('LeaseProvided');
}

export function checkDelete(request: rpc.DeleteRangeRequest): void {
  if (request.key.length === 0) throw new RequestError('EmptyKey');
}

/** @param maxOps maximum length of each list of a transaction; a nested one gets the remainder of its parent */
export function checkTxn(request: rpc.TxnRequest, maxOps: number): void {
  checkShape(request, maxOps);
  if (!isSingle(request.success)) checkBranch(request.success);
  if (!isSingle(request.failure)) checkBranch(request.failure);
}

/** Whether there is at most one operation, so that no conflict is possible. */
function isSingle(ops: readonly rpc.RequestOp[]): boolean {
  return ops.length < 2 && ops[0]?.request?.$case !== 'requestTxn';
}

function checkShape(request: rpc.TxnRequest, maxOps: number): void {
  const longest = Math.max(request.compare.length, request.success.length, request.failure.length);
  if (longest > maxOps) throw new RequestError('TooManyOps');
  for (const compare of request.compare) {
    if (compare.key.length === 0) throw new RequestError('EmptyKey');
  }
  for (const op of request.success) checkOp(op, maxOps - longest);
  for (const op of request.failure) checkOp(op, maxOps - longest);
}

function checkOp(op: rpc.RequestOp, maxOps: number): void {
  switch (op.request?.$case) {
    case 'requestRange':
      return checkRange(op.request.value);
    case 'requestPut':
      return checkPut(op.request.value);
    case 'requestDeleteRange':
      return checkDelete(op.request.value);
    case 'requestTxn':
      return checkShape(op.request.value, maxOps);
    case undefined:
      // The error of etcd for an operation without a type.
      throw new RequestError('KeyNotFound');
  }
}

/** Keys that are put and ranges that are deleted in a branch, including nested transactions. */
interface BranchWrites {
  readonly puts: Set<string>;
  readonly deletes: Deletes;
}

/**
 * Rejects branches that may put a key twice, or put and delete it.
 *
 * The order of the checks is etcd's: each nested transaction is checked against the deletes of this level and of *earlier* siblings,
 * so `[put a] [delete a]` as siblings is valid and the reverse is not. Both branches of a nested transaction may put the same key,
 * because only one of them runs.
 */
function checkBranch(ops: readonly rpc.RequestOp[]): BranchWrites {
  const deletes = new Deletes();
  for (const { request } of ops) {
    if (request?.$case === 'requestDeleteRange')
      deletes.add(toLatin1(request.value.key), toLatin1(request.value.rangeEnd));
  }
  const puts = new Set<string>();
  const put = (key: string): void => {
    if (puts.has(key) || deletes.cover(key)) throw new RequestError('DuplicateKey');
    puts.add(key);
  };
  for (const { request } of ops) {
    if (request?.$case !== 'requestTxn') continue;
    const success = checkBranch(request.value.success);
    const failure = checkBranch(request.value.failure);
    for (const key of success.puts) put(key);
    for (const key of failure.puts) if (!success.puts.has(key)) put(key);
    deletes.addAll(success.deletes);
    deletes.addAll(failure.deletes);
  }
  for (const { request } of ops) {
    if (request?.$case === 'requestPut') put(toLatin1(request.value.key));
  }
  return { puts, deletes };
}

/** Deleted ranges. As in etcd's check, an end of one zero byte is not an open end here but a key before all others. */
class Deletes {
  readonly #points = new Set<string>();
  /** By index in the list, because a range may be deleted twice. Absent for most transactions. */
  #ranges: RangeRows | undefined;
  readonly #list: (readonly [start: string, end: string])[] = [];

  add(start: string, end: string): void {
    if (end === '') this.#points.add(start);
    else if (start < end) (this.#ranges ??= new RangeRows()).add(this.#list.length, { start, end, single: false });
    this.#list.push([start, end]);
  }

  addAll(others: Deletes): void {
    for (const [start, end] of others.#list) this.add(start, end);
  }

  cover(key: string): boolean {
    if (this.#list.length === 0) return false;
    if (this.#points.has(key)) return true;
    return this.#ranges !== undefined && this.#ranges.overlapping(key, `${key}\0`).length > 0;
  }
}

function isWithin(value: number, last: number): boolean {
  return value >= 0 && value <= last;
}
