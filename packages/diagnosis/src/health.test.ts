import { expect, it } from 'vitest';
import { assessHealth, parseAlarm } from './health.js';

it('counts voting members only', () => {
  const member = { isLearner: false, isStarted: true, isConnected: true, trouble: [] };
  const members = [member, { ...member, isConnected: false }, member, { ...member, isLearner: true }];
  expect(assessHealth(members)).toMatchObject({ voters: 3, connected: 2, needed: 2, spare: 0, level: 'warning' });
});

it('reads alarms from the errors of the status', () => {
  expect(parseAlarm('memberID:255 alarm:NOSPACE')).toEqual([{ memberId: 'ff', name: 'NOSPACE' }]);
  expect(parseAlarm('memberID:255  alarm:NOSPACE ')).toEqual([{ memberId: 'ff', name: 'NOSPACE' }]);
  expect(parseAlarm('alarm:CORRUPT')).toEqual([{ memberId: '0', name: 'CORRUPT' }]);
  expect(parseAlarm('etcdserver: no leader')).toEqual([]);
});
