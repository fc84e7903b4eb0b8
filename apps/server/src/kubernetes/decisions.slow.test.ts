import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ServerOptions } from '../config/options.js';
import { adviceOn } from './advice.js';
import { decideLeading } from './decide-leading.js';
import { decideLeaving, type LeavingFacts } from './decide-leaving.js';
import { decideMisaddressed } from './decide-misaddressed.js';
import { decideWaiting, type WaitingFacts } from './decide-waiting.js';
import { decideWithoutLeader } from './decide-without-quorum.js';
import { ordinalsBelow, type PodReport, type Release, type Seat } from './facts.js';
import { Names } from './names.js';
import { PODS, ReleaseModel } from './testing/release-model.js';

const ordinal = fc.nat(PODS - 1);
const size = fc.integer({ min: 1, max: PODS });
const event = <Kind extends string, Value>(weight: number, kind: Kind, value: fc.Arbitrary<Value>) => ({
  weight,
  arbitrary: fc.record({ kind: fc.constant(kind), value }),
});
const events = fc.array(
  fc.oneof(
    event(12, 'turn', fc.record({ ordinal, hasApi: fc.nat(5).map(Boolean), isOverdue: fc.nat(5).map((n) => n === 0) })),
    event(8, 'rounds', fc.integer({ min: 1, max: 6 })),
    event(4, 'start', ordinal),
    event(4, 'kill', ordinal),
    event(1, 'cut off', ordinal),
    event(2, 'connect', fc.constant(0)),
    event(2, 'lose', ordinal),
    event(3, 'members', size),
    event(1, 'request', fc.constantFrom('recover', 'recover-1', 'bootstrap')),
  ),
  { maxLength: 80, size: 'max' },
);

function round(model: ReleaseModel): void {
  for (const each of ordinalsBelow(PODS)) {
    model.start(each);
    model.turn(each);
  }
}

function connect(model: ReleaseModel): void {
  for (const pod of model.pods) pod.isCutOff = false;
}

/** Runs without faults, while an operator does what the logs say. */
function settle(model: ReleaseModel): void {
  connect(model);
  for (let i = 0; i < 60; i++) {
    round(model);
    for (const obstacle of model.obstacles.values()) {
      if (obstacle.kind === 'quorum lost') model.request('recover');
      if (obstacle.kind === 'all lost') model.request('bootstrap');
      if (obstacle.kind === 'only stale data') model.request(`recover-${obstacle.ordinals[0]}`);
      if (obstacle.kind === 'spare claims') {
        for (const each of obstacle.ordinals) model.loseVolume(each);
      }
    }
  }
}

describe('the pods of a release', () => {
  it('keep one cluster and its quorum through kills and losses between any two steps, and reach the wanted size', async () => {
    await fc.assert(
      fc.property(size, events, (members, history) => {
        const model = new ReleaseModel(members);
        for (const { kind, value } of history) {
          if (kind === 'turn') model.turn(value.ordinal, value);
          else if (kind === 'rounds') for (let i = 0; i < value; i++) round(model);
          else if (kind === 'start') model.start(value);
          else if (kind === 'kill') model.kill(value);
          else if (kind === 'cut off') model.pods[value]!.isCutOff = true;
          else if (kind === 'connect') connect(model);
          else if (kind === 'lose') model.loseVolume(value);
          else if (kind === 'members') model.setMembers(value);
          else model.request(value);
        }
        settle(model);
        const voters = model.cluster?.seats.map((seat) => !seat.isLearner && seat.ordinal).sort();
        expect({ voters, replicas: model.replicas, hasQuorum: model.hasQuorum }).toEqual({
          voters: ordinalsBelow(model.members),
          replicas: model.members,
          hasQuorum: true,
        });
      }),
      { numRuns: 300 },
    );
  });
});

const EMPTY: PodReport = { state: 'empty' };
const release: Release = { members: 3, replicas: 3, isDisposable: false, isAdopted: false, record: {} };
const running = (commit: number): PodReport => ({ state: 'running', hasLeader: false, commit, isLeaving: false });
const seat = (i: number): Seat => ({ id: BigInt(i + 1), url: `${i}`, ordinal: i, isLearner: false, isStarted: true });

const names = new Names({
  clustering: { statefulSet: 'store/kontiki' },
  member: { name: 'kontiki-1' },
  advertise: { peerUrls: ['https://kontiki-1.domain:2380'] },
} as unknown as ServerOptions);

describe('a pod without data', () => {
  const pods = new Map([EMPTY, EMPTY, EMPTY].entries());
  const facts: WaitingFacts = {
    ordinal: 0,
    url: 'http',
    mayBootstrap: true,
    prepared: undefined,
    release,
    views: [],
    pods,
    spareClaims: [],
  };

  it.each<[string, Partial<WaitingFacts>, string]>([
    ['in a new release', {}, 'prepare'],
    ['in a release of an earlier chart', { release: { ...release, isAdopted: true } }, 'wait'],
    ['with --initial-cluster-state=existing', { mayBootstrap: false }, 'wait'],
    ['without persistence', { release: { ...release, isDisposable: true, record: { cluster: '1' } } }, 'prepare'],
  ])('%s', (_, changes, kind) => {
    expect(decideWaiting({ ...facts, ...changes }).kind).toBe(kind);
  });

  it('says so if it cannot reach several members because they have another address', () => {
    const record = { cluster: 'c', size: 3, url: 'https' };
    expect(decideWaiting({ ...facts, release: { ...release, record }, pods: new Map([[0, EMPTY]]) })).toMatchObject({
      obstacle: { kind: 'other address', known: 'https' },
    });
  });

  describe('when only the volumes of removed members are left', () => {
    const decide = (request: string | undefined, changes: Partial<WaitingFacts>): string => {
      const record = { cluster: 'c', size: 1, request };
      const step = decideWaiting({ ...facts, release: { ...release, record }, ...changes });
      return step.kind === 'wait' ? adviceOn(step.obstacle, names, request) : step.kind;
    };
    const stale = new Map([EMPTY, { state: 'stale' } as const, { state: 'stale' } as const].entries());

    it('names them, and the way to their data', () => {
      expect(decide(undefined, { spareClaims: [3, 4] })).toMatch(/data-kontiki-3, data-kontiki-4.*members=5/);
      expect(decide(undefined, { pods: stale })).toMatch(/data-kontiki-1, data-kontiki-2.*"recover-1"/);
    });

    it('goes on with the data that was asked for, unless a volume without a pod may have a member', () => {
      expect([0, 1, 2].map((each) => decide('recover-2', { ordinal: each, pods: stale }))).toEqual([
        ...Array(2).fill('waiting for kontiki-2 to bootstrap the cluster'),
        'prepare',
      ]);
      expect(decide('recover-2', { ordinal: 2, pods: stale, spareClaims: [3] })).toContain('members=4');
    });

    it.each(['recover', 'recover-0', 'bootstrap', 'typo'])('answers the request %s', (request) => {
      expect(decide(request, { pods: stale })).toContain(`does not follow the request "${request}"`);
    });
  });

  it('does not join on the word of a member that may lag', () => {
    const seats = [{ ...seat(0), isStarted: false }, seat(1), seat(2)];
    const view = { from: '1', clusterId: 1n, isCurrent: false, seats };
    expect(decideWaiting({ ...facts, views: [view] }).kind).toBe('wait');
    expect(decideWaiting({ ...facts, views: [view, { ...view, from: '2' }] }).kind).toBe('join');
  });
});

it('recovers the member with the latest data', () => {
  const pods = new Map([EMPTY, EMPTY, EMPTY, running(7), running(9)].entries());
  const facts = {
    release: { ...release, replicas: 5, record: { request: 'recover' } },
    seats: [0, 1, 2, 3, 4].map(seat),
    pods,
  };
  expect([3, 4].map((each) => decideWithoutLeader({ ...facts, ordinal: each }).kind)).toEqual(['wait', 'recover']);
});

it.each([
  ['the longer log', 9, ['wait', 'recover']],
  ['the choice of an earlier release, which reports no log', undefined, ['recover', 'wait']],
])('recovers, of two members with one commit index, %s', (_, last, expected) => {
  const pods = new Map([EMPTY, EMPTY, EMPTY, { ...running(9), last }, { ...running(9), last: 10 }].entries());
  const facts = {
    release: { ...release, replicas: 5, record: { request: 'recover' } },
    seats: [0, 1, 2, 3, 4].map(seat),
    pods,
  };
  expect([3, 4].map((ordinal) => decideWithoutLeader({ ...facts, ordinal }).kind)).toEqual(expected);
});

it('goes on unasked if the only other voter was removed, but not if that lost its volume', () => {
  const decide = (other: PodReport): string => {
    const pods = new Map([running(7), { state: 'stale' } as const, other].entries());
    return decideWithoutLeader({ ordinal: 0, release, seats: [seat(0), seat(2)], pods }).kind;
  };
  expect([decide({ state: 'stale' }), decide(EMPTY)]).toEqual(['recover', 'wait']);
});

describe('a leader', () => {
  const record = { cluster: 'c', size: 1, url: 'http' };
  const alone = { ...release, members: 1, replicas: 1, record };
  const facts = {
    ordinal: 0,
    memberId: 1n,
    cluster: 'c',
    url: 'http',
    release: alone,
    healthy: new Set([1n]),
    pods: new Map(),
    isRebuilding: false,
  };

  it('leaves members alone that are no pods', () => {
    const replica = { ...seat(1), ordinal: undefined, isLearner: true };
    expect(decideLeading({ ...facts, seats: [seat(0), replica] })).toBeUndefined();
  });

  it('replaces its pod if new pods have another address, unless that loses data or other members know it', () => {
    const decide = (changes: Partial<Release>, seats = [seat(0)]): unknown => {
      const growing = { ...release, record: { ...record, size: seats.length }, nextUrl: 'https', ...changes };
      return decideLeading({ ...facts, seats, release: growing })?.kind;
    };
    expect(decide({})).toBe('replace');
    const others = [{ nextUrl: 'http' }, { nextUrl: undefined }, { isDisposable: true }].map((each) => decide(each));
    expect([...others, decide({}, [seat(0), seat(1)])]).toEqual(['wait', 'wait', 'wait', 'wait']);
  });

  it('corrects its own address while it is the only member', () => {
    expect(decideLeading({ ...facts, seats: [{ ...seat(0), ordinal: undefined }] })?.kind).toBe('update');
  });
});

it('replaces a pod with the wrong address only when the next one has the right one', () => {
  const known = names.formerUrl(['http://kontiki-1.domain:2380'])!;
  expect(known).toBe('http://kontiki-0.domain:2380');
  expect([names.url(1), 'http://elsewhere:2380'].map((url) => names.formerUrl([url]))).toEqual([undefined, undefined]);
  const releases = [{ ...release, nextUrl: known }, { ...release, nextUrl: names.url(0) }, release, undefined];
  expect(releases.map((each) => decideMisaddressed(known, each).kind)).toEqual(['replace', 'wait', 'wait', 'wait']);
});

describe('a member whose pod is terminated', () => {
  /** A letter for each pod: it `r`uns, is `t`erminated, or is `d`own. */
  const peers = (letters: string): Pick<LeavingFacts, 'seats' | 'pods'> => ({
    seats: ordinalsBelow(letters.length).map(seat),
    pods: new Map(
      [...letters].flatMap((letter, i): [number, PodReport][] =>
        letter === 'd' ? [] : [[i, { state: 'running', hasLeader: true, commit: 0, isLeaving: letter === 't' }]],
      ),
    ),
  });

  it.each([
    ['stay', 'for an update during a shrink', 0, 'ttt', 1, 'https'],
    ['stay', 'for an update during a shrink that keeps the address', 2, 'rrttt', 3, 'http'],
    ['stop', 'for an update after a shrink', 0, 't', 1, 'https'],
    ['stay', 'for an update while the first pod is down', 2, 'drt', 3, 'http'],
    ['stay', 'while it cannot reach the pod that was replaced before', 1, 'rtd', 3, 'http'],
    ['stay', 'as the lower of two deleted pods', 1, 'rtt', 3, 'http'],
    ['stop', 'as the higher of two deleted pods', 2, 'rtt', 3, 'http'],
    ['stop', 'if the others are a quorum although one is down', 4, 'drrrt', 5, 'http'],
    ['stop', 'if there is no quorum anyway', 4, 'rdddt', 5, 'http'],
    ['stop', 'if all pods are deleted', 0, 'ttt', 3, 'http'],
    ['stop', 'for an update', 1, 'rt', 2, 'http'],
    ['stay', 'for an address that would take the quorum', 1, 'rt', 2, 'https'],
  ])('decides to %s %s', (kind, _, own, letters, members, nextUrl) => {
    const facts = { ordinal: own, url: 'http', hasStayed: false, isOverdue: false, isUpdate: false, ...peers(letters) };
    expect(decideLeaving({ ...facts, release: { ...release, members, replicas: members, nextUrl } }).kind).toBe(kind);
  });

  it('keeps the quorum if an update terminates pods in any order, or all at once, and lets the update end', async () => {
    const steps = fc.array(fc.tuple(fc.constantFrom('terminate', 'decide', 'start'), fc.nat(6)), { size: 'large' });
    await fc.assert(
      fc.property(fc.integer({ min: 3, max: 7 }), fc.boolean(), steps, (members, isAtOnce, drawn) => {
        const all = ordinalsBelow(members);
        const letters = all.map((): string => (isAtOnce ? 't' : 'r'));
        const outdated = new Set(all);
        const take = (step: string, own: number): void => {
          if (step === 'terminate' && outdated.has(own)) letters[own] = 't';
          else if (step === 'start' && letters[own] === 'd') letters[own] = 'r';
          else if (step === 'decide' && letters[own] === 't') {
            const facts = { ordinal: own, url: 'http', hasStayed: false, isOverdue: false, isUpdate: true };
            const wanted = { ...release, members, replicas: members };
            if (decideLeaving({ ...facts, ...peers(letters.join('')), release: wanted }).kind !== 'stop') return;
            letters[own] = 'd';
            outdated.delete(own);
            expect(2 * letters.filter((letter) => letter !== 'd').length).toBeGreaterThan(members);
          }
        };
        for (const [step, own] of drawn) take(step, own % members);
        for (const _ of all)
          for (const step of ['terminate', 'decide', 'start']) for (const own of all) take(step, own);
        expect(letters.join('')).toBe('r'.repeat(members));
      }),
    );
  });
});
