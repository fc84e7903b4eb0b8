/*
 * Recognizes simple writes whose bytes are exactly what our encoder would write, so that they can be logged as they are.
 *
 * Other encodings of the same request must not reach the log. For example, etcd 3.5 and 3.6 read a logged `range_end`
 * that is present but empty as "all keys from here on".
 */
import { bytesFieldBytes, type ConditionalPutView, type PutRequestView } from '@kontiki/proto';
import { CompareTag, TxnRequestTag } from '@kontiki/proto/tags';
import { bigVarintSize, varintSize } from '@kontiki/std';

/** The tag of a compare's target, and its value. */
const TARGET_BYTES = 2;

/** @param put  has read `message`, and has a key */
export function isCanonicalPut(put: PutRequestView, message: Uint8Array): boolean {
  return putBytes(put) === message.length && hasFieldsInOrder(put, 0);
}

/** @param txn  has read `message`, and has a key in its compare and in its put */
export function isCanonicalConditionalPut(txn: ConditionalPutView, message: Uint8Array): boolean {
  const keyBytes = bytesFieldBytes(txn.keyEnd - txn.keyStart);
  const compareBytes = TARGET_BYTES + keyBytes + 1 + varintSize(txn.revision);
  const compareEnd = bytesFieldBytes(compareBytes);
  const compareStart = compareEnd - compareBytes;
  const bytesOfPut = putBytes(txn.put);
  const successEnd = compareEnd + operationBytes(bytesOfPut);
  const readKeyBytes = txn.readKeyEnd - txn.readKeyStart;
  const failureBytes = readKeyBytes === 0 ? 0 : operationBytes(bytesFieldBytes(readKeyBytes));
  return (
    successEnd + failureBytes === message.length &&
    message[0] === TxnRequestTag.compare &&
    message[compareStart] === CompareTag.target &&
    txn.keyEnd === compareStart + TARGET_BYTES + keyBytes &&
    message[txn.keyEnd] === CompareTag.modRevision &&
    message[compareEnd] === TxnRequestTag.success &&
    hasFieldsInOrder(txn.put, successEnd - bytesOfPut)
  );
}

/** The shortest encoding. A message of this length has no repeated field, explicit default or padded number. */
function putBytes(put: PutRequestView): number {
  const { lease } = put;
  return bytesFieldBytes(put.keyEnd - put.keyStart) + valueBytes(put) + (lease === 0n ? 0 : 1 + bigVarintSize(lease));
}

function hasFieldsInOrder(put: PutRequestView, start: number): boolean {
  const { keyStart, keyEnd, valueStart, valueEnd } = put;
  if (keyEnd !== start + bytesFieldBytes(keyEnd - keyStart)) return false;
  return valueStart === valueEnd || valueEnd === keyEnd + valueBytes(put);
}

function valueBytes({ valueStart, valueEnd }: PutRequestView): number {
  return valueStart === valueEnd ? 0 : bytesFieldBytes(valueEnd - valueStart);
}

/** The field of a transaction that has an operation with a request of this length. */
function operationBytes(requestBytes: number): number {
  return bytesFieldBytes(bytesFieldBytes(requestBytes));
}
