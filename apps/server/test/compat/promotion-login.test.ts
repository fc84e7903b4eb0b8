import { findEtcdctl, findEtcdOf, until } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { TestCluster } from './test-cluster.js';

const etcd = findEtcdOf('3.7');

it.runIf(etcd !== undefined && findEtcdctl() !== undefined)(
  'with authentication, a token is valid at all members, and root promotes through followers of both kinds, under leaders of both kinds',
  async () => {
    const flags = (): readonly string[] => ['--bcrypt-cost=4'];
    const cluster = await TestCluster.found({ kinds: ['kontiki', 'kontiki', 'etcd'], flags, etcd: etcd! });
    onTestFinished(() => cluster.dispose());
    await cluster.lead('m1');
    for (const command of ['user add root:secret', 'user grant-role root root', 'auth enable']) {
      await cluster.ctl('m1', ...command.split(' '));
    }
    for (const follower of ['m2', 'm3']) {
      const promote = (...login: string[]) => cluster.ctl(follower, ...login, 'member', 'promote', '1');
      expect((await promote('--user=root:secret')).stderr).toContain('member not found');
      expect((await promote()).stderr).toContain('user name is empty');
    }

    const login = { method: 'POST', body: JSON.stringify({ name: 'root', password: 'secret' }) };
    const post = (name: string, path: string, init: RequestInit) =>
      fetch(`${cluster.server(name).clientUrl}/v3/${path}`, init);
    const { token } = (await (await post('m2', 'auth/authenticate', login)).json()) as { token: string };
    for (const name of ['m1', 'm2', 'm3']) {
      const put = { method: 'POST', body: '{"key":"YQ=="}', headers: { Authorization: token } };
      expect((await post(name, 'kv/put', put)).status, `the token of Kontiki at ${name}`).toBe(200);
    }

    const asRoot = (name: string, ...words: string[]) => cluster.ctl(name, '--user=root:secret', ...words);
    await asRoot('m1', 'move-leader', cluster.id('m3'));
    const learner = await cluster.member('m4', 'etcd', 'existing');
    const add = () => asRoot('m1', 'member', 'add', 'm4', '--learner', `--peer-urls=${learner.peerUrl}`);
    const id = await until(async () => /Member +(\w+) added/.exec((await add()).stdout)?.[1]);
    expect((await asRoot('m2', 'member', 'promote', id)).stderr).toContain('in sync with leader');
    learner.launch();
    await until(async () => (await asRoot('m2', 'member', 'promote', id)).code === 0);
    expect((await asRoot('m3', 'endpoint', 'status')).stdout).toMatch(/, true, false, /);
  },
);
