import { expect, it } from 'vitest';
import { whoMustStop } from './histories.js';

it.each([
  [undefined, 'sender'],
  ['present', 'sender'],
  ['earlier', undefined],
])(
  'a founder with a new directory and history, which has met the directory %s of the receiver: %s stops',
  (met, who) => {
    const common = (id: string) => ({ cluster: { id, founders: ['1', '2', '3'] }, hasCommands: true });
    const receiver = {
      ...common('a'),
      id: '1',
      directory: 'present',
      isAlone: false,
      senderDirectory: 'other',
    } as const;
    expect(whoMustStop(receiver, { ...common('b'), met, runs: [], applied: 9, addresses: {} })).toBe(who);
  },
);

it('a member of an earlier cluster does not stop a founder whose cluster has removed it', () => {
  const common = (id: string) => ({ cluster: { id, founders: ['1', '2', '3'] }, hasCommands: true });
  const stale = { ...common('a'), id: '3', directory: 'old', isAlone: false, senderDirectory: 'other' } as const;
  expect(whoMustStop(stale, { ...common('b'), isStranger: true, runs: [], applied: 9, addresses: {} })).toBeUndefined();
});
