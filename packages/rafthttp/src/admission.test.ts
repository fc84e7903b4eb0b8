import type { PeerProfile } from '@kontiki/cluster';
import { expect, it, onTestFinished } from 'vitest';
import { parseProfile } from './profile-headers.js';
import { LoopbackMember } from './testing/loopback.js';

async function start(id: bigint, rejects: boolean) {
  const profile: PeerProfile = {
    ...{ id, identity: `empty-${id}`, origin: 'empty', cofounders: [1n, 0xabn] },
    ...{ role: 'voter', revision: 7, keys: 0 },
  };
  const seen: PeerProfile[] = [];
  const check = (peer: PeerProfile) => (seen.push(peer) && rejects ? 'identity' : undefined);
  const member = await LoopbackMember.start(id, { admission: { profile: () => profile, check } });
  onTestFinished(() => member.stop());
  return { member, profile, seen };
}

it('a rejected peer learns the profile of the member, but not of a removal there', async () => {
  const [caller, callee] = [await start(1n, true), await start(2n, true)];
  callee.member.removed.add(1n);
  caller.member.transport.addPeer(2n, [callee.member.url]);
  await expect.poll(() => caller.seen[0]).toEqual(callee.profile);
  expect(callee.seen[0]).toEqual(caller.profile);
  expect(caller.member.removals).toBe(0);
});

it('no message arrives from a rejected peer, even if that peer accepts the streams', async () => {
  const [strict, other] = [await start(1n, true), await start(2n, false)];
  other.member.transport.addPeer(1n, [strict.member.url]);
  strict.member.transport.addPeer(2n, [other.member.url]);
  await expect
    .poll(() => {
      other.member.transport.send([{ type: 'timeoutNow', from: 2n, to: 1n, term: 5 }]);
      return other.member.unreachable.length + strict.member.received.length;
    })
    .toBeGreaterThan(4);
  expect(strict.member.received).toEqual([]);
});

it('invalid values of a profile count as absent', () => {
  const headers = { 'x-kontiki-role': 'king', 'x-kontiki-keys': '-1', 'x-kontiki-cofounders': 'x,,2' };
  expect(parseProfile(1n, headers)).toEqual({ id: 1n, cofounders: [2n] });
});
