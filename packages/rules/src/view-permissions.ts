/**
 * The rules of `permissions.ts` for requests that are not decoded. Each function takes a view and the bytes that it has read, and makes
 * the same checks in the same order as the rule for the decoded request.
 */
import { single } from '@kontiki/mvcc';
import type { ConditionalPutView, GetRequestView, PutRequestView } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import type { Caller } from './permissions.js';

export function checkGetViewPermission(caller: Caller, get: GetRequestView, data: Uint8Array): void {
  caller.mustMay('read', single(toLatin1(data, get.keyStart, get.keyEnd)));
}

export function checkPutViewPermission(caller: Caller, put: PutRequestView, data: Uint8Array): void {
  const { keyStart, keyEnd, lease } = put;
  caller.mustMay('write', single(toLatin1(data, keyStart, keyEnd)));
  if (lease !== 0n) caller.mustMayWithLease('write', lease);
}

/** Checks the compare and both branches. */
export function checkConditionalPutViewPermission(caller: Caller, txn: ConditionalPutView, data: Uint8Array): void {
  const { keyStart, keyEnd, put, readKeyStart, readKeyEnd } = txn;
  caller.mustMay('read', single(toLatin1(data, keyStart, keyEnd)));
  checkPutViewPermission(caller, put, data);
  if (readKeyStart < readKeyEnd) caller.mustMay('read', single(toLatin1(data, readKeyStart, readKeyEnd)));
}
