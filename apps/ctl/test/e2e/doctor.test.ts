import type { Diagnosis } from '@kontiki/diagnosis';
import { Cluster, findEtcdOf, findKontiki, freePorts, ok } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { runInProcess } from '../in-process.js';

const PATIENCE = { timeout: 45_000, interval: 100 };
/** These depend on the load of the machine. */
const IGNORED = ['slow-disk', 'disk-stall', 'frequent-elections'];
const SERVERS = [
  { title: 'Kontiki', kind: 'kontiki', path: findKontiki() },
  { title: 'etcd 3.5', kind: 'etcd', path: findEtcdOf('3.5') },
  { title: 'etcd 3.7', kind: 'etcd', path: findEtcdOf('3.7') },
] as const;

for (const { title, kind, path } of SERVERS) {
  it.skipIf(path === undefined)(`names the faults of a cluster of ${title} with authentication`, async () => {
    const cluster = await Cluster.start({
      size: 3,
      kind,
      etcd: kind === 'etcd' ? path : undefined,
      flags: ['--bcrypt-cost=4'],
    });
    onTestFinished(() => cluster.dispose());
    const [m1, m2, m3] = [cluster.member('m1'), cluster.member('m2'), cluster.member('m3')];
    const flags = [`--endpoints=${m1.endpoint}`, '--user=root:secret'];
    const finds = (...rules: readonly string[]): Promise<void> =>
      expect
        .poll(async () => {
          const { stdout, code } = await runInProcess(['doctor', '-w', 'json', '--command-timeout=3s', ...flags]);
          const problems = (JSON.parse(stdout) as Diagnosis).findings.filter(({ severity }) => severity !== 'advice');
          expect(code).toBe(problems.length > 0 ? 1 : 0);
          return problems.map(({ rule }) => rule).filter((rule) => !IGNORED.includes(rule));
        }, PATIENCE)
        .toEqual(rules.length === 0 ? [] : expect.arrayContaining([...rules]));
    await ok(m1.client.auth.userAdd({ name: 'root', password: 'secret' }));
    await ok(m1.client.auth.userGrantRole({ user: 'root', role: 'root' }));
    await ok(m1.client.auth.authEnable({}));
    await finds();
    if (kind === 'kontiki') {
      const anonymous = await fetch(`${m1.process.clientUrl}/self-report?sizes=true`);
      expect(await anonymous.text()).toMatch(/^(?!.*(?:settings|sizes)).*"revision"/);
      const { stdout } = await runInProcess(['doctor', '--command-timeout=30s', ...flags]);
      expect(stdout).toContain('- m1: --auto-compaction-retention is not set');
    }
    // Its address comes from the member list, so it must not get the password.
    expect((await m2.metrics()).text).not.toMatch(/^grpc_server_started_total\{.*"Authenticate".*\} [1-9]/m);

    m3.pause();
    await finds('member-down');

    await m3.kill();
    // At its old address it would tell the others that they were removed, and they would stop.
    const moved = `http://127.0.0.1:${(await freePorts(1))[0]}`;
    m3.process.launch(['--force-new-cluster', `--listen-peer-urls=${moved}`, `--initial-advertise-peer-urls=${moved}`]);
    await finds('separate-clusters');
    if (kind === 'kontiki') {
      const { stdout } = await runInProcess(['member', 'list', `--endpoints=${m3.endpoint}`, '--user=root:secret']);
      expect(stdout).toContain(moved);
    }

    await Promise.all([m2.kill(), m3.kill()]);
    await finds('quorum-lost');
  });
}
