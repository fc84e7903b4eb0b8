import { type Clock, Deferred } from '@kontiki/std';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type LeaseId, LeaseTable, type LeaseTableOptions, Lessor } from '../../src/index.js';
import { ManualClock } from '../../src/testing/index.js';

interface Member {
  readonly table: LeaseTable;
  readonly lessor: Lessor;
}

interface Proposal {
  readonly term: number;
  readonly apply: (table: LeaseTable) => void;
  readonly done: Deferred<void>;
}

/** The timeout of a proposal. It may still be applied afterwards. */
const PATIENCE_MS = 3000;

/**
 * Three members with a slow replicated log. A deposed primary may not know about it for a while: its proposals are
 * rejected and its leadership is not confirmed, but earlier responses may arrive late. Clocks differ, and are
 * sometimes suspended. Checks that no lease ends before its holder expects it.
 */
class Cluster {
  readonly clock = new ManualClock();
  readonly members: Member[];
  /** The time until which the holder relies on each lease. */
  readonly promised = new Map<LeaseId, number>();
  /** The time at which each lease was removed. */
  readonly #ended = new Map<LeaseId, number>();
  readonly #log: Proposal[] = [];
  /** Leases that ended too early; must remain empty. */
  readonly broken: string[] = [];
  readonly seen = { expired: 0, renewed: 0, unproved: 0, takenBack: 0, countedDown: 0, refused: 0 };
  readonly #offsets: number[];
  /** The value of a clock while it is suspended. */
  readonly #shown = [0, 0, 0];
  /** The term in which each member was last elected. */
  readonly #terms = [0, 0, 0];
  readonly #proofMs: number;
  term = 0;
  leader = 0;
  #nextId = 1n;

  constructor(clockOffsets: readonly number[], logDelayMs: number, proofMs: number, recording: LeaseTableOptions) {
    this.#offsets = [...clockOffsets];
    this.#proofMs = proofMs;
    this.members = clockOffsets.map((_, i) => {
      const table = new LeaseTable({ retryMs: 3000, ...recording, expiriesPerSecond: 3 });
      const clock: Clock = {
        now: () => 0,
        monotonic: () => this.#read(i),
        after: (ms, call) => this.clock.after(ms, call),
        every: (ms, call) => this.clock.every(ms, call),
      };
      const lessor = new Lessor({
        table,
        clock,
        confirmPrimary: () => this.#prove(i),
        onExpired: (id) =>
          this.propose(this.#terms[i]!, (each) => {
            if (each.has(id)) each.revoke(id);
            if (each !== table) return;
            this.seen.expired++;
            this.#ended.set(id, this.clock.monotonic());
            this.#checkLease(id);
          }),
        onCheckpoint: (batch) =>
          this.propose(this.#terms[i]!, (each) => {
            if (each === table && batch[0]!.remainingSeconds === 0) this.seen.takenBack++;
            for (const { id, remainingSeconds } of batch) if (each.has(id)) each.checkpoint(id, remainingSeconds);
          }),
        onCountdown: (step) =>
          this.propose(this.#terms[i]!, (each) => {
            if (each === table) this.seen.countedDown += step.ends.length;
            each.countDown(step);
          }),
      });
      return { table, lessor };
    });
    this.clock.every(logDelayMs, () => this.#applyOne());
  }

  propose(term: number, apply: (table: LeaseTable) => void): Promise<void> {
    const done = new Deferred<void>();
    this.#log.push({ term, apply, done });
    this.clock.after(PATIENCE_MS, () => done.reject(new Error('timed out')));
    return done.promise;
  }

  /** The other members reply after half the time; until the end they may have elected another leader. */
  async #prove(member: number): Promise<void> {
    const term = this.#terms[member];
    await new Promise<void>((resolve) => void this.clock.after(this.#proofMs / 2, resolve));
    const proved = this.term === term;
    await new Promise<void>((resolve) => void this.clock.after(this.#proofMs / 2, resolve));
    if (proved) return;
    this.seen.unproved++;
    throw new Error('another leads');
  }

  #checkLease(id: LeaseId): void {
    const [ended, promised] = [this.#ended.get(id), this.promised.get(id)];
    if (ended !== undefined && promised !== undefined && ended < promised) {
      this.broken.push(`lease ${id} ended at ${ended}, promised until ${promised}`);
    }
  }

  #applyOne(): void {
    const proposal = this.#log.shift();
    if (proposal === undefined) return;
    if (proposal.term !== this.term) {
      this.seen.refused++;
      proposal.done.reject(new Error('proposed too late'));
    } else {
      for (const { table } of this.members) proposal.apply(table);
      proposal.done.resolve();
    }
  }

  grant(ttlSeconds: number): void {
    const id = this.#nextId++;
    const calledMs = this.clock.monotonic();
    const { term } = this;
    this.propose(term, (table) => {
      const member = this.members.findIndex((each) => each.table === table);
      table.grant(id, ttlSeconds, this.#read(member));
      this.promised.set(id, calledMs + ttlSeconds * 1000);
    }).catch(() => {});
  }

  /**
   * Renews a lease at the member that the holder believes is the leader. Counts from the call, if there is a response.
   */
  renew(nth: number, member: number): void {
    const ids = [...this.promised.keys()];
    if (ids.length === 0) return;
    const id = ids[nth % ids.length]!;
    const calledMs = this.clock.monotonic();
    this.members[member]!.lessor.renew(id).then(
      (ttlSeconds) => {
        this.seen.renewed++;
        this.promised.set(id, Math.max(this.promised.get(id)!, calledMs + ttlSeconds * 1000));
        this.#checkLease(id);
      },
      () => {},
    );
  }

  /** The host of a member is suspended: its monotonic clock stops for this long. */
  suspend(member: number, ms: number): void {
    this.#shown[member] = this.#read(member);
    this.#offsets[member]! -= ms;
  }

  /** A member's monotonic clock. */
  #read(member: number): number {
    return Math.max(this.#shown[member]!, this.clock.monotonic() + this.#offsets[member]!);
  }

  /** The new leader starts its timers with its first entry; the old one continues until it is informed. */
  elect(next: number, noticedAfterMs: number): void {
    const old = this.leader;
    if (old === next && this.term > 0) return;
    const term = ++this.term;
    this.leader = next;
    this.#terms[next] = term;
    this.members[next]!.lessor.demote();
    this.clock.after(noticedAfterMs, () => {
      if (this.leader !== old) this.members[old]!.lessor.demote();
    });
    this.propose(term, (table) => {
      if (table === this.members[next]!.table) this.members[next]!.lessor.promote(0);
    }).catch(() => {});
  }
}

const action = fc.oneof(
  fc.record({ kind: fc.constant('grant' as const), ttl: fc.integer({ min: 1, max: 20 }) }),
  { weight: 5, arbitrary: fc.record({ kind: fc.constant('renew' as const), nth: fc.nat(7), member: fc.nat(2) }) },
  fc.record({ kind: fc.constant('elect' as const), member: fc.nat(2), noticedAfterMs: fc.nat(20_000) }),
  fc.record({ kind: fc.constant('suspend' as const), member: fc.nat(2), ms: fc.nat(400) }),
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('wait' as const), ms: fc.nat(6000) }) },
);

describe('Lessor', () => {
  it('never expires a lease before its holder expects it, with slow logs, former primaries and different clocks', async () => {
    const seen = { expired: 0, renewed: 0, unproved: 0, takenBack: 0, countedDown: 0, refused: 0 };
    await fc.assert(
      fc.property(
        fc.array(action, { minLength: 1, maxLength: 40, size: 'max' }),
        fc.array(fc.nat(1e7), { minLength: 3, maxLength: 3 }),
        fc.constantFrom(50, 300, 900),
        fc.constantFrom(0, 20, 2000),
        fc.constantFrom({ checkpointMs: 4000 }, { idleMs: 4000 }, { checkpointMs: 4000, idleMs: 3000 }),
        async (actions, offsets, logDelayMs, proofMs, recording) => {
          const cluster = new Cluster(offsets, logDelayMs, proofMs, recording);
          cluster.elect(0, 0);
          for (const ttl of [3, 7, 12, 20]) cluster.grant(ttl);
          for (const each of actions) {
            if (each.kind === 'grant') cluster.grant(each.ttl);
            else if (each.kind === 'renew') cluster.renew(each.nth, each.member);
            else if (each.kind === 'elect') cluster.elect(each.member, each.noticedAfterMs);
            else if (each.kind === 'suspend') cluster.suspend(each.member, each.ms);
            else await cluster.clock.advance(each.ms);
          }
          const { table } = cluster.members[cluster.leader]!;
          // Time for the log to apply all entries, the longest TTL, the spread, and retries.
          await cluster.clock.advance(100 * logDelayMs + 20_000 + 20_000);
          expect(cluster.broken).toEqual([]);
          expect(table.size).toBe(0);
          for (const what of Object.keys(seen) as (keyof typeof seen)[]) seen[what] += cluster.seen[what];
          await Promise.all(
            cluster.members.map(({ lessor }) => Promise.race([lessor.stop(), cluster.clock.advance(0)])),
          );
        },
      ),
      { numRuns: 400 },
    );
    // The runs must contain these events to be meaningful.
    for (const times of Object.values(seen)) expect(times).toBeGreaterThan(50);
  });
});
