import { expect, it } from 'vitest';
import { LineFrames } from './line-frames.js';

it('a frame announces a length that does not fit 32 bits', () => {
  const frame = new LineFrames({ lineBytes: 2 ** 32 + 7 }).encode(Buffer.from('{'));
  expect(Buffer.from(frame).toString('hex')).toBe('817f00000001000000077b');
});
