import { cpSync, existsSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SeededRandom } from '@kontiki/std';
import { Cluster, IS_THOROUGH } from '@kontiki-tools/harness';
import { describe, expect, it } from 'vitest';
import { runClients } from '../../src/clients/run.js';
import { Load } from '../../src/load/load.js';
import { startingPoint, verify } from '../../src/load/verify.js';
import { expectNoViolations, needs, runScenario, seed } from './scenario.js';

describe('a cluster of real processes keeps its guarantees', () => {
  it('while its leader is killed three times', async (context) => {
    needs('kontiki', context);
    expectNoViolations(await runScenario('leader-kills', { rounds: 3 }));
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

if (IS_THOROUGH) {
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
}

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
