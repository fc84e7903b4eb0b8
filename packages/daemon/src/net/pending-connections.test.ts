import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import { ManualClock } from '@kontiki/std/testing';
import { describe, expect, it } from 'vitest';
import { PendingConnections } from './pending-connections.js';

const LIMITS = { firstRequestTimeoutMs: 100, maxPendingPerAddress: 3, minPendingMs: 10, maxPending: 12 };

class FakeSocket extends EventEmitter {
  destroyed = false;
  constructor(readonly remoteAddress: string | undefined) {
    super();
  }
  destroy(): void {
    this.destroyed = true;
  }
}

function setUp() {
  const clock = new ManualClock();
  const pending = new PendingConnections(LIMITS, clock);
  const connect = (address: string | undefined, count = 1): FakeSocket[] =>
    Array.from({ length: count }, () => {
      const socket = new FakeSocket(address);
      pending.add(socket as unknown as Socket);
      return socket;
    });
  return { clock, pending, connect };
}

const closedCount = (sockets: readonly FakeSocket[]): number => sockets.filter(({ destroyed }) => destroyed).length;

describe('pending connections', () => {
  it('of one address are kept while some of them complete a request, but not while they only close', async () => {
    const { clock, pending, connect } = setUp();
    const [served, gone, ...others] = connect('10.0.0.1', 8);
    await clock.advance(20);
    pending.remove(served as unknown as Socket);
    connect('10.0.0.1');
    expect(closedCount(others)).toBe(0);
    await clock.advance(20);
    gone!.destroy();
    pending.remove(gone as unknown as Socket);
    connect('10.0.0.1');
    expect(closedCount(others)).toBe(5);
  });

  it('have the full timeout while there are few', async () => {
    const { clock, pending, connect } = setUp();
    const few = connect('10.0.0.1', 3);
    await clock.advance(99);
    expect(closedCount(few)).toBe(0);
    pending.remove(few[0] as unknown as Socket);
    await clock.advance(1);
    expect(few.map(({ destroyed }) => destroyed)).toEqual([false, true, true]);
  });

  it('of one address all get the minimum time if they arrive at once', async () => {
    const { clock, connect } = setUp();
    const sockets = connect('10.0.0.1', 11);
    expect(closedCount(sockets)).toBe(0);
    await clock.advance(10);
    connect('10.0.0.1');
    expect(closedCount(sockets)).toBe(9);
  });

  it('of one address are closed before those of other addresses', async () => {
    const { clock, connect } = setUp();
    const others = [...connect('10.0.0.2', 2), ...connect(undefined)];
    const many = connect('10.0.0.1', 3);
    for (let i = 0; i < 20; i++) {
      await clock.advance(3);
      many.push(...connect('10.0.0.1'));
    }
    expect(closedCount(others)).toBe(0);
    expect(many.length - closedCount(many)).toBeLessThanOrEqual(4);
  });

  it('of addresses with few stay open when there are too many in total', () => {
    const { pending, connect } = setUp();
    const few = [...connect('10.0.0.1'), ...connect('10.0.0.2', 2)];
    const many = Array.from({ length: 30 }, (_, i) => connect(`10.0.1.${i % 3}`)[0]!);
    expect([pending.size, closedCount(few), closedCount(many)]).toEqual([12, 0, 21]);
  });

  it('never exceed the limit in total', () => {
    const { pending, connect } = setUp();
    const all = Array.from({ length: 40 }, (_, i) => connect(`10.0.${i}.1`)[0]!);
    expect([pending.size, closedCount(all)]).toEqual([12, 28]);
    expect(all.slice(-12).every(({ destroyed }) => !destroyed)).toBe(true);
  });
});
