/** The files in `ops`, used by a real Prometheus that watches a cluster. */

import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client, freePorts, repositoryRoot, type ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { sectionOf } from '../../src/guides/index.js';
import { startCluster, startInstalled } from '../../src/installed-server.js';
import { findProgram } from '../../src/programs.js';
import { Prometheus, type Rule } from '../../src/prometheus.js';

const ops = join(repositoryRoot, 'ops');
const read = (name: string): string => readFileSync(join(ops, name), 'utf8');
const prometheusProgram = findProgram('prometheus');
const promtool = findProgram('promtool');

it.skipIf(promtool === undefined)('promtool accepts the rules, and each alert fires only when it should', () => {
  const run = (...args: readonly string[]): string => execFileSync(promtool!, args, { cwd: ops, encoding: 'utf8' });
  expect(run('check', 'rules', 'rules.yml')).toContain('SUCCESS');
  expect(run('test', 'rules', 'rules.test.yml')).toContain('SUCCESS');
  const alerts = [...read('rules.yml').matchAll(/- alert: (\w+)/g)].map(([, name]) => name);
  const tested = [...read('rules.test.yml').matchAll(/alertname="(\w+)"/g)].map(([, name]) => name);
  expect(new Set(tested)).toEqual(new Set(alerts));
});

it.skipIf(promtool === undefined)('the alerts for backups fire when the newest point is old, or not known', () => {
  const output = execFileSync(promtool!, ['test', 'rules', 'backup-rules.test.yml'], { cwd: ops, encoding: 'utf8' });
  expect(output).toContain('SUCCESS');
});

it.skipIf(promtool === undefined)('the configuration of Prometheus has the rules and the job of the backup', () => {
  const output = execFileSync(promtool!, ['check', 'config', 'prometheus.yml'], { cwd: ops, encoding: 'utf8' });
  expect(output).toMatch(/Checking backup-rules.yml\s+SUCCESS/);
  // The guide appends the members' TLS settings to the last job.
  expect(read('prometheus.yml').match(/(?<=job_name: ).*/g)).toEqual(['kontiki-backup', 'kontiki']);
});

describe.skipIf(prometheusProgram === undefined)('with a cluster that works', () => {
  let servers: readonly ServerProcess[] = [];
  let secure: Awaited<ReturnType<typeof startWithExpiringClient>>;
  let prometheus: Prometheus;
  let client: Client;
  let traffic: NodeJS.Timeout;

  beforeAll(async () => {
    servers = await startCluster(join(repositoryRoot, 'bin', 'kontikid'), { peerTls: true });
    secure = await startWithExpiringClient();
    prometheus = await Prometheus.startWith(prometheusProgram!, {
      'prometheus.yml': read('prometheus.yml').replaceAll('5s', '1s'),
      'rules.yml': read('rules.yml'),
      'members.yml': JSON.stringify([
        { targets: servers.map(({ endpoint }) => endpoint), labels: { cluster: 'main' } },
        { targets: [secure.metrics], labels: { cluster: 'secure' } },
      ]),
    });
    client = new Client(servers[0]!.endpoint);
    traffic = setInterval(() => void client.kv.put({ key: Uint8Array.of(97) }), 200);
  });
  afterAll(async () => {
    clearInterval(traffic);
    client?.close();
    await prometheus?.dispose();
    await secure?.dispose();
    await Promise.all(servers.map((server) => server.dispose()));
  });

  it('an alarm of the cluster fires an alert, until it is disarmed', async () => {
    const state = async (): Promise<string | undefined> =>
      (await prometheus.rules()).find(({ name }) => name === 'KontikiCorrupt')?.state;
    for (const [action, expected] of [
      [1, 'firing'],
      [2, 'inactive'],
    ] as const) {
      // Both kinds, because an alarm has a metric only once it was raised.
      for (const alarm of [1, 2] as const) await client.maintenance.alarm({ memberID: 1n, alarm, action });
      await expect.poll(state, { timeout: 30_000 }).toBe(expected);
    }
  });

  it('each rule has data and links to a guide', async () => {
    const rules = await prometheus.rules();
    expect(rules.length).toBeGreaterThan(0);
    for (const rule of rules) {
      expect(rule).toMatchObject({ health: 'ok' });
      await expectData(rule.name, asValue(rule.query));
      if (rule.type === 'alerting') expectGuide(rule);
    }
  });

  it('each panel of the dashboard has data', async () => {
    for (const [title, query] of panelQueries()) await expectData(title, query);
  });

  async function expectData(title: string, query: string): Promise<void> {
    const hasData = async (): Promise<boolean> =>
      (await prometheus.values(query)).some((value) => !Number.isNaN(value));
    await expect.poll(hasData, { timeout: 30_000, message: `${title}: ${query}` }).toBe(true);
  }
});

/** Members report the certificates of clients only while these are connected and about to expire. */
async function startWithExpiringClient() {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-ops-'));
  const [client, peer, port] = (await freePorts(3)) as [number, number, number];
  const [ctl, kontikid] = [join(repositoryRoot, 'bin', 'kontikictl'), join(repositoryRoot, 'bin', 'kontikid')];
  execFileSync(process.execPath, [
    ctl,
    'cluster',
    'init',
    `m=127.0.0.1:${client}`,
    '--dir',
    folder,
    '--valid-for',
    '20d',
  ]);
  const [url, metrics] = [`https://127.0.0.1:${client}`, `127.0.0.1:${port}`];
  const server = await startInstalled({
    kontikid,
    ports: { client, peer },
    readyUrl: `http://${metrics}/health`,
    flags: [
      ...['--data-dir=data', `--listen-client-urls=${url}`, `--advertise-client-urls=${url}`],
      ...[`--listen-peer-urls=http://127.0.0.1:${peer}`, `--listen-metrics-urls=http://${metrics}`],
      ...[
        `--cert-file=${folder}/m/member.crt`,
        `--key-file=${folder}/m/member.key`,
        `--trusted-ca-file=${folder}/m/ca.crt`,
      ],
    ],
  });
  const login = [
    `--cacert=${folder}/admin/ca.crt`,
    `--cert=${folder}/admin/client.crt`,
    `--key=${folder}/admin/client.key`,
  ];
  const watch = spawn(process.execPath, [ctl, `--endpoints=${url}`, ...login, 'watch', 'a'], { stdio: 'ignore' });
  return {
    metrics,
    async dispose() {
      watch.kill('SIGKILL');
      await server.dispose();
      rmSync(folder, { recursive: true });
    },
  };
}

/** The condition as 0 or 1, so that it has data whenever its metrics have, even if the alert does not fire. */
function asValue(condition: string): string {
  return condition.replace(/ (==|<=|>=|<|>) /g, ' $1 bool ');
}

function expectGuide({ name, annotations }: Rule): void {
  const [path = '', section] = annotations?.['guide']?.split('#') ?? [];
  expect(existsSync(join(repositoryRoot, path)), `${name}: ${path}`).toBe(true);
  if (section === undefined) return;
  expect(() => sectionOf(readFileSync(join(repositoryRoot, path), 'utf8'), section), name).not.toThrow();
}

function panelQueries(): readonly (readonly [title: string, query: string])[] {
  const { panels } = JSON.parse(read('dashboard.json')) as {
    readonly panels: readonly { readonly title: string; readonly targets?: readonly { readonly expr: string }[] }[];
  };
  return panels.flatMap(({ title, targets = [] }) =>
    targets.map(
      ({ expr }) => [title, expr.replaceAll('$cluster', 'main').replaceAll('$__rate_interval', '1m')] as const,
    ),
  );
}
