import { AssertionError, Deferred, type Logger, noopLogger } from '@kontiki/std';
import { describe, expect, it } from 'vitest';
import { LeaseError, type LeaseErrorCode } from '../errors.js';
import { LeaseTable, type LeaseTableOptions } from '../lease-table.js';
import { ManualClock } from '../testing/manual-clock.js';
import type { LeaseCheckpoint, LeaseId } from '../types.js';
import { Lessor } from './lessor.js';
import type { LessorOptions } from './lessor-options.js';

/** A primary whose callbacks wait until the test settles them, in the order they were called. */
class Fixture {
  readonly clock = new ManualClock();
  readonly table: LeaseTable;
  readonly lessor: Lessor;
  readonly revokes: { id: LeaseId; call: Deferred<void> }[] = [];
  readonly checkpoints: { batch: readonly LeaseCheckpoint[]; call: Deferred<void> }[] = [];
  readonly warnings: string[] = [];

  constructor(options: Partial<LessorOptions> = {}, tableOptions: LeaseTableOptions = {}) {
    const logger: Logger = { ...noopLogger, warn: (message) => void this.warnings.push(message) };
    this.table = new LeaseTable(tableOptions);
    this.lessor = new Lessor({
      table: this.table,
      clock: this.clock,
      logger,
      onExpired: (id) => {
        const call = new Deferred<void>();
        this.revokes.push({ id, call });
        return call.promise;
      },
      onCheckpoint: (batch) => {
        const call = new Deferred<void>();
        this.checkpoints.push({ batch, call });
        return call.promise;
      },
      ...options,
    });
  }

  grant(id: LeaseId, ttlSeconds: number): void {
    this.table.grant(id, ttlSeconds, this.clock.monotonic());
  }

  /** Completes the oldest revoke. */
  async revoke(): Promise<LeaseId> {
    const { id, call } = this.revokes.shift()!;
    this.table.revoke(id);
    call.resolve();
    await this.clock.advance(0);
    return id;
  }

  /** Completes the oldest checkpoint. */
  async record(): Promise<readonly LeaseCheckpoint[]> {
    const { batch, call } = this.checkpoints.shift()!;
    for (const { id, remainingSeconds } of batch) this.table.checkpoint(id, remainingSeconds);
    call.resolve();
    await this.clock.advance(0);
    return batch;
  }

  /** The current state of a promise. */
  async fate(promise: Promise<unknown>): Promise<unknown> {
    let fate: unknown = 'waits';
    promise.then(
      (value) => (fate = value ?? 'done'),
      (error) => (fate = error instanceof LeaseError ? error.code : error),
    );
    await this.clock.advance(0);
    return fate;
  }
}

const code = (expected: LeaseErrorCode): object => expect.objectContaining({ code: expected });

describe('expiry', () => {
  it('is checked every half second, on a primary only', async () => {
    const on = new Fixture();
    on.lessor.demote();
    on.grant(1n, 1);
    await on.clock.advance(60_000);
    expect(on.revokes).toEqual([]);
    on.lessor.promote(1000);
    await on.clock.advance(1_999);
    expect(on.revokes).toEqual([]);
    await on.clock.advance(1);
    expect(on.revokes.map(({ id }) => id)).toEqual([1n]);
  });

  it('of a renewed lease is not proposed', async () => {
    const on = new Fixture();
    on.lessor.promote(0);
    on.grant(1n, 2);
    for (let i = 0; i < 100; i++) {
      await on.clock.advance(1_900);
      expect(await on.lessor.renew(1n)).toBe(2);
    }
    expect(on.revokes).toEqual([]);
    await on.clock.advance(2_000);
    expect(on.revokes).toHaveLength(1);
  });

  it('runs at most 16 revokes at once, and starts the next as one settles', async () => {
    const on = new Fixture();
    on.lessor.promote(0);
    for (let i = 1n; i <= 40n; i++) on.grant(i, 1);
    await on.clock.advance(1_000);
    expect(on.revokes).toHaveLength(16);
    await on.revoke();
    expect(on.revokes).toHaveLength(16);
    const order = [1n];
    while (on.revokes.length > 0) order.push(await on.revoke());
    expect(order).toEqual(Array.from({ length: 40 }, (_, i) => BigInt(i + 1)));
    expect(on.table.size).toBe(0);
  });

  it('queues at most 500 leases', async () => {
    const on = new Fixture({ onExpired: async (id) => void on.table.revoke(id) });
    on.lessor.promote(0);
    for (let i = 1n; i <= 1200n; i++) on.grant(i, 1);
    await on.clock.advance(1_000);
    expect(on.table.size).toBe(700);
    await on.clock.advance(500);
    expect(on.table.size).toBe(200);
    await on.clock.advance(500);
    expect(on.table.size).toBe(0);
  });

  it('queues no lease while the queue is full', async () => {
    const on = new Fixture({ maxRevokesPerCheck: 5, maxInFlight: 1 }, { retryMs: 1e9 });
    on.lessor.promote(0);
    for (let i = 1n; i <= 20n; i++) on.grant(i, 1);
    await on.clock.advance(10_000);
    // One runs and five wait; the other fourteen were never returned, so they are due immediately.
    expect(on.revokes.map(({ id }) => id)).toEqual([1n]);
    expect(on.table.due(10_000, 100)).toHaveLength(14);
  });

  it('skips leases that were revoked while queued', async () => {
    const on = new Fixture({ maxInFlight: 1 });
    on.lessor.promote(0);
    on.grant(1n, 1);
    on.grant(2n, 1);
    on.grant(3n, 1);
    await on.clock.advance(1_000);
    on.table.revoke(2n);
    await on.revoke();
    expect(on.revokes.map(({ id }) => id)).toEqual([3n]);
  });

  it('is retried after a failed revoke, with a warning', async () => {
    const on = new Fixture({}, { retryMs: 7000 });
    on.lessor.promote(0);
    on.grant(1n, 1);
    await on.clock.advance(1_000);
    on.revokes.shift()!.call.reject(new Error('no leader'));
    await on.clock.advance(6_999);
    expect(on.revokes).toEqual([]);
    expect(on.warnings).toEqual([expect.stringContaining('will be retried')]);
    await on.clock.advance(1);
    expect(on.revokes.map(({ id }) => id)).toEqual([1n]);
  });

  it('continues after a revoke that throws synchronously', async () => {
    const on = new Fixture({
      maxInFlight: 1,
      onExpired: (id) => {
        if (id === 1n) throw new Error('at once');
        on.table.revoke(id);
        return Promise.resolve();
      },
    });
    on.lessor.promote(0);
    on.grant(1n, 1);
    on.grant(2n, 1);
    await on.clock.advance(1_000);
    expect(on.table.has(2n)).toBe(false);
    expect(on.warnings).toHaveLength(1);
  });
});

describe('confirmPrimary', () => {
  it('is called before a revoke, and only if a lease is due', async () => {
    const confirmations: Deferred<void>[] = [];
    const on = new Fixture({
      confirmPrimary: () => confirmations[confirmations.push(new Deferred<void>()) - 1]!.promise,
    });
    on.lessor.promote(0);
    on.grant(1n, 2);
    await on.clock.advance(1_500);
    expect(confirmations).toHaveLength(0);
    await on.clock.advance(5_000);
    expect(confirmations).toHaveLength(1);
    expect(on.revokes).toEqual([]);
    confirmations[0]!.resolve();
    await on.clock.advance(0);
    expect(on.revokes.map(({ id }) => id)).toEqual([1n]);
  });

  it('if it fails, no lease is revoked, and the next check calls it again', async () => {
    let primary = false;
    const on = new Fixture({
      confirmPrimary: async () => {
        if (!primary) throw new Error('another leads');
      },
    });
    on.lessor.promote(0);
    on.grant(1n, 1);
    await on.clock.advance(3_000);
    expect(on.revokes).toEqual([]);
    expect(on.warnings[0]).toContain('could not be confirmed');
    primary = true;
    await on.clock.advance(500);
    expect(on.revokes.map(({ id }) => id)).toEqual([1n]);
  });

  it('if it resolves after a demotion, no revoke starts', async () => {
    const confirmations: Deferred<void>[] = [];
    const on = new Fixture({
      confirmPrimary: () => confirmations[confirmations.push(new Deferred<void>()) - 1]!.promise,
    });
    on.lessor.promote(0);
    on.grant(1n, 1);
    await on.clock.advance(1_000);
    on.lessor.demote();
    on.lessor.promote(0);
    await on.clock.advance(1_000);
    confirmations[0]!.resolve();
    await on.clock.advance(0);
    expect(on.revokes).toEqual([]);
    // The new term requests its own confirmation.
    await on.clock.advance(500);
    expect(confirmations).toHaveLength(2);
    confirmations[1]!.resolve();
    await on.clock.advance(0);
    expect(on.revokes.map(({ id }) => id)).toEqual([1n]);
  });
});

describe('a renewal', () => {
  it('resolves once it is confirmed that no other member became the primary before it', async () => {
    const proofs: Deferred<void>[] = [];
    const on = new Fixture({ confirmPrimary: () => proofs[proofs.push(new Deferred<void>()) - 1]!.promise });
    on.lessor.promote(0);
    on.grant(1n, 10);
    const renewal = on.lessor.renew(1n);
    await on.clock.advance(3_000);
    expect(await on.fate(renewal)).toBe('waits');
    const later = on.lessor.renew(1n);
    proofs[0]!.resolve();
    expect(await on.fate(renewal)).toBe(10);
    expect(await on.fate(later)).toBe('waits');
    proofs[1]!.reject(new Error('another leads'));
    await expect(later).rejects.toThrow('another leads');
  });

  it('extends its lease while it waits for the confirmation', async () => {
    const proofs: Deferred<void>[] = [];
    const on = new Fixture({ confirmPrimary: () => proofs[proofs.push(new Deferred<void>()) - 1]!.promise });
    on.lessor.promote(0);
    on.grant(1n, 10);
    on.grant(2n, 10);
    await on.clock.advance(9_000);
    const proved = on.lessor.renewAll([1n, 9n]);
    await on.clock.advance(5_000);
    for (const proof of proofs) proof.resolve();
    expect(await proved).toEqual([10, undefined]);
    expect(on.revokes.map(({ id }) => id)).toEqual([2n]);
  });

  it('shares a confirmation with concurrent renewals, but never one that began before it', async () => {
    const proofs: Deferred<void>[] = [];
    const on = new Fixture({ confirmPrimary: () => proofs[proofs.push(new Deferred<void>()) - 1]!.promise });
    on.lessor.promote(0);
    for (const id of [1n, 2n, 3n]) on.grant(id, 10);
    const [first, second, third] = [1n, 2n, 3n].map((id) => on.lessor.renew(id));
    await on.clock.advance(0);
    expect(proofs).toHaveLength(1);
    proofs[0]!.resolve();
    expect(await on.fate(first!)).toBe(10);
    expect(await on.fate(second!)).toBe('waits');
    expect(proofs).toHaveLength(2);
    proofs[1]!.resolve();
    expect(await Promise.all([second, third])).toEqual([10, 10]);
  });

  it('does not wait for a slow confirmation that began before it', async () => {
    const proofs: Deferred<void>[] = [];
    const on = new Fixture({ confirmPrimary: () => proofs[proofs.push(new Deferred<void>()) - 1]!.promise });
    on.lessor.promote(0);
    for (const id of [1n, 2n, 3n]) on.grant(id, 10);
    const [first, second] = [1n, 2n].map((id) => on.lessor.renew(id));
    await on.clock.advance(100);
    const third = on.lessor.renew(3n);
    expect(proofs).toHaveLength(2);
    proofs[1]!.resolve();
    expect([await on.fate(first!), await on.fate(second!), await on.fate(third)]).toEqual(['waits', 10, 'waits']);
    proofs[0]!.resolve();
    expect([await on.fate(first!), await on.fate(third)]).toEqual([10, 'waits']);
    proofs[2]!.resolve();
    expect(await third).toBe(10);
  });

  it('finds its lease alive if it is read before the timers of a process that was suspended', async () => {
    const on = new Fixture();
    on.lessor.promote(0);
    on.grant(1n, 10);
    await on.clock.advance(9_000);
    const timers = on.clock.stall(60_000);
    expect(on.lessor.renewNow(1n)).toBe(10);
    await timers;
    expect(on.warnings).toHaveLength(1);
    await on.clock.advance(9_900);
    expect(on.revokes).toEqual([]);
  });
});

describe('a renewal', () => {
  it('fails if the confirmation shows that its lease was revoked', async () => {
    const proof = new Deferred<void>();
    const on = new Fixture({ confirmPrimary: () => proof.promise });
    on.lessor.promote(0);
    for (const id of [1n, 2n]) on.grant(id, 2);
    const [one, both] = [on.lessor.renew(1n), on.lessor.renewAll([1n, 2n])];
    on.table.revoke(1n);
    proof.resolve();
    await expect(one).rejects.toEqual(code('NOT_FOUND'));
    expect(await both).toEqual([undefined, 2]);
  });

  it('fails if this member was demoted before the confirmation', async () => {
    const proof = new Deferred<void>();
    const on = new Fixture({ confirmPrimary: () => proof.promise });
    on.lessor.promote(0);
    on.grant(1n, 2);
    const renewals = [on.lessor.renew(1n), on.lessor.renewAll([1n])];
    const fates = Promise.allSettled(renewals);
    on.lessor.demote();
    proof.resolve();
    for (const fate of await fates) expect(fate).toEqual({ status: 'rejected', reason: code('NOT_PRIMARY') });
  });
});

describe('a process that was suspended', () => {
  it('extends all leases by that time: renewals may be waiting in its sockets', async () => {
    const on = new Fixture();
    on.lessor.promote(0);
    on.grant(1n, 10);
    on.grant(2n, 10);
    await on.clock.advance(9_000);
    await on.clock.stall(60_000);
    expect(on.revokes).toEqual([]);
    expect(on.warnings).toEqual([expect.stringContaining('was delayed')]);
    expect(await on.lessor.renew(1n)).toBe(10);
    await on.clock.advance(1_000);
    expect(on.revokes.map(({ id }) => id)).toEqual([2n]);
  });

  it('extends them by no more than that time: expiry continues under constant load', async () => {
    const on = new Fixture();
    on.lessor.promote(0);
    on.grant(1n, 5);
    for (let i = 0; i < 11; i++) await on.clock.stall(2_000);
    expect(on.revokes.map(({ id }) => id)).toEqual([1n]);
  });

  it('ignores delays of less than one interval', async () => {
    const on = new Fixture();
    on.lessor.promote(0);
    on.grant(1n, 3);
    for (let i = 0; i < 3; i++) await on.clock.stall(1_000);
    expect(on.warnings).toEqual([]);
    expect(on.revokes).toHaveLength(1);
  });
});

describe('demotion', () => {
  it('starts no revokes, ends the timer and removes all deadlines', async () => {
    const on = new Fixture({ maxInFlight: 1 });
    on.lessor.promote(0);
    on.grant(1n, 1);
    on.grant(2n, 1);
    await on.clock.advance(1_000);
    on.lessor.demote();
    await on.revoke();
    await on.clock.advance(60_000);
    expect(on.revokes).toEqual([]);
    expect(on.clock.pending).toBe(0);
    expect(on.table.primary).toBe(false);
    on.lessor.demote();
  });

  it('fails pending calls with NOT_PRIMARY', async () => {
    const on = new Fixture();
    on.lessor.promote(0);
    on.grant(1n, 1);
    on.grant(2n, 100);
    await on.clock.advance(1_000);
    const waiting = [on.lessor.renew(1n), on.lessor.revoked(1n), on.lessor.revoked(2n)];
    const fates = Promise.allSettled(waiting);
    await on.clock.advance(0);
    on.lessor.demote();
    for (const fate of await fates) expect(fate).toEqual({ status: 'rejected', reason: code('NOT_PRIMARY') });
    await expect(on.lessor.renew(2n)).rejects.toEqual(code('NOT_PRIMARY'));
    await expect(on.lessor.revoked(2n)).rejects.toEqual(code('NOT_PRIMARY'));
  });

  it('and another promotion keep the limit on concurrent revokes', async () => {
    const on = new Fixture({ maxInFlight: 2 });
    on.lessor.promote(0);
    for (let i = 1n; i <= 4n; i++) on.grant(i, 1);
    await on.clock.advance(1_000);
    on.lessor.demote();
    on.lessor.promote(0);
    await on.clock.advance(1_000);
    expect(on.revokes.map(({ id }) => id)).toEqual([1n, 2n]);
    await on.revoke();
    await on.revoke();
    expect(on.revokes.map(({ id }) => id)).toEqual([3n, 4n]);
  });

  it('is part of stop, which waits for running tasks', async () => {
    const on = new Fixture({}, { checkpointMs: 1_000 });
    on.lessor.promote(0);
    on.grant(1n, 1);
    on.grant(2n, 100);
    await on.clock.advance(1_000);
    expect([on.revokes.length, on.checkpoints.length]).toEqual([1, 1]);
    const stopped = on.lessor.stop();
    expect(await on.fate(stopped)).toBe('waits');
    await on.revoke();
    expect(await on.fate(stopped)).toBe('waits');
    on.checkpoints[0]!.call.reject(new Error('stopping'));
    expect(await on.fate(stopped)).toBe('done');
    expect(on.clock.pending).toBe(0);
  });
});

describe('promotion of a primary', () => {
  it('restarts: one timer, empty queue, full TTLs', async () => {
    const on = new Fixture({ maxInFlight: 1 });
    on.lessor.promote(0);
    on.grant(1n, 1);
    on.grant(2n, 1);
    await on.clock.advance(1_000);
    on.lessor.promote(5_000);
    expect(on.clock.pending).toBe(1);
    await on.revoke();
    expect(on.revokes).toEqual([]);
    await on.clock.advance(6_000);
    expect(on.revokes.map(({ id }) => id)).toEqual([2n]);
  });
});

describe('renewNow', () => {
  it('renews like `renew`, if that would not wait', async () => {
    const on = new Fixture();
    on.lessor.demote();
    on.grant(1n, 10);
    on.grant(2n, 10);
    on.table.checkpoint(2n, 5);
    expect(on.lessor.renewNow(1n)).toBeUndefined();
    on.lessor.promote(0);
    await on.clock.advance(4_000);
    expect([1n, 2n, 9n].map((id) => on.lessor.renewNow(id))).toEqual([10, undefined, undefined]);
    expect([1n, 2n].map((id) => on.table.remainingSeconds(id, on.clock.monotonic()))).toEqual([10, 1]);
    await on.clock.advance(10_000);
    expect(on.lessor.renewNow(1n)).toBeUndefined();
  });

  it('does not renew a lease whose checkpoint is being recorded', async () => {
    const on = new Fixture({}, { checkpointMs: 1_000 });
    on.lessor.promote(0);
    on.grant(1n, 100);
    await on.clock.advance(1_000);
    expect(on.lessor.renewNow(1n)).toBeUndefined();
    on.table.revoke(1n);
  });
});

describe('renew', () => {
  it('fails if the member is not the primary, also for a lease with a checkpoint', async () => {
    const on = new Fixture();
    on.lessor.demote();
    on.grant(1n, 10);
    on.table.checkpoint(1n, 5);
    expect(await on.fate(on.lessor.renew(1n))).toBe('NOT_PRIMARY');
    expect(await on.fate(on.lessor.renew(9n))).toBe('NOT_PRIMARY');
    expect(on.checkpoints).toEqual([]);
  });

  it('waits for the revoke of an expired lease, and then fails with NOT_FOUND', async () => {
    const on = new Fixture();
    on.lessor.promote(0);
    on.grant(1n, 1);
    await on.clock.advance(1_000);
    const renewal = on.lessor.renew(1n);
    expect(await on.fate(renewal)).toBe('waits');
    await on.revoke();
    expect(await on.fate(renewal)).toBe('NOT_FOUND');
    expect(await on.fate(on.lessor.renew(9n))).toBe('NOT_FOUND');
  });

  it('waits for the revoke of an expired lease also before the next check', async () => {
    const on = new Fixture();
    on.lessor.promote(0);
    await on.clock.advance(100);
    on.grant(1n, 1);
    await on.clock.advance(1_000);
    expect(on.revokes).toEqual([]);
    const renewal = on.lessor.renew(1n);
    expect(await on.fate(renewal)).toBe('waits');
    await on.clock.advance(500);
    await on.revoke();
    expect(await on.fate(renewal)).toBe('NOT_FOUND');
  });

  it('rejects with the reason of its signal', async () => {
    const on = new Fixture();
    on.lessor.promote(0);
    on.grant(1n, 1);
    await on.clock.advance(1_000);
    const stop = new AbortController();
    const renewal = on.lessor.renew(1n, stop.signal);
    const fate = on.fate(renewal);
    stop.abort('client went');
    expect(await fate).toBe('client went');
    expect(await on.fate(on.lessor.renew(1n, AbortSignal.abort('never came')))).toBe('never came');
  });

  it('removes a checkpoint before it resolves', async () => {
    const on = new Fixture();
    on.grant(1n, 100);
    on.table.checkpoint(1n, 40);
    on.lessor.promote(0);
    const renewals = [on.lessor.renew(1n), on.lessor.renew(1n)];
    expect(await on.fate(renewals[0]!)).toBe('waits');
    expect(on.table.remainingSeconds(1n, 0)).toBe(40);
    expect(on.checkpoints).toHaveLength(1);
    expect(await on.record()).toEqual([{ id: 1n, remainingSeconds: 0 }]);
    expect(await Promise.all(renewals)).toEqual([100, 100]);
    expect(on.table.get(1n)).toEqual({ id: 1n, ttlSeconds: 100 });
  });

  it('fails if the checkpoint cannot be removed', async () => {
    const on = new Fixture();
    on.grant(1n, 100);
    on.table.checkpoint(1n, 40);
    on.lessor.promote(0);
    const renewal = on.lessor.renew(1n);
    await on.clock.advance(0);
    on.checkpoints.shift()!.call.reject(new Error('no leader'));
    await expect(renewal).rejects.toThrow('no leader');
    expect(on.table.remainingSeconds(1n, 0)).toBe(40);
  });

  it('waits for a checkpoint that is being recorded, and removes it', async () => {
    const on = new Fixture({}, { checkpointMs: 10_000 });
    on.lessor.promote(0);
    on.grant(1n, 100);
    await on.clock.advance(10_000);
    expect(on.checkpoints).toHaveLength(1);
    const renewal = on.lessor.renew(1n);
    expect(await on.fate(renewal)).toBe('waits');
    expect(await on.record()).toEqual([{ id: 1n, remainingSeconds: 90 }]);
    expect(await on.record()).toEqual([{ id: 1n, remainingSeconds: 0 }]);
    expect(await on.fate(renewal)).toBe(100);
    expect(on.table.get(1n)).toEqual({ id: 1n, ttlSeconds: 100 });
  });

  it('removes a checkpoint that failed, as it may still take effect', async () => {
    const on = new Fixture({}, { checkpointMs: 10_000 });
    on.lessor.promote(0);
    on.grant(1n, 100);
    await on.clock.advance(10_000);
    const renewal = on.lessor.renew(1n);
    await on.clock.advance(0);
    const late = on.checkpoints.shift()!;
    late.call.reject(new Error('timed out'));
    expect(await on.fate(renewal)).toBe('waits');
    expect(on.lessor.renewNow(1n)).toBeUndefined();
    for (const { id, remainingSeconds } of late.batch) on.table.checkpoint(id, remainingSeconds);
    expect(await on.record()).toEqual([{ id: 1n, remainingSeconds: 0 }]);
    expect(await on.fate(renewal)).toBe(100);
    expect(on.lessor.renewNow(1n)).toBe(100);
    expect(on.checkpoints).toEqual([]);
  });

  it('removes no failed checkpoint of an earlier promotion', async () => {
    const on = new Fixture({}, { checkpointMs: 10_000 });
    on.lessor.promote(0);
    on.grant(1n, 100);
    await on.clock.advance(10_000);
    on.checkpoints.shift()!.call.reject(new Error('deposed'));
    await on.clock.advance(0);
    on.lessor.demote();
    on.lessor.promote(0);
    expect(await on.fate(on.lessor.renew(1n))).toBe(100);
  });

  it('asserts that onCheckpoint resolves after the checkpoint was applied here', async () => {
    const on = new Fixture();
    on.grant(1n, 100);
    on.table.checkpoint(1n, 40);
    on.lessor.promote(0);
    const renewal = on.lessor.renew(1n);
    await on.clock.advance(0);
    on.checkpoints.shift()!.call.resolve();
    await expect(renewal).rejects.toThrow(AssertionError);
  });
});

describe('revoked', () => {
  it('resolves all callers when the lease is removed, and immediately if it does not exist', async () => {
    const on = new Fixture();
    on.lessor.promote(0);
    on.grant(1n, 10);
    const waiting = [on.lessor.revoked(1n), on.lessor.revoked(1n)];
    expect(await on.fate(waiting[0]!)).toBe('waits');
    on.table.revoke(1n);
    expect(await Promise.all(waiting)).toEqual([undefined, undefined]);
    await on.lessor.revoked(1n);
  });

  it('resolves when its signal is aborted, without effect on other callers', async () => {
    const on = new Fixture();
    on.lessor.promote(0);
    on.grant(1n, 10);
    const stop = new AbortController();
    const impatient = on.lessor.revoked(1n, stop.signal);
    const patient = on.lessor.revoked(1n);
    stop.abort();
    expect(await on.fate(impatient)).toBe('done');
    expect(await on.fate(patient)).toBe('waits');
    expect(await on.fate(on.lessor.revoked(1n, stop.signal))).toBe('done');
    on.table.revoke(1n);
    expect(await on.fate(patient)).toBe('done');
  });
});

describe('checkpoints', () => {
  it('are recorded in batches of at most 1000, and retried after an interval', async () => {
    const on = new Fixture({}, { checkpointMs: 10_000 });
    on.lessor.promote(0);
    for (let i = 1n; i <= 1500n; i++) on.grant(i, 100);
    await on.clock.advance(10_000);
    expect(on.checkpoints.map(({ batch }) => batch.length)).toEqual([1000]);
    await on.clock.advance(500);
    expect(on.checkpoints.map(({ batch }) => batch.length)).toEqual([1000, 500]);
    on.checkpoints.shift()!.call.reject(new Error('lost'));
    await on.record();
    expect(on.warnings).toEqual([expect.stringContaining('checkpoints failed')]);
    expect(on.table.get(1n)?.remainingSeconds).toBeUndefined();
    await on.clock.advance(9_500);
    expect((await on.record())[0]).toEqual({ id: 1n, remainingSeconds: 80 });
  });

  it('never overtake each other for one lease', async () => {
    const on = new Fixture({}, { checkpointMs: 10_000 });
    on.lessor.promote(0);
    on.grant(1n, 100);
    await on.clock.advance(20_000);
    expect(on.checkpoints).toHaveLength(1);
  });

  it('require onCheckpoint', () => {
    const table = new LeaseTable({ checkpointMs: 1000 });
    const clock = new ManualClock();
    expect(() => new Lessor({ table, clock, onExpired: async () => {} })).toThrow(AssertionError);
  });
});

describe('without a call of promote', () => {
  it('a single member expires its leases, also those that are restored late', async () => {
    const on = new Fixture();
    await on.clock.advance(5000);
    on.table.restore([{ id: 1n, ttlSeconds: 2 }]);
    await on.clock.advance(1999);
    expect(on.revokes).toEqual([]);
    await on.clock.advance(1000);
    expect(on.revokes.map(({ id }) => id)).toEqual([1n]);
  });

  it('a single member renews at once', async () => {
    const on = new Fixture();
    on.grant(1n, 10);
    expect(await on.lessor.renew(1n)).toBe(10);
  });

  it('one of several members expires nothing, and refuses renewals', async () => {
    const on = new Fixture({ confirmPrimary: async () => {} });
    on.grant(1n, 1);
    await on.clock.advance(60_000);
    expect(on.revokes).toEqual([]);
    expect(await on.fate(on.lessor.renew(1n))).toBe('NOT_PRIMARY');
  });
});

describe('wrong use', () => {
  const options = { table: new LeaseTable(), clock: new ManualClock(), onExpired: async () => {} };

  it.each([
    [undefined, 'new Lessor needs an object with the options table, clock, onExpired'],
    [{ ...options, table: undefined }, 'table must be an object, not undefined'],
    [{ ...options, clock: undefined }, 'clock must be a Clock, such as systemClock'],
    [{ ...options, onExpired: undefined }, 'onExpired must be a function, not undefined'],
  ])('names the missing option: %#', (wrong, message) => {
    expect(() => new Lessor(wrong as unknown as LessorOptions)).toThrow(message);
  });

  it('refuses a misspelt option, with which one of several members would act as a single one', () => {
    const misspelt = { ...options, confirmPrimery: async () => {} };
    expect(() => new Lessor(misspelt)).toThrow('did you mean "confirmPrimary"?');
    expect(() => new LeaseTable({ idleMS: 1 } as LeaseTableOptions)).toThrow('did you mean "idleMs"?');
  });

  it('leaves a primary at work after a promotion without a number', async () => {
    const { lessor, clock, revokes, ...fixture } = new Fixture();
    lessor.promote(0);
    fixture.table.grant(1n, 1, clock.monotonic());
    expect(() => lessor.promote(Number.NaN)).toThrow('an extension must be a number');
    await clock.advance(2000);
    expect(revokes).toHaveLength(1);
  });
});
