import { cpSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { findEtcd, findKontiki, IS_THOROUGH } from '@kontiki-tools/harness';
import { describe, expect, it } from 'vitest';
import { crashRun } from '../../src/crash/run.js';

const rounds = 5;

describe('a server that is killed under load and restarted, five times', () => {
  it('Kontiki keeps its guarantees', async (context) => {
    if (findKontiki() === undefined) {
      console.log('SKIPPED: the server is not built (npm run build)');
      context.skip('the server is not built');
      return;
    }
    // A fixed seed repeats the load; `npm run tool -- nemesis crash` draws new seeds.
    const seed = Number(process.env['KONTIKI_SEED'] ?? 20_261_125);
    const { violations, acked, crashes } = await crashRun({ rounds, seed, against: 'kontiki' });
    expect(violations, `seed ${seed}`).toEqual([]);
    expect(crashes).toBeGreaterThanOrEqual(rounds);
    expect(acked).toBeGreaterThanOrEqual(rounds * 10);
  });

  // The remaining tests check the checker.
  if (!IS_THOROUGH) return;

  it('etcd passes too: the checks are not too strict', async (context) => {
    if (findEtcd() === undefined) {
      console.log('SKIPPED: there is no etcd (tools/setup/install-etcd.sh brings one)');
      context.skip('there is no etcd');
      return;
    }
    const { violations } = await crashRun({ rounds: 2, seed: 1, against: 'etcd' });
    expect(violations).toEqual([]);
  });

  it('detects a server that loses its writes since the last crash', async (context) => {
    const against = findKontiki() !== undefined ? 'kontiki' : 'etcd';
    if (against === 'etcd' && findEtcd() === undefined) {
      context.skip('there is no server');
      return;
    }
    const { violations } = await crashRun({
      rounds: 3,
      seed: 2,
      against,
      compact: false,
      tamper: (server, round) => {
        const copy = join(server.directory, 'copy');
        if (round === 1)
          cpSync(server.dataDirectory, copy, { recursive: true, filter: (path) => !statSync(path).isSocket() });
        if (round !== 2) return;
        rmSync(server.dataDirectory, { recursive: true });
        cpSync(copy, server.dataDirectory, { recursive: true });
      },
    });
    const rules = new Set(violations.map(({ rule }) => rule));
    expect(rules).toContain('revision fell');
    expect(rules).toContain('lost');
  });
});
