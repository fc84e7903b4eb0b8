import { expect, it } from 'vitest';
import { alarmOf, type MemberState, quorumOf } from './cluster-state.js';

const member: MemberState = {
  id: 'a',
  name: 'a',
  peerUrls: [],
  clientUrls: [],
  isLearner: false,
  isLeader: false,
  isThis: false,
  isConnected: true,
  lag: undefined,
  version: undefined,
  sizeBytes: undefined,
  usedBytes: undefined,
  trouble: [],
  alarms: [],
};

it('counts voting members only', () => {
  const members = [member, { ...member, isConnected: false }, member, { ...member, isLearner: true }];
  expect(quorumOf(members)).toEqual({ voters: 3, connected: 2, needed: 2 });
});

it('reads alarms from the errors of the status', () => {
  expect(alarmOf('memberID:255 alarm:NOSPACE')).toEqual([{ memberId: 'ff', name: 'NOSPACE' }]);
  expect(alarmOf('alarm:CORRUPT')).toEqual([{ memberId: '0', name: 'CORRUPT' }]);
  expect(alarmOf('etcdserver: no leader')).toEqual([]);
});
