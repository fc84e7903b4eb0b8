import { cpSync, existsSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SeededRandom } from '@kontiki/std';
import { Cluster, findEtcd, findKontiki, type ServerKind } from '@kontiki-tools/harness';
import { describe, expect, it, type TestContext } from 'vitest';
import { runClients } from '../../src/clients/run.js';
import { NEMESES, runNemesis } from '../../src/faults/run.js';
import { Load } from '../../src/load/load.js';
import { startingPoint, verify } from '../../src/load/verify.js';
import { runLocks, TIMINGS } from '../../src/locks/run.js';
import type { NemesisReport, RunOptions } from '../../src/scenario.js';

// A fixed seed repeats load and faults; `npm run nemesis` draws new seeds.
const seed = Number(process.env['KONTIKI_SEED'] ?? 20_261_125);
// Disables the check that members must have been connected for five seconds before another one is added.
const quickly = ['--strict-reconfig-check=false'];

function runScenario(name: string, options: Partial<RunOptions>): Promise<NemesisReport> {
  const nemesis = NEMESES.find((one) => one.name === name)!;
  return runNemesis(nemesis, { kind: 'kontiki', seed, members: 3, rounds: 1, minutes: 0.25, ...options });
}

/** Skips the test with a message if the server is not available. */
function needs(kind: ServerKind, context: TestContext): void {
  const found = kind === 'kontiki' ? findKontiki() : findEtcd();
  if (found !== undefined) return;
  const why =
    kind === 'kontiki' ? 'the server is not built (npm run build)' : 'there is no etcd (tools/setup/install-etcd.sh)';
  console.log(`SKIPPED: ${why}`);
  context.skip(why);
}

function expectNoViolations(report: NemesisReport): void {
  expect(report.violations, `seed ${seed}\n${report.lines.join('\n')}`).toEqual([]);
  expect(report.acknowledged).toBeGreaterThan(50);
}

describe('a cluster of real processes keeps its guarantees', () => {
  it('while its leader is killed three times', async (context) => {
    needs('kontiki', context);
    expectNoViolations(await runScenario('leader-kills', { rounds: 3 }));
  });

  it('during fifteen seconds of random faults', async (context) => {
    needs('kontiki', context);
    expectNoViolations(await runScenario('chaos', {}));
  });

  it('while it grows to three members and shrinks to one', async (context) => {
    needs('kontiki', context);
    expectNoViolations(await runScenario('resize', { flags: quickly }));
  });

  it('while a follower catches up with a snapshot', async (context) => {
    needs('kontiki', context);
    expectNoViolations(await runScenario('lagging', {}));
  });
});

describe('the client', () => {
  it('keeps its guarantees during twenty seconds of faults', async (context) => {
    needs('kontiki', context);
    const report = await runClients({
      kind: 'kontiki',
      seed,
      members: 3,
      rounds: 1,
      minutes: 0.33,
      load: { clients: 2 },
    });
    expectNoViolations(report);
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

describe('a member that loses its writes', () => {
  it('is detected', async (context) => {
    needs('kontiki', context);
    const cluster = await Cluster.start({ size: 1, kind: 'kontiki' });
    const load = new Load(cluster, new SeededRandom(seed), await startingPoint(cluster), { leases: false });
    try {
      const member = cluster.members[0]!;
      load.start();
      await sleep(500);
      await member.kill();
      const copy = join(cluster.directory, 'copy');
      cpSync(member.process.dataDirectory, copy, { recursive: true, filter: (path) => !statSync(path).isSocket() });
      cluster.restart(member);
      await member.process.ready();
      const before = load.record.count('acked');
      while (load.record.count('acked') < before + 30) await sleep(20);
      await member.kill();
      await load.pause();
      member.wipe();
      cpSync(copy, member.process.dataDirectory, { recursive: true });
      cluster.restart(member);
      const { violations } = await verify(cluster, load);
      expect(violations.map(({ rule }) => rule)).toContain('lost');
    } finally {
      await load.close();
      await cluster.dispose();
    }
  });
});

describe('a cluster in a directory', () => {
  it('restarts with its data, on the same addresses', async (context) => {
    needs('kontiki', context);
    const directory = mkdtempSync(join(tmpdir(), 'kontiki-cluster-test-'));
    try {
      const first = await Cluster.start({ size: 2, kind: 'kontiki', directory });
      const endpoints = first.members.map(({ endpoint }) => endpoint);
      const [key, value] = [Buffer.from('k'), Buffer.from('v')];
      expect((await first.members[0]!.client.kv.put({ key, value })).ok).toBe(true);
      const pids = first.members.map(({ process }) => process.pid!);
      await Promise.all(first.members.map((member) => member.stop()));
      await first.dispose();
      for (const pid of pids) expect(() => process.kill(pid, 0)).toThrow(/ESRCH/);
      const second = await Cluster.start({ size: 1, kind: 'kontiki', directory });
      expect(second.members.map(({ endpoint }) => endpoint)).toEqual(endpoints);
      const reply = await second.members[1]!.client.kv.range({ key });
      expect(reply.ok && Buffer.from(reply.response.kvs[0]!.value).toString()).toBe('v');
      await second.dispose();
      expect(existsSync(directory)).toBe(true);
    } finally {
      rmSync(directory, { recursive: true, force: true });
    }
  });
});
