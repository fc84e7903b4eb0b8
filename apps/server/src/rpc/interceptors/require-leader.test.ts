import { rpc } from '@kontiki/proto';
import { ManualClock } from '@kontiki/std/testing';
import { beforeEach, expect, it } from 'vitest';
import type { ServerError } from '../../errors.js';
import type { Call } from '../service.js';
import type { Check } from './interceptors.js';
import { requireLeader } from './require-leader.js';

const ELECTION_MS = 1000;

let clock: ManualClock;
let check: Check;
let setLeader: (hasLeader: boolean) => void;

function startMember(hasLeader: boolean): void {
  const consensus = {
    hasLeader,
    onLeader(listener: (hasLeader: boolean) => void) {
      setLeader = (now) => listener((consensus.hasLeader = now));
    },
  };
  clock = new ManualClock();
  check = requireLeader(consensus, { clock, electionMs: ELECTION_MS })(rpc.KVDefinition, rpc.KVDefinition.methods.put)!;
}

beforeEach(() => startMember(true));

/** A call and its state: waiting, served, or the error that ended it. */
function open(kind: 'unary' | 'stream', hasleader = 'true'): { state: string; cancel(): void } {
  const opened = { state: 'waiting', cancel: (): void => {} };
  const fail = (error: unknown): void => void (opened.state = (error as ServerError).condition);
  const call: Pick<Call, 'metadata' | 'stream' | 'onCancel'> = {
    metadata: () => hasleader,
    stream: kind === 'stream' ? { end: fail, onEnd() {} } : undefined,
    onCancel: (callback) => void (opened.cancel = callback),
  };
  const serve = (): void => void (opened.state = 'served');
  try {
    const checked = check(call as Call);
    if (checked === undefined) serve();
    else checked.then(serve, fail);
  } catch (error) {
    fail(error);
  }
  return opened;
}

async function statesAfter(ms: number, calls: readonly { readonly state: string }[]): Promise<string[]> {
  await clock.advance(ms);
  return calls.map(({ state }) => state);
}

it('serves the calls that arrive during an election when it is decided', async () => {
  const before = open('stream');
  setLeader(false);
  const calls = [before, open('stream'), open('unary')];
  expect(await statesAfter(0.9 * ELECTION_MS, calls)).toEqual(['served', 'waiting', 'waiting']);
  setLeader(true);
  expect(await statesAfter(10 * ELECTION_MS, calls)).toEqual(['served', 'served', 'served']);
});

it('rejects unary calls after one election timeout without a leader, and all streams after three', async () => {
  const before = open('stream');
  setLeader(false);
  await clock.advance(0.5 * ELECTION_MS);
  const calls = [before, open('stream'), open('unary')];
  expect(await statesAfter(0.5 * ELECTION_MS, calls)).toEqual(['served', 'waiting', 'NoLeader']);
  expect(open('unary').state).toBe('NoLeader');
  expect(await statesAfter(2 * ELECTION_MS - 1, calls)).toEqual(['served', 'waiting', 'NoLeader']);
  expect(await statesAfter(1, calls)).toEqual(['NoLeader', 'NoLeader', 'NoLeader']);
  expect(open('stream').state).toBe('NoLeader');
  expect(open('stream', 'false').state).toBe('served');
});

it('ends a stream that waited for one election when a later one takes too long', async () => {
  setLeader(false);
  const calls = [open('stream')];
  await clock.advance(2 * ELECTION_MS);
  setLeader(true);
  setLeader(false);
  expect(await statesAfter(2 * ELECTION_MS, calls)).toEqual(['served']);
  expect(await statesAfter(ELECTION_MS, calls)).toEqual(['NoLeader']);
});

it('does not serve a call that was cancelled while it waited', async () => {
  setLeader(false);
  const call = open('unary');
  call.cancel();
  setLeader(true);
  expect(await statesAfter(0, [call])).toEqual(['ContextCanceled']);
});

it('waits no longer on a member that has never had a leader', async () => {
  startMember(false);
  const calls = [open('stream')];
  expect(await statesAfter(0, calls)).toEqual(['waiting']);
  expect(await statesAfter(3 * ELECTION_MS, calls)).toEqual(['NoLeader']);
});
