import { noopLogger } from '@kontiki/std';
import { describe, expect, it } from 'vitest';
import { Trouble } from '../observability/trouble.js';
import type { Majority } from './cluster-trouble.js';
import { SpaceGuard } from './space-guard.js';
import { SpaceMonitor } from './space-monitor.js';

const MIB = 1024 ** 2;

const DEFAULTS = { size: 10, inUse: 10, disk: 10_000, isWaiting: false, hasAlarm: false, isVoter: true };

/** A member whose sizes the test sets; 100 MiB is its quota. Without `majority` it is the only voter. */
function memberWith(start: Partial<typeof DEFAULTS & { majority: Majority }>) {
  const state = { ...DEFAULTS, defragmentations: 0, ...start };
  const trouble = new Trouble(noopLogger);
  const disk = new SpaceMonitor(
    {
      availableBytes: async () => state.disk * MIB,
      isWaiting: () => state.isWaiting,
      isOverOwnQuota: () => false,
      trouble,
    },
    state.hasAlarm,
  );
  const guard = new SpaceGuard({
    quotaBytes: 100 * MIB,
    sizeBytes: () => state.size * MIB,
    sizeInUseBytes: () => state.inUse * MIB,
    disk,
    isVoter: () => state.isVoter,
    majority: async () => state.majority ?? (trouble.any ? 'troubled' : 'healthy'),
    hasAlarm: () => state.hasAlarm,
    async setAlarm(isActive) {
      state.hasAlarm = isActive;
    },
    async defragment() {
      state.defragmentations++;
      state.size = state.inUse;
    },
    logger: noopLogger,
  });
  /** Changes the state and lets the member check it a few times. */
  return async (change: typeof start = {}) => {
    Object.assign(state, change);
    for (let i = 0; i < 3; i++) await disk.check().then(() => guard.check());
    return { ...state, isLow: trouble.has('low_space') };
  };
}

describe('the alarm NOSPACE', () => {
  it('ends when the database is clearly below its quota, after a defragmentation if that is what it takes', async () => {
    const after = memberWith({ size: 100, inUse: 95, hasAlarm: true });
    expect(await after()).toMatchObject({ hasAlarm: true, defragmentations: 0 });
    expect(await after({ inUse: 70 })).toMatchObject({ hasAlarm: false, defragmentations: 1, size: 70 });
  });

  it('does not come if deleted data is what fills the database', async () => {
    const after = memberWith({ size: 89, inUse: 30 });
    expect(await after()).toMatchObject({ defragmentations: 0 });
    expect(await after({ size: 95 })).toMatchObject({ hasAlarm: false, defragmentations: 1, size: 30 });
  });

  it('stays while the database would be near its quota even without deleted data', async () => {
    const after = memberWith({ size: 95, inUse: 85, hasAlarm: true, majority: 'healthy' });
    expect(await after()).toMatchObject({ hasAlarm: true, defragmentations: 0 });
  });

  it('comes before the disk of the only voter is full, and ends with twice the reserve', async () => {
    const after = memberWith({ disk: 70 });
    expect(await after()).toMatchObject({ hasAlarm: false, isLow: false });
    expect(await after({ disk: 60 })).toMatchObject({ hasAlarm: true, isLow: true });
    expect(await after({ disk: 100 })).toMatchObject({ hasAlarm: true, isLow: true });
    expect(await after({ disk: 130 })).toMatchObject({ hasAlarm: false, isLow: false });
  });

  it('does not end by a restart', async () => {
    expect(await memberWith({ disk: 100, hasAlarm: true })()).toMatchObject({ hasAlarm: true });
  });

  it('comes if a write waits for space although the disk seems to have some', async () => {
    expect(await memberWith({ isWaiting: true })()).toMatchObject({ hasAlarm: true, isLow: true });
  });

  it('follows the majority of the voters, and stays as it is while that is unknown', async () => {
    const after = memberWith({ disk: 10 });
    expect(await after({ majority: 'healthy' })).toMatchObject({ hasAlarm: false, isLow: true });
    expect(await after({ majority: 'unknown' })).toMatchObject({ hasAlarm: false });
    expect(await after({ majority: 'troubled' })).toMatchObject({ hasAlarm: true });
    expect(await after({ majority: 'unknown' })).toMatchObject({ hasAlarm: true });
    expect(await after({ majority: 'healthy' })).toMatchObject({ hasAlarm: false, isLow: true });
  });

  it('is never that of a learner', async () => {
    const after = memberWith({ disk: 10, size: 200, inUse: 200, isVoter: false, hasAlarm: true, majority: 'troubled' });
    expect(await after()).toMatchObject({ hasAlarm: false, isLow: true });
  });
});
