import { type Member, Membership } from '@kontiki/cluster';
import { LeaseTable, Lessor } from '@kontiki/lease';
import { ManualClock } from '@kontiki/lease/testing';
import { Deferred } from '@kontiki/std';
import * as fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { ServerError } from '../errors.js';
import { MAX_OPEN_REQUESTS, type RemoteLeases } from './leader-leases.js';
import { Leadership } from './leadership.js';
import { LeaseForwarder, MAX_SEPARATE_RENEWALS } from './lease-forwarder.js';

const SELF = 1n;
const OTHER = 2n;
const LEASE = 7n;

let clock: ManualClock;
let leadership: Leadership;
let lessor: Lessor;
let table: LeaseTable;
let renewals: LeaseForwarder;
/** This member is the only voter. */
let alone: boolean;
/** Pending read barriers, the oldest first. */
let barriers: Deferred<void>[];
/** Renewals forwarded to the other member. */
let forwarded: bigint[];
/** The other member. Unless a test changes it, it takes no batches and responds at once. */
let remote: RemoteLeases;

beforeEach(() => {
  clock = new ManualClock();
  alone = false;
  barriers = [];
  forwarded = [];
  leadership = new Leadership(SELF, 1);
  leadership.update({ leader: SELF, term: 2, role: 'leader' });
  table = new LeaseTable();
  const readBarrier = (): Promise<void> => barriers[barriers.push(new Deferred<void>()) - 1]!.promise;
  lessor = new Lessor({ table, clock, onExpired: async (id) => void table.revoke(id), confirmPrimary: readBarrier });
  lessor.promote(0);
  table.grant(LEASE, 10, clock.monotonic());
  const noStore = { saveMember() {}, removeMember() {}, saveClusterVersion() {}, saveDowngrade() {} };
  const member = (id: bigint): Member => ({ id, peerUrls: [], isLearner: false, name: `m${id}`, clientUrls: [] });
  remote = {
    async renew(_, id) {
      forwarded.push(id);
      return 10;
    },
    renewBatch: async () => undefined,
    timeToLive: async () => undefined,
  };
  renewals = new LeaseForwarder({
    leadership,
    membership: new Membership(9n, noStore, {
      members: [SELF, OTHER].map(member),
      removed: [],
      clusterVersion: undefined,
    }),
    clock,
    timeoutMs: 1000,
    table,
    lessor,
    auth: { enabled: false, revision: 1 },
    isCurrent: () => alone,
    isCurrentFor: ({ term }) => term === leadership.term,
    readBarrier,
    remote,
  });
});

/** Makes the other member the leader. */
function depose(): void {
  lessor.demote();
  leadership.update({ leader: OTHER, term: 3, role: 'follower' });
}

async function isOpen(promise: Promise<unknown>): Promise<boolean> {
  const open = Symbol();
  return (await Promise.race([promise, clock.advance(0).then(() => open)])) === open;
}

describe('a renewal', () => {
  it('is synchronous on a leader that is the only voter', async () => {
    alone = true;
    for (let i = 0; i < 5; i++) {
      expect(renewals.renewNow(LEASE)).toBe(10);
      await clock.advance(9_000);
    }
    expect(renewals.renewNow(8n)).toBeUndefined();
    expect(barriers).toEqual([]);
  });

  it('waits for a quorum on any other leader, even if its timers run on time', async () => {
    expect(renewals.renewNow(LEASE)).toBeUndefined();
    const renewal = renewals.renew(LEASE);
    expect(await isOpen(renewal)).toBe(true);
    barriers[0]!.resolve();
    expect(await renewal).toBe(10);
  });

  it('is forwarded if this member finds out that it was deposed', async () => {
    const renewal = renewals.renew(LEASE);
    depose();
    barriers[0]!.reject(new ServerError('LeaderChanged'));
    await clock.advance(100);
    expect(await renewal).toBe(10);
    expect(forwarded).toEqual([LEASE]);
  });

  it('does not wait until a deposed leader has caught up, nor does a batch or a query', async () => {
    remote.timeToLive = async () => ({ ttlSeconds: 3, grantedSeconds: 10 });
    const responses: unknown[] = [];
    void renewals.renew(LEASE).then((ttl) => responses.push(ttl));
    void renewals.renewAll([LEASE], (_, ttl) => void responses.push(ttl));
    void renewals.timeToLive(LEASE, false).then((lease) => responses.push(lease?.grantedSeconds));
    depose();
    await clock.advance(100);
    expect([responses, forwarded]).toEqual([
      [10, 10, 10],
      [LEASE, LEASE],
    ]);
  });

  it('shares a heartbeat round with others that arrive together, in their order', async () => {
    table.grant(8n, 5, clock.monotonic());
    const answers: [bigint, number][] = [];
    const all = renewals.renewAll([8n, 9n, LEASE], (...answer) => void answers.push(answer));
    await clock.advance(0);
    expect([barriers.length, answers.length]).toEqual([1, 0]);
    barriers[0]!.resolve();
    await clock.advance(0);
    // The lease that does not exist is renewed separately.
    barriers[1]!.resolve();
    await all;
    expect(answers).toEqual([
      [8n, 5],
      [9n, 0],
      [LEASE, 10],
    ]);
  });

  it('is forwarded to the next leader, together with others', async () => {
    const answers: bigint[] = [];
    const all = renewals.renewAll([LEASE, 8n], (id) => void answers.push(id));
    depose();
    barriers[0]!.reject(new ServerError('LeaderChanged'));
    await clock.advance(100);
    await all;
    expect([answers, forwarded]).toEqual([
      [LEASE, 8n],
      [LEASE, 8n],
    ]);
  });
});

describe('many renewals', () => {
  const idsUpTo = (count: number): bigint[] => Array.from({ length: count }, (_, i) => BigInt(100 + i));

  it('share the heartbeat rounds of the leader even if their leases do not exist', async () => {
    const answers: number[] = [];
    const all = renewals.renewAll(idsUpTo(100), (_, ttlSeconds) => void answers.push(ttlSeconds));
    for (let round = 0; await isOpen(all); round++) barriers[round]!.resolve();
    expect(answers).toEqual(Array(100).fill(0));
    expect(barriers.length).toBeLessThanOrEqual(3);
  });

  it('are one request of a follower, and one more for each lease that the leader leaves out', async () => {
    depose();
    const batches: (readonly bigint[])[] = [];
    remote.renewBatch = async (_, ids) => {
      batches.push(ids);
      return ids.map((id) => (id === 101n ? undefined : 5));
    };
    const answers: number[] = [];
    await renewals.renewAll(idsUpTo(3), (_, ttlSeconds) => void answers.push(ttlSeconds));
    expect({ batches, forwarded, answers }).toEqual({ batches: [idsUpTo(3)], forwarded: [101n], answers: [5, 10, 5] });
  });

  it('go to the next leader if the one that has the batch never responds', async () => {
    depose();
    remote.renewBatch = () => new Promise(() => {});
    const answers: number[] = [];
    const all = renewals.renewAll(idsUpTo(2), (_, ttlSeconds) => void answers.push(ttlSeconds));
    remote.renewBatch = async () => [5, 6];
    leadership.update({ leader: OTHER, term: 4, role: 'follower' });
    await clock.advance(100);
    await all;
    expect(answers).toEqual([5, 6]);
  });

  it('of many streams wait for few open requests, are then sent together, and get their own TTLs', async () => {
    depose();
    const open: (() => void)[] = [];
    remote.renewBatch = (_, ids) => new Promise((resolve) => open.push(() => resolve(ids.map(Number))));
    const answers: number[][] = [];
    const streams = [];
    for (let i = 1; i <= 100; i++) {
      streams.push(renewals.renewAll([BigInt(i), 500n], (id, ttl) => void answers.push([Number(id), ttl])));
      await clock.advance(0);
    }
    expect(open).toHaveLength(MAX_OPEN_REQUESTS.batches);
    for (const respond of open) {
      respond();
      await clock.advance(0);
    }
    await Promise.all(streams);
    expect(open).toHaveLength(MAX_OPEN_REQUESTS.batches + 1);
    expect([answers.length, answers.filter(([id, ttl]) => id !== ttl)]).toEqual([200, []]);
  });

  it('of many streams wait for a silent leader without batches, but not for long after the next is elected', async () => {
    depose();
    remote.renew = (_, id) => new Promise(() => forwarded.push(id));
    const streams = Array.from({ length: 300 }, () => renewals.renewAll([LEASE], () => {}));
    await clock.advance(0);
    expect(forwarded).toHaveLength(MAX_OPEN_REQUESTS.others);
    remote.renew = async () => 10;
    leadership.update({ leader: OTHER, term: 4, role: 'follower' });
    await clock.advance(100);
    expect(await isOpen(Promise.all(streams))).toBe(false);
  });

  it('are offered as a batch once in each term to a leader that takes none', async () => {
    depose();
    let offers = 0;
    remote.renewBatch = async () => void offers++;
    for (let i = 0; i < 3; i++) await renewals.renewAll(idsUpTo(2), () => {});
    expect(offers).toBe(1);
    leadership.update({ leader: OTHER, term: 4, role: 'follower' });
    await renewals.renewAll(idsUpTo(2), () => {});
    expect([offers, forwarded.length]).toEqual([2, 8]);
  });

  it('are in flight together at such a leader, up to a limit', async () => {
    depose();
    const inFlight: Deferred<number>[] = [];
    remote.renew = () => inFlight[inFlight.push(new Deferred()) - 1]!.promise;
    const all = renewals.renewAll(idsUpTo(2 * MAX_SEPARATE_RENEWALS + 1), () => {});
    const rounds: number[] = [];
    while (await isOpen(all)) {
      rounds.push(inFlight.length);
      for (const renewal of inFlight.splice(0)) renewal.resolve(10);
    }
    expect(rounds).toEqual([MAX_SEPARATE_RENEWALS, MAX_SEPARATE_RENEWALS, 1]);
  });

  it('get the responses of one renewal after the other, in whatever order the leader completes them', async () => {
    depose();
    const FAILING = 0n;
    const renewOne = async (id: bigint): Promise<number> => {
      if (id === FAILING) throw new ServerError('TimeoutWaitAppliedIndex');
      return Number(id % 4n);
    };
    const record = async (run: (respond: (id: bigint, ttl: number) => void) => Promise<void>): Promise<string[]> => {
      const seen: string[] = [];
      await run((id, ttlSeconds) => void seen.push(`${id} ${ttlSeconds}`)).catch((error) => seen.push(String(error)));
      return seen;
    };
    const batches = fc.array(fc.bigInt({ min: 0n, max: 400n }), { maxLength: 300, size: 'max' });
    await fc.assert(
      fc.property(batches, fc.scheduler(), async (ids, scheduler) => {
        remote.renewBatch = async () => ids.map((id) => (id % 8n === 1n ? 1 : undefined));
        remote.renew = (_, id) => scheduler.schedule(renewOne(id));
        const expected = await record(async (respond) => {
          for (const id of ids) respond(id, await renewOne(id));
        });
        expect(await scheduler.waitFor(record((respond) => renewals.renewAll(ids, respond)))).toEqual(expected);
      }),
      { numRuns: 15 },
    );
  });
});

describe('the remaining time of a lease', () => {
  it('is returned after a quorum has confirmed the leader', async () => {
    const left = renewals.timeToLive(LEASE, false);
    await clock.advance(3_000);
    expect(await isOpen(left)).toBe(true);
    barriers[0]!.resolve();
    expect(await left).toEqual({ ttlSeconds: 7, grantedSeconds: 10, keys: [] });
  });

  it('has the keys that a follower has after a read barrier, and is missing if the lease was revoked meanwhile', async () => {
    depose();
    remote.timeToLive = async () => ({ ttlSeconds: 7, grantedSeconds: 10 });
    const [first, second] = [renewals.timeToLive(LEASE, true), renewals.timeToLive(LEASE, true)];
    await clock.advance(1);
    table.attach(LEASE, 'late');
    barriers[0]!.resolve();
    expect(await first).toEqual({ ttlSeconds: 7, grantedSeconds: 10, keys: ['late'] });
    table.revoke(LEASE);
    barriers[1]!.resolve();
    expect(await second).toBeUndefined();
  });
});

it("takes a follower's term as the confirmation of its own batch only", async () => {
  // The batch was delayed while the followers elected a successor, which is why no heartbeat gets a reply.
  const before = renewals.renew(LEASE);
  const forwardedBatch = renewals.renewBatchAsLeader([LEASE], undefined, { id: OTHER, term: 2 });
  const after = renewals.renew(LEASE);
  expect(await forwardedBatch).toEqual([10]);
  await clock.advance(10);
  depose();
  await clock.advance(100);
  expect(await Promise.all([before, after])).toEqual([10, 10]);
  expect(forwarded).toEqual([LEASE, LEASE]);
});
