import { expect, it } from 'vitest';
import { BodyBudget, BodyBuffer } from './body-buffer.js';

it('a body consists of its chunks, in at most twice their memory', () => {
  const budget = new BodyBudget(1_000_000);
  const body = new BodyBuffer(budget);
  const sent = Uint8Array.from({ length: 100_000 }, (_, i) => i % 251);
  for (const byte of sent) body.append(Uint8Array.of(byte));
  expect(Buffer.from(body.bytes).equals(sent)).toBe(true);
  expect(budget.bytes).toBeLessThanOrEqual(200_000);
  body.free();
  expect(budget.bytes).toBe(0);
});

it('a body of a known length takes at most four times what has arrived, and leaves little garbage', () => {
  const total = 1_100_000;
  const budget = new BodyBudget(total);
  const body = new BodyBuffer(budget);
  const sizes = new Set<number>();
  while (body.length < total) {
    expect(body.append(new Uint8Array(10_000), total)).toBe(true);
    expect(budget.bytes).toBeLessThanOrEqual(4 * body.length);
    sizes.add(budget.bytes);
  }
  expect([...sizes].reduce((sum, size) => sum + size)).toBeLessThan(1.4 * total);
});

it('a body that was taken is not kept, and counts until it is freed', () => {
  const budget = new BodyBudget(4096);
  const body = new BodyBuffer(budget);
  body.append(new Uint8Array(3000));
  expect([body.take().length, body.bytes.length, budget.bytes]).toEqual([3000, 0, 3000]);
  body.free();
  expect(budget.bytes).toBe(0);
});

it('bodies never exceed their common budget, and return their memory to it', () => {
  const budget = new BodyBudget(4096);
  const [first, second] = [new BodyBuffer(budget), new BodyBuffer(budget)];
  expect(first.append(new Uint8Array(3000))).toBe(true);
  expect(second.append(new Uint8Array(1500))).toBe(false);
  expect(second.length).toBe(0);
  first.free();
  expect(second.append(new Uint8Array(1500))).toBe(true);
});
