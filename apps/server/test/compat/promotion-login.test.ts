import { findEtcdctl, findEtcdOf } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { TestCluster } from './test-cluster.js';

const etcd = findEtcdOf('3.7');

it.runIf(etcd !== undefined && findEtcdctl() !== undefined)(
  'with authentication, a leader of Kontiki takes the promotions of root from followers of both kinds',
  async () => {
    const flags = (): readonly string[] => ['--bcrypt-cost=4'];
    const cluster = await TestCluster.found({ kinds: ['kontiki', 'kontiki', 'etcd'], flags, etcd: etcd! });
    onTestFinished(() => cluster.dispose());
    await cluster.lead('m1');
    for (const command of ['user add root:secret', 'user grant-role root root', 'auth enable']) {
      await cluster.ctl('m1', ...command.split(' '));
    }
    for (const follower of ['m2', 'm3']) {
      // Only the leader says that, after it has admitted the request.
      const promote = (...login: string[]) => cluster.ctl(follower, ...login, 'member', 'promote', '1');
      expect((await promote('--user=root:secret')).stderr).toContain('member not found');
      expect((await promote()).stderr).toContain('user name is empty');
    }
  },
);
