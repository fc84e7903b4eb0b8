import { expect, it } from 'vitest';
import { type Synchronous, synchronous } from './synchronous.js';

it.each([undefined, null, 0, 'text', [], {}])('passes on the result %o', (result) => {
  expect(synchronous(result, 'callback')).toBe(result);
});

it('names the callback that has returned a promise', () => {
  expect(() => synchronous(Promise.resolve(), 'save', 'wait')).toThrow(
    new TypeError('save must be synchronous, but has returned a promise: wait'),
  );
});

it('the type accepts a callback with any result but a promise', () => {
  const callbacks: (() => Synchronous<void>)[] = [
    () => {},
    () => [0].push(1),
    () => new Map().set(1, 2),
    // @ts-expect-error
    async () => {},
  ];
  expect(callbacks).toHaveLength(4);
});
