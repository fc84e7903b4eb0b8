/** Properties of the decision, for every combination of the conditions of up to five voters. */
import { CORRUPT, NOSPACE } from '@kontiki/cluster';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { TroubleKind } from '../observability/trouble.js';
import { decide, reasonsToAvoid } from './decide.js';
import type { Action, AlarmFacts, Facts, MemberFacts } from './facts.js';

const CONDITIONS = ['healthy', 'low_space', 'corruption', 'disk_stall', 'silent'] as const;
type Condition = (typeof CONDITIONS)[number];
const LONG_MS = 1e6;
const OFFICE = {
  commit: 10,
  commitWaitMs: 0,
  isHandingOver: false,
  isSendingSnapshot: false,
  steppedDownAgoMs: LONG_MS,
  movedAgoMs: LONG_MS,
};

/** Each list of conditions for 1 to 5 voters. The first voter leads. */
function* clusters(): Iterable<readonly Condition[]> {
  let lists: Condition[][] = [[]];
  for (let size = 1; size <= 5; size++) {
    lists = lists.flatMap((list) => CONDITIONS.map((condition) => [...list, condition]));
    yield* lists.filter(([leader]) => leader !== 'silent');
  }
}

const kindsOf = (condition: Condition): TroubleKind[] =>
  condition === 'healthy' || condition === 'silent' ? [] : [condition];

/** What a member knows of a cluster that has been in this state for a long time. Ids are positions, from 1. */
function factsOf(all: readonly Condition[], self: number, alarms: readonly AlarmFacts[], more = {}): Facts {
  const members = all.map(
    (condition, i): MemberFacts => ({
      ...{ id: BigInt(i + 1), isLearner: false, name: 'm', peerUrls: [], clientUrls: [], isRebuiltVoter: false },
      ...{ match: 10, aheadMs: 0, triedAgoMs: LONG_MS },
      report: { value: condition === 'silent' ? condition : kindsOf(condition), steadyMs: LONG_MS },
      ...more,
    }),
  );
  const isDiskLow = all[self] === 'low_space';
  return {
    ...{
      electionMs: 1000,
      recoversFromNoSpace: true,
      keepsCorruptAlarm: false,
      promoteLearnersAfterMs: 1,
      promotesAllLearners: false,
      priority: 1,
      patience: { steadyMs: 10_000, maxSteadyMs: 300_000, afterMoveMs: 600_000 },
    },
    ...{ self: BigInt(self + 1), members, returningVoters: 0, alarms, trouble: kindsOf(all[self]!) },
    ...{ hasRefusedWrite: false, isDataMended: false, alarmed: [], isOnlyDatabaseHanging: true },
    disk: { availableBytes: isDiskLow ? 1 : 1e12, isDiskLow },
    database: { sizeBytes: 1, inUseBytes: 1, quotaBytes: 100 },
    office: self > 0 ? undefined : OFFICE,
  };
}

/** The members that run and whose disks can take an entry. */
const acting = (all: readonly Condition[]): number[] =>
  all.flatMap((condition, i) => (i === 0 || (condition !== 'silent' && condition !== 'disk_stall') ? [i] : []));
const alarmOf = (i: number, alarm: AlarmFacts['alarm']): AlarmFacts => ({
  ...{ memberID: BigInt(i + 1), alarm, activeMs: LONG_MS, owner: 'member' },
});
const ofKind = (actions: readonly Action[], ...kinds: string[]) => actions.filter(({ kind }) => kinds.includes(kind));

it('a healthy majority accepts writes: no alarm comes, every alarm ends, and a healthy voter gets to lead', () => {
  let count = 0;
  for (const all of clusters()) {
    if (2 * all.filter((condition) => condition === 'healthy').length <= all.length) continue;
    count++;
    const quiet = all.flatMap((_, i) => decide(factsOf(all, i, [])));
    expect(ofKind(quiet, 'raise'), `${all}`).toEqual([]);
    const successors = ofKind(quiet, 'hand-over').map((action) => all[Number((action as { id: bigint }).id) - 1]);
    expect(successors, `${all}`).toEqual(all[0] === 'healthy' ? [] : ['healthy']);

    const alarms = all.flatMap((condition, i) => [
      alarmOf(i, NOSPACE),
      ...(condition === 'corruption' ? [alarmOf(i, CORRUPT)] : []),
    ]);
    const actions = acting(all).flatMap((i) => decide(factsOf(all, i, alarms)));
    const isEnded = ({ memberID, alarm }: AlarmFacts): boolean =>
      actions.some((action) => action.kind === 'end' && action.id === memberID && action.alarm === alarm);
    expect(
      alarms.filter((alarm) => !isEnded(alarm)),
      `${all}`,
    ).toEqual([]);
  }
  expect(count).toBe(194);
});

it('trouble that all responding voters have changes neither the leader nor who is ready', () => {
  for (const all of clusters()) {
    const [common] = all;
    if (!all.every((condition) => condition === common || condition === 'silent')) continue;
    for (const [i, condition] of all.entries()) {
      if (condition === 'silent') continue;
      const facts = factsOf(all, i, []);
      const stuck = { ...facts, office: facts.office && { ...facts.office, commitWaitMs: LONG_MS } };
      expect(ofKind([...decide(facts), ...decide(stuck)], 'hand-over', 'step-down'), `${all}`).toEqual([]);
      expect(reasonsToAvoid(facts), `${all}`).toEqual(common === 'corruption' ? [common] : []);
      if (common === 'disk_stall') expect(decide(facts)).toEqual([]);
    }
  }
});

it('a leader that still commits stays, unless a majority has disks that can store a vote in time', () => {
  for (const all of clusters()) {
    const quick = all.filter((condition) => condition !== 'silent' && condition !== 'disk_stall');
    if (2 * quick.length > all.length) continue;
    expect(ofKind(decide(factsOf(all, 0, [])), 'hand-over', 'step-down'), `${all}`).toEqual([]);
  }
});

it('a member raises an alarm exactly if confirmed reports leave no majority without its trouble', () => {
  for (const all of clusters()) {
    const [own] = all;
    const free = all.filter((condition) => condition !== own).length;
    const isDue = (own === 'low_space' || own === 'corruption') && 2 * free <= all.length;
    expect(ofKind(decide(factsOf(all, 0, [])), 'raise'), `${all}`).toHaveLength(Number(isDue));
    // Its own measurement needs no confirmation, and suffices among one or two voters.
    const once = factsOf(all, 0, [], { report: { value: kindsOf(own!), steadyMs: 0 } });
    expect(ofKind(decide(once), 'raise'), `${all}`).toHaveLength(Number(isDue && all.length <= 2));
  }
});

it('the leadership goes to a healthy voter of the highest priority in one step, and stays there', () => {
  const wrong: string[] = [];
  for (const all of clusters()) {
    const plain = factsOf(all, 0, []);
    const canElect = 2 * all.filter((each) => each !== 'silent' && each !== 'disk_stall').length > all.length;
    // The others are interchangeable, so their priorities need only be in descending order.
    for (const priorities of priorityLists(all.length)) {
      const members = plain.members.map((member, i) => ({
        ...member,
        candidate: { priority: priorities[i]!, lagMs: 0, fitMs: LONG_MS, setbacks: 0 },
      }));
      const actions = ofKind(
        decide({ ...plain, members, priority: priorities[0]! }),
        'hand-over',
        'prefer',
        'step-down',
      );
      const best = Math.max(...priorities.filter((_, i) => all[i] === 'healthy'));
      const isDue = canElect && best >= 0 && (all[0] !== 'healthy' || priorities[0]! < best);
      const chosen = actions.map((action) => Number((action as { id: bigint }).id) - 1);
      const isRight =
        chosen.length === Number(isDue) && chosen.every((i) => all[i] === 'healthy' && priorities[i] === best);
      if (!isRight) wrong.push(`${all} with ${priorities}`);
    }
  }
  expect(wrong).toEqual([]);
});

function priorityLists(size: number): readonly (readonly number[])[] {
  if (size === 1) return [[0], [1], [2]];
  return priorityLists(size - 1).flatMap((list) =>
    [0, 1, 2].filter((next) => size === 2 || next <= list.at(-1)!).map((next) => [...list, next]),
  );
}

const observed = <T>(value: fc.Arbitrary<T>) =>
  fc.option(fc.record({ value, steadyMs: fc.constantFrom(0, 500, LONG_MS) }), { nil: undefined });
const timeMs = fc.constantFrom(0, 600, LONG_MS);
const kinds = fc.subarray<TroubleKind>(['low_space', 'corruption', 'disk_stall']);
const anyMember = fc.record({
  ...{ isLearner: fc.boolean(), match: fc.constantFrom(undefined, 9, 10, 11), aheadMs: timeMs, triedAgoMs: timeMs },
  ...{ keepsUp: observed(fc.boolean()), isReadyToVote: observed(fc.boolean()), hasOwnMajority: observed(fc.boolean()) },
  report: observed(fc.oneof(kinds, fc.constant('silent' as const))),
});
const anyFacts = fc
  .tuple(fc.array(anyMember, { minLength: 1, maxLength: 7 }), kinds, fc.boolean(), timeMs, observed(fc.boolean()))
  .map(([members, trouble, leads, commitWaitMs, areLinksSlow]): Facts => {
    const facts = factsOf(
      members.map(() => 'healthy'),
      0,
      members.map((_, i) => alarmOf(i, CORRUPT)).slice(1),
    );
    return {
      ...facts,
      trouble,
      disk: { availableBytes: 1, isDiskLow: trouble.includes('low_space') },
      members: facts.members.map((member, i) => ({ ...member, ...members[i] })),
      office: leads ? { ...facts.office!, commitWaitMs, areLinksSlow } : undefined,
    };
  });

it.each([
  [false, 1000, 600, 1],
  [true, 1000, 600, 0],
  [true, 60_000, 600, 1],
  [true, 1000, 5000, 1],
])(
  'sends a snapshot: %s, slow links for %i ms, a commit waits %i ms: %i step-downs',
  (isSendingSnapshot, steadyMs, commitWaitMs, count) => {
    const facts = factsOf(['healthy', 'healthy', 'healthy'], 0, [], { hasOwnMajority: { value: true, steadyMs: 0 } });
    const office = { ...OFFICE, isSendingSnapshot, commitWaitMs, areLinksSlow: { value: true, steadyMs } };
    expect(ofKind(decide({ ...facts, office }), 'step-down')).toHaveLength(count);
  },
);

it('for any facts: learners have no say, no standby is promoted, and a successor is a current voter', async () => {
  await fc.assert(
    fc.property(anyFacts, (facts) => {
      const actions = decide(facts);
      const members = facts.members.filter(({ id, isLearner }) => !isLearner || id === facts.self);
      expect(actions).toEqual(decide({ ...facts, members }));
      expect(ofKind(actions, 'promote', 'end')).toEqual([]);
      if (facts.members[0]!.isLearner) expect(ofKind(actions, 'raise')).toEqual([]);
      const resignations = ofKind(actions, 'hand-over', 'step-down');
      expect(resignations.length).toBeLessThanOrEqual(facts.office === undefined ? 0 : 1);
      for (const action of resignations) {
        if (action.kind !== 'hand-over') continue;
        const { match, report } = facts.members.find(({ id }) => id === action.id)!;
        expect(match).toBeGreaterThanOrEqual(10);
        expect([[], 'silent']).toContainEqual(report?.value);
      }
    }),
    { numRuns: 3000 },
  );
});

it('for any facts: a hand-over for priority goes upwards, from a calm leader to a voter that has proved itself', async () => {
  const mostly = <T>(usual: T, other: fc.Arbitrary<T>) => fc.oneof({ arbitrary: fc.constant(usual), weight: 4 }, other);
  const priority = fc.nat(3);
  const candidate = fc.record({
    ...{ priority, lagMs: mostly(0, timeMs), setbacks: fc.nat(5) },
    fitMs: fc.constantFrom(0, 2000, 10_000, 30_000, LONG_MS),
  });
  const sound = { isLearner: false, match: 10, report: { value: [], steadyMs: LONG_MS } };
  const members = fc.array(fc.tuple(mostly<object>(sound, anyMember), candidate), { minLength: 1, maxLength: 5 });
  const office = fc.record({ commitWaitMs: mostly(0, timeMs), movedAgoMs: mostly(LONG_MS, timeMs) });
  let count = 0;
  await fc.assert(
    fc.property(members, priority, mostly([], kinds), office, (all, own, trouble, times) => {
      const plain = factsOf(
        all.map(() => 'healthy'),
        0,
        [],
      );
      const facts: Facts = {
        ...{ ...plain, priority: own, trouble, office: { ...OFFICE, ...times } },
        members: plain.members.map((member, i) => ({ ...member, ...all[i]![0], candidate: all[i]![1] })),
      };
      const actions = ofKind(decide(facts), 'hand-over', 'prefer', 'step-down');
      expect(actions.length).toBeLessThanOrEqual(1);
      const [action] = actions;
      if (action?.kind !== 'prefer') return;
      count++;
      const { isLearner, report, candidate: chosen } = facts.members.find(({ id }) => id === action.id)!;
      expect([trouble, times]).toEqual([[], { commitWaitMs: 0, movedAgoMs: LONG_MS }]);
      expect([isLearner, report?.value, chosen!.lagMs]).toEqual([false, [], 0]);
      expect(chosen!.priority).toBeGreaterThan(own);
      const neededMs = [own === 0 ? 2000 : 10_000, 30_000, 90_000, 270_000][chosen!.setbacks] ?? 300_000;
      expect(Math.min(chosen!.fitMs, report!.steadyMs)).toBeGreaterThanOrEqual(neededMs);
    }),
    { numRuns: 3000 },
  );
  expect(count).toBeGreaterThan(100);
});
