import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { RaftError } from '../../errors.js';
import { type Attempt, repeatUntilTimeout } from './repeat-until-timeout.js';

function start(attempt: Attempt<string>, hasLeader: boolean) {
  const [clock, leadership] = [new ManualClock(), { hasLeader, changes: 0 }];
  const call = { outcome: 'pending', clock, leadership };
  repeatUntilTimeout(attempt, { clock, leadership, timeoutMs: 1000, timedOut: 'PROPOSAL_TIMED_OUT' }).then(
    (result) => (call.outcome = result),
    (error) => (call.outcome = error.code),
  );
  return call;
}

const never = () => new Promise<string>(() => {});

it('ends an attempt that waits for ever, as a read does on a member that gets no entries', async () => {
  const call = start(never, true);
  await call.clock.advance(999);
  expect(call.outcome).toBe('pending');
  await call.clock.advance(1);
  expect(call.outcome).toBe('PROPOSAL_TIMED_OUT');
});

it.each([
  [0, 'NO_LEADER'],
  [1, 'PROPOSAL_TIMED_OUT'],
])('withdraws a request that began without a leader: after %i leaders it is %s', async (leaders, code) => {
  let signal: AbortSignal | undefined;
  const call = start((given) => {
    signal = given;
    return never();
  }, false);
  call.leadership.changes += leaders;
  await call.clock.advance(1000);
  expect([call.outcome, signal?.aborted]).toEqual([code, true]);
});

it('repeats after a change of the leader, and not after other errors', async () => {
  const codes = ['LEADER_CHANGED', 'NO_LEADER', 'STOPPED', 'NO_LEADER'] as const;
  let attempts = 0;
  const call = start(() => Promise.reject(new RaftError(codes[attempts++]!, '')), true);
  await call.clock.advance(1);
  expect([call.outcome, attempts]).toEqual(['STOPPED', 3]);
});

it.each([
  ['NO_LEADER', 'TOO_MANY_WAITING'],
  ['LEADER_CHANGED', 'PROPOSAL_TIMED_OUT'],
] as const)('a repetition after %s that finds no room ends with %s', async (first, code) => {
  let attempts = 0;
  const call = start(() => Promise.reject(new RaftError(attempts++ === 0 ? first : 'TOO_MANY_WAITING', '')), true);
  await call.clock.advance(1);
  expect(call.outcome).toBe(code);
});
