import { expect, it } from 'vitest';
import type { RaftStatus } from '../../status.js';
import { StuckLeader } from './stuck-leader.js';

/** Member 1 leads; its disk stands at entry 5 of 9. */
function statusWith(second: object, third: object, own: object = {}): RaftStatus {
  const followers = [{}, second, third].map((each, i) => ({ id: BigInt(i + 1), match: 5, active: true, ...each }));
  const status = { id: 1n, commit: 5, durable: 5, last: 9, followers, confState: { voters: [1n, 2n, 3n] } };
  return { ...status, ...own } as unknown as RaftStatus;
}

it('a leader whose disk hangs steps down later if it does not hear the other follower', () => {
  const stuck = new StuckLeader();
  const verdicts = Array.from({ length: 21 }, () => stuck.check(statusWith({ match: 9 }, { active: false })));
  expect(verdicts).toEqual([...Array(20).fill(false), true]);
});

it.each<readonly [string, (check: number) => RaftStatus, boolean]>([
  ['one follower is ahead, and the other one waits for it', () => statusWith({ match: 9 }, { match: 2 }), true],
  ['the other follower is down', () => statusWith({ match: 9 }, { active: false }), false],
  ['all disks hang', () => statusWith({}, {}), false],
  ['the followers commit without it', (check) => statusWith({ match: 99 }, {}, { commit: check }), false],
])('a leader whose disk hangs, while %s', (_, statusAt, mustStepDown) => {
  const stuck = new StuckLeader();
  const verdicts = Array.from({ length: 9 }, (_, check) => stuck.check(statusAt(check)));
  expect(verdicts).toEqual([...Array(8).fill(false), mustStepDown]);
});
