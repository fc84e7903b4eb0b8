import { rpc } from '@kontiki/proto';
import { expect, it } from 'vitest';
import { checkAlarm, checkPutsAfterDeletes } from './mixed-cluster.js';

const bytes = (text: string): Uint8Array => Buffer.from(text);
const deleteFrom = (key: string) =>
  rpc.RequestOp.create({ request: { $case: 'requestDeleteRange', value: { key: bytes(key), rangeEnd: bytes('\0') } } });
const put = (key: string, options: Partial<rpc.PutRequest> = { ignoreValue: true }) =>
  rpc.RequestOp.create({ request: { $case: 'requestPut', value: { key: bytes(key), ...options } } });
const txn = (success: rpc.RequestOp[], failure: rpc.RequestOp[] = []) => ({ compare: [], success, failure });
const nested = (value: rpc.TxnRequest): rpc.RequestOp => ({ request: { $case: 'requestTxn', value } });

it.each([
  txn([deleteFrom('b'), put('b')]),
  txn([], [deleteFrom('x'), deleteFrom('b'), deleteFrom('y'), put('c', { ignoreLease: true })]),
  txn([nested(txn([deleteFrom('x')], [deleteFrom('b')])), put('c')]),
  txn([deleteFrom('b'), nested(txn([], [put('c')]))]),
])('refuses a put that may need a key that its transaction has deleted: case %#', (request) => {
  expect(() => checkPutsAfterDeletes(request)).toThrow('KeyNotFound');
});

it.each([
  txn([deleteFrom('b'), put('a')]),
  txn([deleteFrom('b'), put('c', {})]),
  txn([put('c'), deleteFrom('b')]),
  txn([deleteFrom('b')], [put('c')]),
  txn([nested(txn([deleteFrom('b')], [put('c')]))]),
])('accepts what etcd survives: case %#', (request) => {
  expect(() => checkPutsAfterDeletes(request)).not.toThrow();
});

it('an alarm of an unknown type cannot be raised, but one that etcd has raised can be cleared', () => {
  const request = (action: number, alarm: number) => ({ action, memberID: 1n, alarm }) as rpc.AlarmRequest;
  expect(() => checkAlarm(request(1, 3))).toThrow('unknown alarm type 3');
  for (const allowed of [request(2, 3), request(1, 1), request(1, 2)]) expect(() => checkAlarm(allowed)).not.toThrow();
});
