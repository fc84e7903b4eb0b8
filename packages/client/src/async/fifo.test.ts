import { SeededRandom } from '@kontiki/std';
import { expect, it } from 'vitest';
import { Fifo } from './fifo.js';

it('is like an array', () => {
  const random = new SeededRandom(1);
  const fifo = new Fifo<number>();
  const array: number[] = [];
  for (let i = 0; i < 2_000; i++) {
    const step = random.int(100);
    if (step === 0) {
      fifo.clear();
      array.length = 0;
    } else if (step < 55) {
      fifo.push(i);
      array.push(i);
    } else expect(fifo.shift()).toBe(array.shift());
    expect(fifo.size).toBe(array.length);
  }
});
