import { expect, it } from 'vitest';
import { keysTextOf } from './audit-deletes.js';

it.each([
  [['write a', 'read a'], 1, 'delete a read a'],
  [['write a', 'write b'], 2, 'delete a delete b'],
  [['write [a, b)'], 7, 'delete [a, b)'],
  [['write a'], 0, 'write a'],
  [['write old', 'write new'], 1, 'write/delete old write/delete new'],
  [['write [a, b)', 'write c'], 2, 'write/delete [a, b) write/delete c'],
])('shows %j of a transaction that deleted %i keys as "%s"', (keys, deleted, expected) => {
  expect(keysTextOf({ number: 1, time: '', method: 'KV/Txn', keys, deleted })).toBe(expected);
});
