import { encodeText } from '@kontiki/transfer';
import { expect, it } from 'vitest';
import type { KeyEvent } from '../../../api/key-store.js';
import { KeyHistory } from './key-history.js';

const event = (modRevision: number, type: 'put' | 'delete' = 'put'): KeyEvent => ({
  type,
  kv: { key: 'a', value: encodeText(`${modRevision}`), createRevision: 1, modRevision, version: 1, lease: '' },
});

it('has the newest version first, deletions included, and none twice', () => {
  const history = new KeyHistory(event(3).kv);
  history.add([event(3), event(5), event(8, 'delete')]);
  history.add([event(8, 'delete'), event(9)]);
  expect(history.versions.value.map(({ revision, value }) => [revision, value !== undefined])).toEqual([
    [9, true],
    [8, false],
    [5, true],
    [3, true],
  ]);
  expect(history.hasMore.value).toBe(false);
});

it('keeps the newest versions of a key that changes often', () => {
  const history = new KeyHistory(undefined);
  history.add(Array.from({ length: 1000 }, (_, i) => event(i + 2)));
  expect([history.versions.value.length, history.versions.value[0]!.revision]).toEqual([200, 1001]);
  expect(history.hasMore.value).toBe(true);
});
