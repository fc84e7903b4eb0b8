import { expect, it } from 'vitest';
import { takeTurns } from './turns.js';

it('loads take turns in alternating order, and each gets the sum of its own', async () => {
  const order: string[] = [];
  const load = (name: string, ...turns: [count: number, seconds: number, latency: number, cores: number][]) => ({
    async run() {
      order.push(name);
      const [count, seconds, latency, generatorCores] = turns.shift()!;
      return { work: { count, seconds, latenciesMs: [latency] }, generatorCores };
    },
  });
  const a = load('a', [10, 1, 30, 1], [20, 1, 4, 1], [30, 2, 100, 0]);
  const b = load('b', [1, 1, 3, 0], [1, 1, 2, 0], [1, 1, 1, 0]);
  expect(await takeTurns([a, b], 3)).toEqual([
    { work: { count: 60, seconds: 4, latenciesMs: Float64Array.of(4, 30, 100) }, generatorCores: 0.5 },
    { work: { count: 3, seconds: 3, latenciesMs: Float64Array.of(1, 2, 3) }, generatorCores: 0 },
  ]);
  expect(order.join('')).toBe('abbaab');
});
