import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { NO_FIELDS, type Waiter } from '../apply/waiter.js';
import { ProposalWindow } from './proposal-window.js';

const MAX_BYTES = 10;
const TIMEOUT_MS = 300;

const steps = fc.array(
  fc.record({
    kind: fc.constantFrom('submit', 'submit', 'apply', 'fail', 'cancel', 'wait'),
    number: fc.integer({ min: 1, max: 12 }),
  }),
  { size: 'medium' },
);

interface Operation extends Waiter {
  readonly id: number;
  readonly bytes: number;
  readonly sinceMs: number;
  isCancelled: boolean;
  counted?: Waiter;
}

/** The same rules, with lists that are searched at each step. */
class NaiveWindow {
  proposed: Operation[] = [];
  waiting: Operation[] = [];
  events: string[] = [];

  fill() {
    const fits = ({ bytes }: Operation) => this.proposed.reduce((sum, each) => sum + each.bytes, bytes) <= MAX_BYTES;
    while (this.waiting.length > 0 && (this.proposed.length === 0 || fits(this.waiting[0]!))) {
      this.proposed.push(this.waiting.shift()!);
      this.events.push(`proposed ${this.proposed.at(-1)!.id}`);
    }
  }

  expire(nowMs: number) {
    const isOver = ({ isCancelled, sinceMs }: Operation) => isCancelled || nowMs >= sinceMs + TIMEOUT_MS;
    for (const { id } of this.waiting.filter(isOver)) this.events.push(`timeout ${id}`);
    this.waiting = this.waiting.filter((each) => !isOver(each));
  }
}

it('operations are proposed in order when they fit, and those that nobody waits for count until their outcome', async () => {
  await fc.assert(
    fc.property(steps, async (all) => {
      const clock = new ManualClock();
      const limits = { maxBytes: 3 * MAX_BYTES, members: () => 3, timeoutMs: TIMEOUT_MS };
      const window = new ProposalWindow({ ...limits, clock, timeoutError: () => 'timeout' });
      const [naive, operations, events] = [new NaiveWindow(), [] as Operation[], [] as string[]];
      for (const { kind, number } of all) {
        if (kind === 'submit') {
          const id = operations.length;
          const operation: Operation = {
            id,
            bytes: number,
            sinceMs: clock.monotonic(),
            isCancelled: false,
            applied: () => events.push(`apply ${id}`),
            failed: (error) => events.push(`${error} ${id}`),
          };
          operations.push(operation);
          naive.waiting.push(operation);
          const body = new Uint8Array(number).fill(id);
          window.submit(body, operation, (bytes, counted) => {
            events.push(`proposed ${bytes[0]}`);
            operation.counted = counted;
          });
          body.fill(255);
        } else if (kind === 'wait') {
          await clock.advance(100);
          naive.expire(clock.monotonic());
        } else if (kind === 'cancel' && operations.length > 0) {
          const operation = operations[number % operations.length]!;
          operation.isCancelled = true;
          expect(operation.counted?.isCancelled).not.toBe(false);
        } else if (kind !== 'cancel' && naive.proposed.length > 0) {
          const { id, counted } = naive.proposed.splice(number % naive.proposed.length, 1)[0]!;
          naive.events.push(`${kind} ${id}`);
          if (kind === 'apply') counted!.applied(1, NO_FIELDS);
          else counted!.failed(kind);
        }
        naive.fill();
        expect(events.splice(0).sort()).toEqual(naive.events.splice(0).sort());
        expect(window.waiting).toBe(naive.waiting.length);
      }
    }),
  );
});
