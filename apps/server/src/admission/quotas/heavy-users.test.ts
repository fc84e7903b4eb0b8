import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { holdsTooMuch, type Supply } from './heavy-users.js';

const LIMIT = 1000;
const resources = fc.constantFrom('memory', 'database');

it('up to three leaks, in any order, leave room for writes', async () => {
  const bursts = fc.array(fc.tuple(fc.nat(2), fc.nat(LIMIT)));
  const property = fc.property(resources, fc.nat(0.9 * LIMIT), bursts, (resource, otherBytes, leaks) => {
    const held = [0, 0, 0];
    const roomBytes = (): number => held.reduce((room, bytes) => room - bytes, LIMIT - otherBytes);
    const supply = { resource, limitBytes: LIMIT, roomBytes, heaviestBytes: () => Math.max(...held) };
    for (const [user, count] of leaks)
      for (let i = 0; i < count && !holdsTooMuch(held[user]!, supply); i++) held[user]!++;
    expect(roomBytes()).toBeGreaterThan(0);
  });
  await fc.assert(property);
});

it.each([
  ['a light user, even the heaviest on a full member', 1, 1, 0, false],
  ['a heavy user while there is room', 400, 400, 500, false],
  ['the second heaviest user', 50, 400, 100, false],
  ['the heaviest user when room is short', 50, 50, 100, true],
])('decides on %s', (_, held, heaviest, room, isRefused) => {
  const supply = { limitBytes: LIMIT, roomBytes: () => room, heaviestBytes: () => heaviest };
  expect(holdsTooMuch(held, { resource: 'memory', ...supply })).toBe(isRefused);
});

it('a leak ends before memory is so short that the member slows down for everybody', async () => {
  const supplyAt = (usedBytes: number, held: number): Supply => ({
    resource: 'memory',
    limitBytes: LIMIT,
    roomBytes: () => 0.9 * LIMIT - usedBytes,
    spareBytes: () => 0.7 * LIMIT - usedBytes,
    heaviestBytes: () => held,
  });
  const property = fc.property(fc.nat(0.6 * LIMIT), (otherBytes) => {
    let held = 0;
    while (!holdsTooMuch(held, supplyAt(otherBytes + held, held))) held++;
    expect(otherBytes + held).toBeLessThan(0.7 * LIMIT);
  });
  await fc.assert(property);
  expect(holdsTooMuch(20, supplyAt(720, 20)), 'a user who is not the cause').toBe(false);
});
