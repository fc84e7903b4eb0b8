import { ConditionalPutView, PutRequestView } from '@kontiki/proto';
import { checkConditionalPutViewPermission, checkPutViewPermission } from '@kontiki/rules';
import { costOfKey } from '../apply/quota.js';
import type { Waiter } from '../apply/waiter.js';
import type { Parts } from '../member-parts.js';
import { checkMemory } from './check-memory.js';
import { checkQuota } from './check-quota.js';
import type { FastPath, UnaryCall } from './service.js';

/**
 * Fast paths for simple puts, and for puts on the condition that a key has a certain mod revision. The encoded request
 * is checked and proposed without decoding it. The regular handler handles all other requests.
 */
export function writeFastPaths(
  member: Parts<'consensus' | 'quota' | 'autopilot' | 'memory' | 'store' | 'leases'>,
  waiterOf: (call: UnaryCall) => Waiter,
): { readonly put: FastPath; readonly txn: FastPath } {
  const put = new PutRequestView();
  const txn = new ConditionalPutView();
  const checkMemoryOf = ({ keyStart, keyEnd, lease }: PutRequestView, message: Uint8Array): void =>
    checkMemory(member, [{ key: message.subarray(keyStart, keyEnd), lease }]);
  return {
    put: {
      matches: (message) => put.read(message, 0, message.length) && hasKey(put),
      rule(caller, message) {
        put.read(message, 0, message.length);
        checkPutViewPermission(caller, put, message);
      },
      handle(call) {
        checkQuota(member, costOf(put));
        if (member.memory?.isLow) checkMemoryOf(put, call.message);
        member.consensus.submit('put', call.message, waiterOf(call), call.by);
      },
    },
    txn: {
      matches: (message) => txn.read(message, 0, message.length) && hasKey(txn) && hasKey(txn.put),
      rule(caller, message) {
        txn.read(message, 0, message.length);
        caller.mustBeKnown();
        checkConditionalPutViewPermission(caller, txn, message);
      },
      handle(call) {
        checkQuota(member, costOf(txn.put));
        if (member.memory?.isLow) checkMemoryOf(txn.put, call.message);
        member.consensus.submit('txn', call.message, waiterOf(call), call.by);
      },
    },
  };
}

function hasKey({ keyStart, keyEnd }: { readonly keyStart: number; readonly keyEnd: number }): boolean {
  return keyStart < keyEnd;
}

function costOf({ keyStart, keyEnd, valueStart, valueEnd }: PutRequestView): number {
  return costOfKey(keyEnd - keyStart + valueEnd - valueStart);
}
