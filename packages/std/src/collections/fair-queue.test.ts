import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FairQueue } from './fair-queue.js';

const BURST = 7;

/** Searches everything, every time. */
class ReferenceQueue {
  #waiting: { readonly client: string; readonly item: number }[] = [];
  /** When each client is due, in the order in which that was decided. */
  #known: { readonly client: string; readonly dueAt: number }[] = [];
  #now = 0;
  #taken = 0;

  add(client: string, item: number): void {
    if (this.#isIdle(client)) this.#decide(client, (dueAt) => Math.max(dueAt, this.#now - BURST));
    this.#waiting.push({ client, item });
  }

  take(): number | undefined {
    if (this.#waiting.length === 0) return undefined;
    const next = ++this.#taken % 8 === 0 ? this.#waiting[0]! : this.#next();
    this.#waiting.splice(this.#waiting.indexOf(next), 1);
    if (this.#waiting.length === 0) this.#known = [];
    else if (this.#isIdle(next.client)) this.#decide(next.client, (dueAt) => dueAt);
    return next.item;
  }

  charge(client: string, cost: number): void {
    if (this.#waiting.length > 0) this.#decide(client, (dueAt) => dueAt + cost);
  }

  #decide(client: string, change: (dueAt: number) => number): void {
    const known = this.#known.find((each) => each.client === client);
    this.#forget(client);
    this.#known.push({ client, dueAt: change(known?.dueAt ?? this.#now - BURST) });
  }

  #forget(client: string): void {
    this.#known = this.#known.filter((each) => each.client !== client);
  }

  #isIdle(client: string): boolean {
    return !this.#waiting.some((each) => each.client === client);
  }

  #next() {
    for (;;) {
      const times = this.#known.map(({ client, dueAt }) => dueAt + (this.#isIdle(client) ? BURST : 0));
      const first = Math.min(...times);
      this.#now = Math.max(this.#now, first);
      const { client } = this.#known[times.indexOf(first)]!;
      const next = this.#waiting.find((each) => each.client === client);
      if (next !== undefined) return next;
      this.#forget(client);
    }
  }
}

const client = fc.constantFrom('a', 'b', 'c', 'd');
const operation = fc.oneof(
  fc.record({ kind: fc.constant('add' as const), client }),
  fc.record({ kind: fc.constant('take' as const) }),
  fc.record({ kind: fc.constant('charge' as const), client, cost: fc.integer({ min: 0, max: 9 }) }),
);

describe('a fair queue', () => {
  it('returns items in the order of a naive model', () =>
    fc.assert(
      fc.property(fc.array(operation, { maxLength: 200 }), (operations) => {
        const queue = new FairQueue<string, number>(BURST);
        const reference = new ReferenceQueue();
        operations.forEach((each, item) => {
          if (each.kind === 'take') expect(queue.take()).toBe(reference.take());
          else if (each.kind === 'charge') {
            queue.charge(each.client, each.cost);
            reference.charge(each.client, each.cost);
          } else {
            queue.add(each.client, item);
            reference.add(each.client, item);
          }
        });
        while (queue.size > 0) expect(queue.take()).toBe(reference.take());
        expect(queue.take()).toBe(undefined);
      }),
    ));

  it('returns all items, those of a client in order', () =>
    fc.assert(
      fc.property(fc.array(fc.tuple(client, fc.nat(9)), { maxLength: 100 }), (items) => {
        const queue = new FairQueue<string, number>(BURST);
        items.forEach(([client], item) => {
          queue.add(client, item);
        });
        const taken = items.map(() => {
          const item = queue.take()!;
          queue.charge(...items[item]!);
          return item;
        });
        for (const client of ['a', 'b', 'c', 'd']) {
          const sent = items.flatMap((each, item) => (each[0] === client ? [item] : []));
          expect(taken.filter((item) => items[item]![0] === client)).toEqual(sent);
        }
      }),
    ));

  it('serves a client that was idle before those that were served meanwhile', () => {
    const queue = new FairQueue<number | string, number | string>(BURST);
    for (let i = 0; i < 1500; i++) queue.add(i % 500, i % 500);
    for (let i = 0; i < 750; i++) queue.charge(queue.take()!, 50);
    queue.add('quiet', 'quiet');
    // One of them may be the item that has waited longest.
    expect([queue.take(), queue.take()]).toContain('quiet');
  });

  it('tells whether a client has used much less than the others', () => {
    const queue = new FairQueue<string, string>(BURST);
    const serve = (client: string, cost: number) => {
      queue.add(client, client);
      while (queue.take() !== client) queue.add('busy', 'busy');
      queue.charge(client, cost);
    };
    queue.add('busy', 'busy');
    expect(queue.isFarBehind('busy')).toBe(false);
    expect(queue.isFarBehind('quiet')).toBe(true);
    serve('quiet', 1);
    expect(queue.isFarBehind('quiet')).toBe(true);
    serve('quiet', BURST);
    expect(queue.isFarBehind('quiet')).toBe(false);
    for (let i = 0; i < 3 * BURST; i++) {
      queue.add('busy', 'busy');
      queue.take();
      queue.charge('busy', 1);
    }
    expect(queue.isFarBehind('quiet')).toBe(true);
  });

  it('serves an old request although new clients come all the time', () =>
    fc.assert(
      fc.property(fc.nat(20), (ahead) => {
        const queue = new FairQueue<string, string>(BURST);
        for (let i = 0; i < ahead; i++) queue.add('old', 'ahead');
        queue.add('old', 'last');
        queue.charge('old', 1e9);
        const taken: (string | undefined)[] = [];
        for (let i = 0; i < 8 * (ahead + 1); i++) {
          queue.add(`new ${i}`, 'new');
          taken.push(queue.take());
        }
        expect(taken).toContain('last');
      }),
    ));
});
