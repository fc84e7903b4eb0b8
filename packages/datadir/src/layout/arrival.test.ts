import { expect, it } from 'vitest';
import { findLast, isWrittenBetween } from './arrival.js';

/** The times of the database and the log of each set, by which set is later; `-` for interleaved ones. */
const ORDERS: Record<string, number[]> = { K: [3, 4, 1, 2], E: [1, 2, 3, 4], '-': [2, 4, 1, 3] };

// Modified, changed, created.
it.each([
  ['cp -r of etcd, or etcd has run since', 'EEE', 'earlier'],
  ['cp -a of etcd', 'KEE', 'earlier'],
  ['etcd has run, then chown -R', 'E-E', 'earlier'],
  ['cp -a of Kontiki', 'EKK', 'current'],
  ['cp -r of Kontiki over its own files', 'KKE', 'current'],
  ['cp -a of a folder with both', 'K--', 'current'],
  ['cp -a of a folder with both, over the member', 'K-E', undefined],
  ['cp -r of a folder with both, over the member', '--E', undefined],
  ['etcd has run, then chown of the files of Kontiki', 'EKE', undefined],
  ['mv of etcd, then chown -R', 'K-K', undefined],
])('%s', (_, orders, last) => {
  const [modified, changed, created] = [...orders].map((order) => ORDERS[order]!);
  const parts = [0, 1, 2, 3].map((i) => ({ modified: modified![i]!, changed: changed![i]!, created: created![i]! }));
  expect(findLast({ current: parts.slice(0, 2), earlier: parts.slice(2) })).toBe(last);
});

it('cp -a of etcd over the placeholder, which keeps its time of creation', () => {
  const times = (modified: number, changed: number, created: number) => ({ modified, changed, created });
  const current = [times(5, 5, 3), times(6, 6, 3)];
  expect(findLast({ current, earlier: [times(1, 7, 7), times(2, 8, 3)] })).toBe('earlier');
});

it.each([
  ['cp -an of etcd', [1, 2, 3, 4, 5], true],
  ['cp -rn of etcd', [4, 5, 1, 2, 3], false],
  ['cp -r of a folder with both, the databases first', [1, 3, 4, 2, 5], false],
  ['cp -r of a folder with both, the logs first', [4, 1, 2, 5, 3], false],
])('the placeholder after %s', (_, order, isBetween) => {
  const parts = order.map((modified) => ({ modified, changed: 0, created: 0 }));
  expect(isWrittenBetween({ earlier: parts.slice(0, 2), current: parts.slice(3) }, parts[2])).toBe(isBetween);
  expect(isWrittenBetween({ earlier: parts.slice(0, 2), current: parts.slice(3) }, undefined)).toBe(false);
});
