import { type Member, Membership } from '@kontiki/cluster';
import { NO_NODE } from '@kontiki/raft';
import { ManualClock } from '@kontiki/std/testing';
import { beforeEach, describe, expect, it } from 'vitest';
import { ServerError } from '../errors.js';
import { callLeader, type LeaderCallOptions, LeaderUnavailableError } from './call-leader.js';
import { Leadership } from './leadership.js';

const SELF = 1n;
const noStore = { saveMember() {}, removeMember() {}, saveClusterVersion() {}, saveDowngrade() {} };
const member = (id: bigint): Member => ({ id, peerUrls: [], isLearner: false, name: `m${id}`, clientUrls: [] });

let clock: ManualClock;
let leadership: Leadership;
let options: LeaderCallOptions;
const lead = (leader: bigint, term: number): void =>
  leadership.update({ leader, term, role: leader === SELF ? 'leader' : 'follower' });

beforeEach(() => {
  clock = new ManualClock();
  leadership = new Leadership(SELF, 1);
  const saved = { members: [1n, 2n, 3n].map(member), removed: [], clusterVersion: undefined };
  options = { leadership, membership: new Membership(9n, noStore, saved), clock, timeoutMs: 1000 };
});

/** The outcome of a call; `open` while it is pending. */
function outcomeOf(question: Promise<unknown>): { now(): unknown } {
  let outcome: unknown = 'open';
  question.then(
    (value) => {
      outcome = value;
    },
    (error: Error) => {
      outcome = error instanceof ServerError ? error.condition : error.message;
    },
  );
  return { now: () => outcome };
}

const here = (): Promise<string> => Promise.resolve('here');
const there = ({ name }: Member): Promise<string> => Promise.resolve(`at ${name}`);

describe('a call of the leader', () => {
  it('is handled locally if this member leads', async () => {
    lead(SELF, 2);
    expect(await callLeader(options, { local: here, forward: there })).toBe('here');
  });

  it('is forwarded to another leader', async () => {
    lead(3n, 2);
    expect(await callLeader(options, { local: here, forward: there })).toBe('at m3');
  });

  it('waits for a leader until the request timeout', async () => {
    const early = outcomeOf(callLeader(options, { local: here, forward: there }));
    const late = outcomeOf(callLeader({ ...options, timeoutMs: 100 }, { local: here, forward: there }));
    await clock.advance(200);
    lead(2n, 2);
    await clock.advance(200);
    expect([early.now(), late.now()]).toEqual(['at m2', 'NoLeader']);
    expect(leadership.leader).not.toBe(NO_NODE);
  });

  it('is repeated if the leader does not respond, but not after an error response', async () => {
    lead(2n, 2);
    let tries = 0;
    const unreachable = outcomeOf(
      callLeader(options, {
        local: here,
        forward: () => (++tries < 3 ? Promise.reject(new Error('refused')) : there(member(2n))),
      }),
    );
    const refused = outcomeOf(
      callLeader(options, { local: here, forward: () => Promise.reject(new ServerError('LearnerNotReady')) }),
    );
    await clock.advance(500);
    expect([unreachable.now(), tries, refused.now()]).toEqual(['at m2', 3, 'LearnerNotReady']);
  });

  it('does not wait for the response of a deposed leader', async () => {
    lead(2n, 2);
    const outcome = outcomeOf(
      callLeader(options, {
        local: here,
        forward: (leader) => (leader.id === 2n ? new Promise(() => {}) : there(leader)),
      }),
    );
    await clock.advance(100);
    expect(outcome.now()).toBe('open');
    lead(3n, 3);
    await clock.advance(100);
    expect(outcome.now()).toBe('at m3');
  });

  it('is repeated while the local leader is not ready, and fails with any other error', async () => {
    lead(SELF, 2);
    let ready = false;
    const patient = outcomeOf(
      callLeader(options, {
        local: () => (ready ? here() : Promise.reject(new LeaderUnavailableError('duties'))),
        forward: there,
      }),
    );
    const broken = outcomeOf(callLeader(options, { local: () => Promise.reject(new Error('a bug')), forward: there }));
    await clock.advance(100);
    ready = true;
    await clock.advance(100);
    expect([patient.now(), broken.now()]).toEqual(['here', 'a bug']);
  });

  it('ends when its signal aborts', async () => {
    const abandoned = new AbortController();
    const outcome = outcomeOf(callLeader(options, { local: here, forward: there, signal: abandoned.signal }));
    abandoned.abort(new Error('the client left'));
    await clock.advance(100);
    expect(outcome.now()).toBe('the client left');
  });
});
