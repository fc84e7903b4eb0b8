import { describe, expect, it } from 'vitest';
import { Progress } from './progress.js';

const progress = (next = 10): Progress =>
  new Progress({ next, learner: false, active: true, maxInflightMessages: 2, maxInflightBytes: 100 });

describe('the progress of a follower', () => {
  it('probing sends one append and waits', () => {
    const p = progress();
    expect(p.paused).toBe(false);
    p.sent(3, 30, 0);
    expect(p).toMatchObject({ paused: true, next: 10, state: 'probe' });
  });

  it('replicating sends ahead until the window is full', () => {
    const p = progress();
    p.accepted(9);
    p.becomeReplicate();
    p.sent(1, 10, 0);
    expect(p).toMatchObject({ paused: false, next: 11 });
    p.sent(2, 20, 0);
    expect(p).toMatchObject({ paused: true, next: 13 });
    p.accepted(10);
    p.inflights.free(10);
    expect(p).toMatchObject({ paused: false, match: 10, next: 13 });
  });

  it('an append without entries does not count', () => {
    const p = progress();
    p.becomeReplicate();
    p.sent(0, 0, 7);
    expect(p).toMatchObject({ next: 1, sentCommit: 7 });
    expect(p.inflights.count).toBe(0);
  });

  it('a rejection while replicating returns to the last known match', () => {
    const p = progress();
    p.accepted(5);
    p.becomeReplicate();
    p.sent(3, 3, 0);
    expect(p.rejected(5, 2)).toBe(false);
    expect(p.rejected(8, 7)).toBe(true);
    expect(p).toMatchObject({ state: 'probe', next: 6, match: 5 });
    expect(p.inflights.count).toBe(0);
  });

  it('a rejection while probing follows the hint, but never below the last known match', () => {
    const p = progress(20);
    expect(p.rejected(18, 3)).toBe(false);
    expect(p.rejected(19, 11)).toBe(true);
    expect(p.next).toBe(12);
    p.match = 9;
    expect(p.rejected(11, 2)).toBe(true);
    expect(p.next).toBe(10);
  });

  it('a hint beyond the rejected index still goes back by one', () => {
    const p = progress(20);
    expect(p.rejected(19, 99)).toBe(true);
    expect(p.next).toBe(19);
  });

  it('a snapshot pauses it; afterwards it is probed after the snapshot', () => {
    const p = progress();
    p.becomeSnapshot(30);
    expect(p).toMatchObject({ paused: true, next: 31 });
    expect(() => p.sent(1, 1, 0)).toThrow('while a snapshot is pending');
    p.becomeProbe();
    expect(p).toMatchObject({ state: 'probe', next: 31, paused: false });
  });

  it('a late rejection of a probe does not undo a snapshot at the same index', () => {
    const p = progress(31);
    expect(p.rejected(30, 0)).toBe(true);
    p.becomeSnapshot(30);
    expect(p.rejected(30, 0)).toBe(false);
    expect(p).toMatchObject({ state: 'snapshot', next: 31 });
  });

  it('a failed snapshot returns to the last known match', () => {
    const p = progress();
    p.accepted(4);
    p.becomeSnapshot(30);
    p.pendingSnapshot = 0;
    p.becomeProbe();
    expect(p.next).toBe(5);
  });
});
