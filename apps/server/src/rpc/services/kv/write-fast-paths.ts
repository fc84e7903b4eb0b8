import { ConditionalPutView, PutRequestView } from '@kontiki/proto';
import { checkConditionalPutViewPermission, checkPutViewPermission } from '@kontiki/rules';
import { isCanonicalConditionalPut, isCanonicalPut } from '../../../admission/canonical-form.js';
import type { WriteAdmission } from '../../../admission/write-admission.js';
import type { Waiter } from '../../../apply/waiter.js';
import type { FastPath, UnaryCall } from '../../service.js';

/**
 * Fast paths for simple puts, and for puts on the condition that a key has a certain mod revision. The encoded request
 * is checked and proposed without decoding it. The regular handler handles all other requests and encodings.
 */
export function writeFastPaths(
  admission: WriteAdmission,
  waiterOf: (call: UnaryCall) => Waiter,
): { readonly put: FastPath; readonly txn: FastPath } {
  const put = new PutRequestView();
  const txn = new ConditionalPutView();
  return {
    put: {
      matches: (message) => put.read(message, 0, message.length) && hasKey(put) && isCanonicalPut(put, message),
      rule(caller, message) {
        put.read(message, 0, message.length);
        checkPutViewPermission(caller, put, message);
      },
      handle: (call) => admission.encodedPut('put', put, call, waiterOf(call)),
    },
    txn: {
      matches: (message) =>
        txn.read(message, 0, message.length) &&
        hasKey(txn) &&
        hasKey(txn.put) &&
        isCanonicalConditionalPut(txn, message),
      rule(caller, message) {
        txn.read(message, 0, message.length);
        caller.mustBeKnown();
        checkConditionalPutViewPermission(caller, txn, message);
      },
      handle: (call) => admission.encodedPut('txn', txn.put, call, waiterOf(call)),
    },
  };
}

function hasKey({ keyStart, keyEnd }: { readonly keyStart: number; readonly keyEnd: number }): boolean {
  return keyStart < keyEnd;
}
