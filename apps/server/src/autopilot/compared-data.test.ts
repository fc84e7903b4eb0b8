import { CORRUPT } from '@kontiki/cluster';
import { noopLogger, pause } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { describe, expect, it } from 'vitest';
import { CorruptDataError, CorruptionCheck, type Finding } from '../maintenance/corruption-check.js';
import type { LocalHash, PeerHash } from '../maintenance/data-comparer.js';
import { decideAlarms } from './alarms.js';

const SELF = 1n;

/** A cluster whose members respond with the hashes of the test. */
function cluster(
  peers: Record<string, PeerHash | Error>,
  options: {
    everyMs?: number;
    compactionIntervalMs?: number;
    maxShare?: number;
    hashMs?: number;
    raisesAlarms?: boolean;
  } = {},
) {
  const clock = new ManualClock();
  const state = {
    own: { hash: 7, compactRevision: 2, hashRevision: 10 } as LocalHash,
    peers,
    remembered: [] as LocalHash[],
    revision: 10,
    requests: [] as number[],
    leads: true,
    hasKeys: true,
    learners: [] as bigint[],
    knownCorrupt: [] as bigint[],
    onBarrier: () => {},
  };
  const alarms: bigint[] = [];
  /** The members that were told that they are corrupt. */
  const told: bigint[] = [];
  const lines: string[] = [];
  const line = (message: string): number => lines.push(message);
  /** As the autopilot of a leader without trouble does. */
  const act = (finding: Finding): void => {
    const ids = [SELF, ...Object.keys(state.peers).map(BigInt)];
    const facts = {
      ...{ finding, self: SELF, trouble: [], disk: {}, office: {} },
      members: ids.map((id) => ({ id, isLearner: state.learners.includes(id) })),
      alarms: alarms.map((memberID) => ({ memberID, alarm: CORRUPT, activeMs: 5000 })),
    };
    for (const action of decideAlarms(facts as never)) {
      if (action.kind === 'raise') alarms.push(action.id);
      else if (action.kind === 'end') alarms.splice(alarms.indexOf(action.id), 1);
      else if (action.kind === 'report-corrupt') told.push(action.id);
    }
  };
  const subject = new CorruptionCheck(
    {
      clock,
      logger: { ...noopLogger, info: line, warn: line, error: line },
      memberId: SELF,
      peers: () => Object.keys(state.peers).map(BigInt),
      voters: () => [SELF, ...Object.keys(state.peers).map(BigInt)].filter((id) => !state.learners.includes(id)),
      isKnownCorrupt: async (id) => state.knownCorrupt.includes(id),
      hasClusterAlarm: () => alarms.includes(0n),
      hasKeys: () => state.hasKeys,
      async hash() {
        if (options.hashMs !== undefined) await pause(clock, options.hashMs);
        return state.own;
      },
      peerHash: async (id, revision) => {
        state.requests.push(revision);
        const answer = state.peers[String(id)]!;
        if (answer instanceof Error) throw answer;
        return answer;
      },
      compactionHashes: () => state.remembered,
      barrier: async () => {
        if (!state.leads) throw new Error('not the leader');
        state.onBarrier();
      },
      revision: () => state.revision,
      onFinding: (finding) => act(finding),
    },
    {
      intervalMs: options.everyMs ?? 0,
      raisesAlarms: options.raisesAlarms ?? true,
      compactionIntervalMs: options.compactionIntervalMs ?? 0,
      ...(options.maxShare !== undefined && { maxShare: options.maxShare }),
    },
  );
  return { subject, clock, state, alarms, told, lines };
}

const says = (hash: number, compactRevision = 2, revision = 10): PeerHash => ({ hash, compactRevision, revision });

describe('before serving', () => {
  it('a member with the same data as the others can start', async () => {
    const { subject, state } = cluster({ 2: says(7), 3: says(7) });
    await subject.initial();
    expect(state.requests).toEqual([10, 10]);
  });

  it('a member that knows no peers does not doubt its data, also before it has become a voter', async () => {
    for (const learners of [[], [SELF]]) {
      const { subject, state, lines } = cluster({});
      state.learners = learners;
      await subject.initial();
      expect(lines).not.toContain('data is not known to be equal on all members');
    }
  });

  it('a member with another history cannot start if the difference is found twice', async () => {
    const { subject, clock } = cluster({ 2: says(8), 3: says(8) });
    const started = subject.initial();
    const refused = expect(started).rejects.toThrow(CorruptDataError);
    const named = expect(started).rejects.toThrow(/^1 found data inconsistency with peers/);
    await clock.advance(1000);
    await refused;
    await named;
  });

  it('a difference that disappears within a second is ignored, also if the leader changes', async () => {
    const { subject, clock, state } = cluster({ 2: says(8) });
    const started = subject.initial();
    await clock.advance(100);
    subject.stop();
    await clock.advance(400);
    state.peers['2'] = says(7);
    await clock.advance(500);
    await started;
  });

  it('a member that a majority confirms can start beside one that differs, and beside any learner', async () => {
    await cluster({ 2: says(7), 3: says(8) }).subject.initial();
    const { subject, state } = cluster({ 2: says(8), 3: says(8) });
    state.learners = [2n, 3n];
    await subject.initial();
  });

  it('members that do not respond or have compacted another revision are ignored', async () => {
    const { subject, lines } = cluster({ 2: new Error('FutureRev'), 3: says(9, 4) });
    await subject.initial();
    expect(lines).toContain('cannot compare data with a member');
    expect(lines.at(-1)).toBe('data is not known to be equal on all members');
  });
});

describe('a member that replaces another one', () => {
  it('is not reported while the removed one still responds at its address', async () => {
    const { subject, clock, alarms, state } = cluster(
      { 2: says(7), 3: { ...says(8), member: 'ff' } },
      { everyMs: 1000 },
    );
    subject.start();
    await clock.advance(10_000);
    expect(alarms).toEqual([]);
    state.peers['3'] = { ...says(8), member: '3' };
    await clock.advance(3000);
    expect(alarms).toContain(3n);
    subject.stop();
  });

  it('gets no alarm for the removed one, which would never end', async () => {
    const { subject, clock, alarms, state } = cluster({ 2: says(7), 3: says(8) }, { everyMs: 1000 });
    let barriers = 0;
    state.onBarrier = () => {
      // After the second comparison, which confirms the difference.
      if (++barriers === 2) delete state.peers['3'];
    };
    subject.start();
    await clock.advance(10_000);
    expect(barriers).toBeGreaterThan(2);
    expect(alarms).toEqual([]);
    subject.stop();
  });
});

describe('on the leader, complete histories', () => {
  it('are compared at the interval, and the minority is reported', async () => {
    const { subject, clock, alarms, state } = cluster({ 2: says(7), 3: says(8) }, { everyMs: 5000 });
    subject.start();
    await clock.advance(4999);
    expect(state.requests).toEqual([]);
    await clock.advance(1001 + 1000);
    expect(alarms).toEqual([3n]);
    subject.stop();
    expect(clock.pending).toBe(0);
  });

  it('are compared less often if that would take more than its share of the time', async () => {
    const { subject, clock, state } = cluster({ 2: says(7) }, { everyMs: 10_000, hashMs: 1000, maxShare: 0.01 });
    subject.start();
    await clock.advance(105_000);
    expect(state.requests).toEqual([10]);
    await clock.advance(10_000);
    expect(state.requests).toEqual([10, 10]);
    subject.stop();
  });

  it('are not called equal if a member cannot be compared, which causes no alarm', async () => {
    const { subject, clock, alarms, lines } = cluster({ 2: says(7), 3: new Error('down') }, { everyMs: 5000 });
    subject.start();
    await clock.advance(16_500);
    expect(alarms).toEqual([]);
    expect(lines.filter((line) => line.includes('equal'))).toEqual(
      Array(3).fill('data is not known to be equal on all members'),
    );
    subject.stop();
  });

  it('cause no alarm if a difference is found only once', async () => {
    const { subject, clock, alarms, state } = cluster({ 2: says(8), 3: says(7) }, { everyMs: 5000 });
    subject.start();
    await clock.advance(5500);
    state.peers['2'] = says(7);
    await clock.advance(2000);
    expect(alarms).toEqual([]);
    subject.stop();
  });

  it('cause no alarm if each of two comparisons blames another member', async () => {
    const { subject, clock, alarms, state } = cluster({ 2: says(8), 3: says(7) }, { everyMs: 5000 });
    subject.start();
    await clock.advance(5500);
    state.peers = { 2: says(7), 3: says(8) };
    await clock.advance(2000);
    expect(alarms).toEqual([]);
    subject.stop();
  });

  it('without any key blame no etcd, whose hash then depends on the progress of its compaction', async () => {
    const { subject, clock, alarms, state } = cluster({ 2: says(8), 3: says(9) }, { everyMs: 5000 });
    state.hasKeys = false;
    await subject.initial();
    subject.start();
    await clock.advance(20_000);
    expect(alarms).toEqual([]);
    state.peers = { 2: says(7), 3: { ...says(9), member: '3' } };
    await clock.advance(10_000);
    expect(alarms).toEqual([3n]);
    subject.stop();
  });

  it('are requested again from a follower that is behind', async () => {
    const { subject, clock, alarms, state, lines } = cluster({ 2: new Error('FutureRev') }, { everyMs: 5000 });
    subject.start();
    await clock.advance(5500);
    state.peers['2'] = says(8);
    await clock.advance(500 + 1000);
    expect(alarms).toEqual([0n]);
    expect(lines).not.toContain('cannot compare data with a member');
    subject.stop();
  });

  it('cause an alarm for a member ahead of the leader, and for the cluster without a majority', async () => {
    const ahead = cluster({ 2: says(7, 2, 11), 3: says(7) }, { everyMs: 5000 });
    ahead.subject.start();
    await ahead.clock.advance(6500);
    expect(ahead.alarms).toEqual([2n]);
    ahead.subject.stop();
    const torn = cluster({ 2: says(8) }, { everyMs: 5000 });
    torn.subject.start();
    await torn.clock.advance(6500);
    expect(torn.alarms).toEqual([0n]);
    torn.subject.stop();
  });

  it('cause no alarm if the member is not the leader or was deposed', async () => {
    const { subject, clock, alarms, state, lines } = cluster({ 2: says(8), 3: says(7) }, { everyMs: 5000 });
    state.leads = false;
    subject.start();
    await clock.advance(6500);
    expect(lines).toContain('failed to compare data with the other members');
    state.leads = true;
    await clock.advance(4000);
    subject.stop();
    await clock.advance(10_000);
    expect(alarms).toEqual([]);
    expect(clock.pending).toBe(0);
  });
});

describe('who is blamed', () => {
  /** Compares once. */
  async function compared(peers: Parameters<typeof cluster>[0], learners: bigint[] = [], raisesAlarms = false) {
    const one = cluster(peers, { everyMs: 600_000, raisesAlarms });
    one.state.learners = learners;
    one.subject.start();
    await one.clock.advance(604_000);
    return one;
  }

  it('a voter outside the majority is told, and no alarm stops the others', async () => {
    expect(await compared({ 2: says(7), 3: says(8) })).toMatchObject({ told: [3n], alarms: [] });
  });

  it('the leader itself, also if it only lacks revisions that the others have', async () => {
    expect(await compared({ 2: says(8), 3: says(8) })).toMatchObject({ told: [SELF], alarms: [] });
    expect(await compared({ 2: says(7, 2, 12), 3: says(7, 2, 12) })).toMatchObject({ told: [SELF], alarms: [] });
  });

  it('learners outvote nobody, and cause no alarm even if a flag asks for alarms', async () => {
    expect(await compared({ 2: says(8), 3: says(8) }, [2n, 3n], true)).toMatchObject({ told: [2n, 3n], alarms: [] });
  });

  it('the whole cluster without a majority, until one agrees and each other voter is accounted for', async () => {
    const { clock, state, alarms, told } = await compared({ 2: says(8), 3: new Error('down') });
    expect({ alarms, told }).toEqual({ alarms: [0n], told: [] });
    state.peers = { 2: new Error('down'), 3: says(7) };
    await clock.advance(30_000);
    expect(alarms).toEqual([0n]);
    state.peers['2'] = says(8);
    await clock.advance(30_000);
    expect({ alarms, told }).toEqual({ alarms: [], told: [2n] });
  });

  it('the alarm of the cluster ends when the voter that differs is replaced, also under the next leader', async () => {
    const { subject, clock, state, alarms } = cluster({ 4: new Error('FutureRev') }, { everyMs: 600_000 });
    alarms.push(0n);
    state.learners = [4n];
    subject.start();
    await clock.advance(10_000);
    expect(alarms).toEqual([]);
  });

  it('a member that knows that it is corrupt does not split the cluster', async () => {
    const { subject, clock, state, alarms } = cluster({ 2: says(8), 3: new Error('down') }, { everyMs: 5000 });
    state.knownCorrupt = [2n];
    subject.start();
    await clock.advance(20_000);
    expect(alarms).toEqual([]);
  });
});

it.each([
  [true, { 2: says(7), 3: says(8) }],
  [false, { 2: says(8), 3: says(8) }],
  [false, { 2: says(7, 4), 3: says(7, 4) }],
])('data is sound only if a majority is known to have the same: %s', async (isSound, peers) => {
  expect(await cluster(peers).subject.isSound()).toBe(isSound);
});

it('leaves no timer when it is stopped', async () => {
  const { subject, clock, alarms } = cluster({ 2: says(8) }, { everyMs: 5000 });
  subject.start();
  await clock.advance(5500);
  subject.stop();
  expect(clock.pending).toBe(0);
  await clock.advance(5000);
  expect(alarms).toEqual([]);
});

describe('on the leader, compactions', () => {
  const remembered = (hash: number, hashRevision: number): LocalHash => ({ hash, compactRevision: 2, hashRevision });

  it('are compared starting with the latest, and only once if all members agree', async () => {
    const { subject, clock, state, alarms } = cluster({ 2: says(7), 3: says(7) }, { compactionIntervalMs: 60_000 });
    state.remembered = [remembered(7, 4), remembered(7, 8)];
    subject.start();
    await clock.advance(60_500);
    expect(state.requests).toEqual([8, 8]);
    await clock.advance(60_000);
    expect(state.requests).toEqual([8, 8]);
    state.remembered.push(remembered(7, 9));
    await clock.advance(60_000);
    expect(state.requests).toEqual([8, 8, 9, 9]);
    expect(alarms).toEqual([]);
    subject.stop();
  });

  it('continue with earlier ones if a member cannot be compared, and are repeated', async () => {
    const { subject, clock, state } = cluster({ 2: says(7), 3: new Error('down') }, { compactionIntervalMs: 60_000 });
    state.remembered = [remembered(7, 4), remembered(7, 8)];
    subject.start();
    await clock.advance(60_500);
    expect(state.requests).toEqual([8, 8, 4, 4]);
    state.peers['3'] = says(7);
    await clock.advance(60_000);
    expect(state.requests.slice(4)).toEqual([8, 8]);
    subject.stop();
  });

  it('cause one alarm for a member that compacted other data', async () => {
    const { subject, clock, state, alarms } = cluster({ 2: says(7), 3: says(8) }, { compactionIntervalMs: 60_000 });
    state.remembered = [remembered(7, 8)];
    subject.start();
    await clock.advance(62_000);
    expect(alarms).toEqual([3n]);
    await clock.advance(120_000);
    expect(alarms).toEqual([3n]);
    subject.stop();
  });

  it('are not requested in a cluster with one member', async () => {
    const { subject, clock, state } = cluster({}, { compactionIntervalMs: 60_000 });
    state.remembered = [remembered(7, 8)];
    subject.start();
    await clock.advance(120_000);
    expect(state.requests).toEqual([]);
    subject.stop();
  });
});
