import { SmallDisk } from '@kontiki-tools/harness';
import { describe, expect, it } from 'vitest';
import { runSchedules } from '../../src/clients/run-schedules.js';
import { runLocks, TIMINGS } from '../../src/locks/run.js';
import { expectNoViolations, needs, runScenario, seed } from './scenario.js';

// Disables the check that members must have been connected for five seconds before another one is added.
const quickly = ['--strict-reconfig-check=false'];

describe('a cluster of real processes keeps its guarantees', () => {
  it('during fifteen seconds of random faults', async (context) => {
    needs('kontiki', context);
    expectNoViolations(await runScenario('chaos', {}));
  });

  it('with FollowerCommit on unequally delayed links', async (context) => {
    needs('kontiki', context);
    expectNoViolations(await runScenario('zones', {}));
  });

  it('while it grows to three members and shrinks to one', async (context) => {
    needs('kontiki', context);
    expectNoViolations(await runScenario('resize', { flags: quickly }));
  });

  it('while a follower catches up with a snapshot', async (context) => {
    needs('kontiki', context);
    expectNoViolations(await runScenario('lagging', {}));
  });

  it('while read replicas fall behind, and outnumber the voters that run', async (context) => {
    needs('kontiki', context);
    expectNoViolations(await runScenario('read-replicas', { flags: quickly }));
  });

  it.skipIf(!SmallDisk.isPossible('ext4'))('while the disks of all members are full', async (context) => {
    needs('kontiki', context);
    expectNoViolations(await runScenario('full-disk', {}));
  });
});

describe('a scheduled job', () => {
  it('never runs twice for one occurrence while its instances and the members fail', async (context) => {
    needs('kontiki', context);
    const report = await runSchedules({ kind: 'kontiki', seed, members: 3, rounds: 1, minutes: 0.25 });
    expect(report.violations, `seed ${seed}\n${report.lines.join('\n')}`).toEqual([]);
  });
});

describe('a lock', () => {
  it('has one holder at a time while leaders are refused, paused and suspended', async (context) => {
    needs('kontiki', context);
    const faults = ['refuseLeader', 'pauseLeader', 'isolateLeader'];
    const options = { kind: 'kontiki', seed, members: 3, rounds: 4, minutes: 0, timings: TIMINGS.slice(0, 1) } as const;
    const report = await runLocks({ ...options, faults });
    expect(report.violations, `seed ${seed}\n${report.lines.join('\n')}`).toEqual([]);
  });
});

describe('a cluster with TLS and authentication', () => {
  it('keeps all data while certificates, permissions and leaders change, with equal users on all members', async (context) => {
    needs('kontiki', context);
    // Handshakes take long on a busy machine, and must not cause elections.
    expectNoViolations(await runScenario('credentials', { minutes: 0, load: { clients: 3 } }));
  });
});

describe('etcd', () => {
  it('passes the same checks, so they are not too strict', async (context) => {
    needs('etcd', context);
    expectNoViolations(await runScenario('leader-kills', { kind: 'etcd', rounds: 1 }));
  });
});
