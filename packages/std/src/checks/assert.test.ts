import { describe, expect, it } from 'vitest';
import { AssertionError, assert, unreachable } from './assert.js';

describe('assert', () => {
  it('throws an error with the message if the condition is false', () => {
    assert(true, 'never said');
    expect(() => assert(false, 'committed is not above last')).toThrow(AssertionError);
    expect(() => assert(false, 'committed is not above last')).toThrow('committed is not above last');
  });

  it('narrows types', () => {
    const value = 'x' as string | undefined;
    assert(value !== undefined, 'there');
    expect(value.length).toBe(1);
  });
});

describe('unreachable', () => {
  it('names the unexpected value', () => {
    expect(() => unreachable('purple' as never)).toThrow(new AssertionError('unreachable: purple'));
    expect(() => unreachable(7 as never, 'kind')).toThrow('kind: 7');
  });
});
