import { expect, it } from 'vitest';
import { guardCallbacks } from '../index.js';

class Total {
  value = 0;
  add(amount = 1): number {
    if (amount < 0) throw new Error(`cannot add ${amount}`);
    this.value += amount;
    return this.value;
  }
}

it('calls the callbacks on their object, and reports only the first exception', () => {
  const total = new Total();
  const errors: unknown[] = [];
  const guarded = guardCallbacks<Pick<Total, 'add'>>(total, ['add'], (error) => errors.push(error));
  expect([guarded.add(2), guarded.add(-1), guarded.add(-2), guarded.add()]).toEqual([2, undefined, undefined, 3]);
  expect(errors).toEqual([new Error('cannot add -1')]);
});

it('ignores exceptions of the report, and keeps absent callbacks absent', () => {
  const callbacks: { add(amount: number): unknown; set?(value: number): void } = new Total();
  const guarded = guardCallbacks(callbacks, ['add', 'set'], () => {
    throw new Error('no logger');
  });
  expect(guarded.add(-1)).toBeUndefined();
  expect(guarded.set).toBeUndefined();
});
