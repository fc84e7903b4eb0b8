import { expect, it } from 'vitest';
import { compressAll } from './compression.js';

it('compresses a bounded number of chunks at a time, and keeps their order', async () => {
  let [running, most] = [0, 0];
  const slowlyFirst = async (chunk: Uint8Array): Promise<Uint8Array> => {
    most = Math.max(most, ++running);
    for (let turns = 10 - chunk[0]!; turns > 0; turns--) await new Promise(setImmediate);
    running--;
    return chunk;
  };
  async function* chunks(): AsyncGenerator<Uint8Array> {
    for (let i = 0; i < 10; i++) yield Uint8Array.of(i);
  }
  const order: number[] = [];
  for await (const member of compressAll(chunks(), slowlyFirst)) order.push(member[0]!);
  expect(order).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
  expect(most).toBe(3);
});
