import type { Socket } from 'node:net';
import { Writable } from 'node:stream';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { BlockPool, Output } from '../frames/output.js';
import { Budget } from '../limits/guards.js';
import { SerialWriter } from './serial-writer.js';

/** A writer whose socket reads the bytes of a write only when it accepts it: at once, or with `accept`. */
function setUp(tlsBuffers?: Budget) {
  const pool = new BlockPool();
  const output = new Output(pool);
  const state = { isFull: true, writes: [] as Buffer[], accept: () => {} };
  const socket = new Writable({
    writev(chunks, done) {
      state.accept = () => {
        state.accept = () => {};
        state.writes.push(Buffer.concat(chunks.map(({ chunk }) => chunk)));
        done();
      };
      if (!state.isFull) state.accept();
    },
  });
  const writer = new SerialWriter(socket as Socket, { pool, tlsBuffers, onWritten: () => void writer.write(output) });
  const send = (bytes: Buffer): void => {
    if (bytes.length > 4096) output.appendUncopied(bytes);
    else {
      const at = output.reserve(bytes.length);
      output.at = at + bytes.copy(output.block, at);
    }
    writer.write(output);
  };
  const acceptAll = (): void => {
    while (writer.unsentBytes > 0) state.accept();
  };
  return { state, writer, send, acceptAll };
}

it('the socket gets all bytes in order, whenever it accepts them', () =>
  fc.assert(
    fc.property(
      fc.constantFrom(undefined, 0, 2 ** 22),
      fc.array(fc.record({ length: fc.constantFrom(1, 4000, 16_000, 70_000), isFull: fc.boolean() })),
      async (budgetBytes, steps) => {
        const { state, send, acceptAll } = setUp(budgetBytes === undefined ? undefined : new Budget(budgetBytes));
        const parts = steps.map(({ length }, at) => Buffer.alloc(length, `${at},`));
        for (const [at, { isFull }] of steps.entries()) {
          state.isFull = isFull;
          if (!isFull) state.accept();
          send(parts[at]!);
          // Node calls back in order, before the next event.
          await new Promise(process.nextTick);
        }
        state.isFull = true;
        acceptAll();
        expect(Buffer.concat(state.writes).equals(Buffer.concat(parts))).toBe(true);
      },
    ),
  ));

it('short outputs for a full socket share their blocks', () => {
  const { state, send, writer } = setUp();
  for (let i = 0; i < 1000; i++) send(Buffer.alloc(10));
  expect(writer.unsentBytes).toBe(10);
  state.accept();
  state.accept();
  expect(state.writes.map(({ length }) => length)).toEqual([10, 9990]);
});

it('the longest writes of TLS sockets stay within their budget, of which half is left for busy ones', () => {
  const budget = new Budget(2 ** 23);
  const longestWrite = (bytes: number) => {
    const { state, writer, send, acceptAll } = setUp(budget);
    send(Buffer.alloc(bytes));
    acceptAll();
    return { writer, bytes: Math.max(...state.writes.map(({ length }) => length)) };
  };
  const many = Array.from({ length: 100 }, () => longestWrite(500_000));
  expect([many[0]!.bytes, many[99]!.bytes]).toEqual([256_000, 16_000]);
  const busy = longestWrite(20_000_000);
  expect([busy.bytes, budget.exhausted]).toEqual([256_000, false]);
  for (const { writer } of [...many, busy]) writer.close();
  expect(budget.used).toBe(0);
});
