import type { Entry, Message } from '@kontiki/raft';
import { beforeEach, expect, it } from 'vitest';
import { RaftChecks } from './raft-checks.js';

let broken: string[];
let checks: RaftChecks;

beforeEach(() => {
  broken = [];
  checks = new RaftChecks({
    guard(rule, check) {
      try {
        check();
      } catch {
        broken.push(rule);
      }
    },
  });
});

const entry = (index: number, term: number, byte = 0): Entry => ({
  index,
  term,
  kind: 'normal',
  data: Uint8Array.of(byte),
});

function start(id: bigint, entries: readonly Entry[], term = 1, vote = 0n) {
  return checks.opened(id, { entries, hardState: { term, vote, commit: 0 } }, { async append() {} }, { alive: true });
}

const voteReply = (from: bigint, to: bigint, term: number): Message => ({
  type: 'voteReply',
  from,
  to,
  term,
  reject: false,
});

it('reports a second vote, and one that is not durable', async () => {
  const writer = start(1n, [], 5, 2n);
  checks.sent(1n, voteReply(1n, 2n, 5));
  expect(broken).toEqual([]);
  checks.sent(1n, voteReply(1n, 2n, 6));
  await writer.append({ entries: [], hardState: { term: 7, vote: 3n, commit: 0 }, mustSync: true });
  checks.sent(1n, voteReply(1n, 3n, 5));
  expect(broken).toEqual(['one vote per term', 'one vote per term']);
});

it('reports two leaders of one term, but not of two terms', () => {
  for (const id of [1n, 2n]) start(id, []);
  checks.leads(1n, 1);
  checks.leads(2n, 2);
  expect(broken).toEqual([]);
  checks.leads(2n, 1);
  expect(broken).toEqual(['election safety']);
});

it('reports a leader without an entry that was committed in an earlier term', () => {
  start(1n, [entry(1, 1)]);
  start(2n, []);
  checks.applied(1n, entry(1, 1), 2);
  checks.leads(1n, 3);
  // Elected with late votes.
  checks.leads(2n, 2);
  expect(broken).toEqual([]);
  checks.leads(2n, 4);
  expect(broken).toEqual(['leader completeness']);
});

it('reports entries of one index and term that differ, or follow different ones', async () => {
  await start(1n, []).append({ entries: [entry(1, 1), entry(2, 3)], mustSync: true });
  await start(2n, []).append({ entries: [entry(1, 1), entry(2, 3)], mustSync: true });
  expect(broken).toEqual([]);
  await start(3n, []).append({ entries: [entry(1, 1, 9)], mustSync: true });
  await start(4n, []).append({ entries: [entry(1, 2), entry(2, 3)], mustSync: true });
  expect(broken).toEqual(['log matching', 'log matching']);
});

it('reports an entry that is applied before it is durable, or is lost afterwards', async () => {
  const written = start(1n, []).append({ entries: [entry(1, 1)], mustSync: true });
  checks.applies(1n, entry(1, 1));
  await written;
  checks.applies(1n, entry(1, 1));
  start(1n, []);
  expect(broken).toEqual(['durable before visible', 'durable after restart']);
});

it('reports an entry that is committed by its copies in a later term', async () => {
  await start(1n, []).append({ entries: [entry(1, 2), entry(2, 4)], mustSync: true });
  start(2n, [entry(1, 2), entry(2, 4)], 4);
  for (const index of [1, 2]) {
    checks.sent(2n, { type: 'appendReply', from: 2n, to: 1n, term: 4, index, reject: false } as Message);
    checks.commits(entry(1, 2), 3);
    expect(broken).toEqual(['commit rule']);
  }
});

it('reports members that apply different entries, or skip one', () => {
  checks.applied(1n, entry(1, 1), 1);
  checks.applied(2n, entry(1, 1), 1);
  expect(broken).toEqual([]);
  for (const other of [entry(1, 2), entry(1, 1, 9), entry(3, 1)]) checks.applied(3n, other, 1);
  expect(broken).toEqual(Array(3).fill('state machine safety'));
});
