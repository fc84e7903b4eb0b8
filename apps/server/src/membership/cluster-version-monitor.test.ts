import { type Downgrade, NO_DOWNGRADE, parseMinorVersion } from '@kontiki/cluster';
import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  clusterVersionMonitor,
  downgradeMonitor,
  isDowngraded,
  nextClusterVersion,
  type ServerVersions,
  type VersionMonitorOptions,
} from './cluster-version-monitor.js';
import { MemberVersions } from './member-versions.js';

const programs = (texts: readonly (string | undefined)[]): ServerVersions =>
  texts.map((text) => (text === undefined ? undefined : parseMinorVersion(text)));
const to = (targetVersion: string): Downgrade => ({ enabled: true, targetVersion });

describe('the next cluster version', () => {
  it.each<[string | undefined, (string | undefined)[], string | undefined]>([
    [undefined, ['3.6.14'], '3.6.0'],
    [undefined, ['3.7.4', '3.5.30', '3.6.1'], '3.5.0'],
    [undefined, ['3.6.14', undefined], '3.0.0'],
    [undefined, ['3.6.14', 'x'], '3.0.0'],
    ['3.0.0', ['3.6.14', undefined], undefined],
    ['3.0.0', ['3.6.14', '3.6.1'], '3.6.0'],
    ['3.5.0', ['3.6.14', '3.10.0'], '3.6.0'],
    ['3.6.0', ['3.7.4', '3.7.0'], '3.7.0'],
    ['3.6.0', ['3.6.14', '3.6.1'], undefined],
    ['3.6.0', ['3.6.14', '3.5.30'], undefined],
    ['3.5.0', ['4.0.0', '4.0.0'], undefined],
    ['3.5.0', ['3.6.0-rc.1', '3.6.0+git'], '3.6.0'],
    ['3.5.0', ['3.6', '3.6.0'], undefined],
  ])('from %s with members %j is %s', (clusterVersion, members, expected) => {
    expect(nextClusterVersion({ clusterVersion, downgrade: NO_DOWNGRADE }, programs(members))).toBe(expected);
  });

  it.each<[string, string, (string | undefined)[], string | undefined]>([
    ['3.7.0', '3.6.0', ['3.7.4', '3.7.4'], '3.6.0'],
    ['3.7.0', '3.6.0', ['3.7.4', undefined], undefined],
    ['3.6.0', '3.6.0', ['3.7.4', '3.7.4'], undefined],
    ['3.6.0', '3.6.0', ['3.6.14', '3.7.4'], undefined],
    ['3.6.0', '3.5.0', ['3.6.14', '3.7.4'], '3.5.0'],
    ['3.7.0', '3.5.0', ['3.7.4', '3.7.4'], undefined],
    ['3.6.0', '3.5.0', ['3.7.4', '3.7.4'], undefined],
    ['3.7.0', 'x', ['3.7.4'], undefined],
  ])('from %s, during a downgrade to %s, with members %j is %s', (clusterVersion, target, members, expected) => {
    expect(nextClusterVersion({ clusterVersion, downgrade: to(target) }, programs(members))).toBe(expected);
  });

  it('never falls without a downgrade, never exceeds the version of a member, and is stable', async () => {
    const version = fc.tuple(fc.constantFrom(3, 4), fc.nat(9), fc.nat(9)).map((parts) => parts.join('.'));
    const minor = (text: string): number => Number(text.split('.')[1]);
    const major = (text: string): number => Number(text.split('.')[0]);
    await fc.assert(
      fc.property(
        fc.option(version, { nil: undefined }),
        fc.array(fc.option(version, { nil: undefined }), { minLength: 1, maxLength: 5 }),
        (current, members) => {
          const decide = (clusterVersion: string | undefined): string | undefined =>
            nextClusterVersion({ clusterVersion, downgrade: NO_DOWNGRADE }, programs(members));
          const next = decide(current);
          if (next === undefined) return current !== undefined;
          const notAbove = members.every(
            (member) => member === undefined || major(member) > major(next) || minor(member) >= minor(next),
          );
          const risen = current === undefined || (major(current) === major(next) && minor(current) < minor(next));
          return risen && decide(next) === undefined && (notAbove || members.includes(undefined));
        },
      ),
    );
  });

  it('a downgrade is complete when every member responds with the target version', () => {
    expect(isDowngraded(to('3.6.0'), programs(['3.6.1', '3.6.14']))).toBe(true);
    expect(isDowngraded(to('3.6.0'), programs(['3.6.1', '3.7.4']))).toBe(false);
    expect(isDowngraded(to('3.6.0'), programs(['3.6.1', '3.5.1']))).toBe(false);
    expect(isDowngraded(to('3.6.0'), programs(['3.6.1', undefined]))).toBe(false);
    expect(isDowngraded(NO_DOWNGRADE, programs(['3.6.1']))).toBe(false);
  });
});

/** @param versions  by member id; an Error makes the request fail */
function agreement(versions: Map<bigint, string | Error | Promise<string>>, current?: string) {
  const clock = new ManualClock();
  const set: string[] = [];
  const lines: string[] = [];
  const state = { clusterVersion: current, downgrade: NO_DOWNGRADE, refuse: false, requests: 0 };
  const line = (message: string, fields: unknown): number => lines.push(`${message} ${JSON.stringify(fields)}`);
  const logger = { ...noopLogger, warn: line };
  const members = new MemberVersions({
    logger,
    members: () => [...versions.keys()].map((id) => ({ id })),
    versionOf: async (id) => {
      state.requests++;
      const version = versions.get(id)!;
      if (version instanceof Error) throw version;
      return version;
    },
  });
  const options: VersionMonitorOptions = {
    clock,
    logger,
    versions: () => members.query(),
    agreed: () => state,
    setClusterVersion: async (version) => {
      if (state.refuse) throw new Error('no leader');
      set.push(version);
      state.clusterVersion = version;
    },
    setDowngrade: async (downgrade) => {
      state.downgrade = downgrade;
    },
  };
  return { subject: clusterVersionMonitor(options), options, clock, set, lines, state };
}

describe('the leader', () => {
  it('sets the version immediately if all members respond', async () => {
    const { subject, clock, set } = agreement(new Map([[1n, '3.6.14']]));
    subject.start();
    await clock.advance(0);
    expect(set).toEqual(['3.6.0']);
    subject.stop();
    expect(clock.pending).toBe(0);
  });

  it('starts with the lowest version if a member does not respond, raises it later, and logs the member once', async () => {
    const versions = new Map<bigint, string | Error>([
      [1n, '3.6.14'],
      [0xabcn, new Error('refused')],
    ]);
    const { subject, clock, set, lines } = agreement(versions);
    subject.start();
    await clock.advance(8500);
    expect(set).toEqual(['3.0.0']);
    expect(lines).toEqual(['cannot tell the version of a member {"remote-member-id":"abc","error":"Error: refused"}']);
    versions.set(0xabcn, '3.5.30');
    await clock.advance(4000);
    expect(set).toEqual(['3.0.0', '3.5.0']);
    versions.set(0xabcn, new Error('refused again'));
    await clock.advance(4000);
    expect(lines).toHaveLength(2);
    subject.stop();
  });

  it('tries again after a failed proposal', async () => {
    const { subject, clock, set, state } = agreement(new Map([[1n, '3.6.14']]));
    state.refuse = true;
    subject.start();
    await clock.advance(100);
    state.refuse = false;
    await clock.advance(4000);
    expect(set).toEqual(['3.6.0']);
    subject.stop();
  });

  it('does not overlap rounds, and decides nothing after it was deposed', async () => {
    let answer!: (version: string) => void;
    const slow = new Promise<string>((resolve) => {
      answer = resolve;
    });
    const { subject, clock, set, state } = agreement(new Map([[1n, slow]]));
    subject.start();
    await clock.advance(20_000);
    expect(state.requests).toBe(1);
    subject.stop();
    answer('3.6.14');
    await clock.advance(20_000);
    expect(set).toEqual([]);
    subject.start();
    await clock.advance(0);
    expect(set).toEqual(['3.6.0']);
    subject.stop();
  });

  it('lowers the version for a downgrade, and completes it when every member has the target version', async () => {
    const versions = new Map([
      [1n, '3.7.4'],
      [2n, '3.7.4'],
    ]);
    const { subject, options, clock, set, state } = agreement(versions, '3.7.0');
    const completion = downgradeMonitor(options, 5000);
    state.downgrade = to('3.6.0');
    for (const duty of [subject, completion]) duty.start();
    await clock.advance(10_000);
    expect(set).toEqual(['3.6.0']);
    versions.set(1n, '3.6.14');
    await clock.advance(10_000);
    expect(state.downgrade.enabled).toBe(true);
    versions.set(2n, '3.6.14');
    await clock.advance(10_000);
    expect(state.downgrade).toEqual(NO_DOWNGRADE);
    expect(set).toEqual(['3.6.0']);
    for (const duty of [subject, completion]) duty.stop();
    expect(clock.pending).toBe(0);
  });

  it('does not complete downgrades with an interval of 0', async () => {
    const { options, clock, state } = agreement(new Map([[1n, '3.6.14']]), '3.6.0');
    state.downgrade = to('3.6.0');
    downgradeMonitor(options, 0).start();
    await clock.advance(60_000);
    expect(state.downgrade.enabled).toBe(true);
  });
});
