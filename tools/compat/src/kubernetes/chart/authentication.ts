import assert from 'node:assert/strict';
import { findHelm } from '@kontiki-tools/harness';
import { until } from '../control-plane/until.js';
import { Installation } from './installation.js';
import { type Context, PASSWORD } from './lifecycle.js';
import { NAMESPACE } from './objects.js';

/** Checks that `auth.rootPasswordSecret` protects a release however its cluster came to be. */
export async function requireAuthentication(context: Context): Promise<void> {
  const { plane, kubelet, step } = context;
  const release = await Installation.prepare(context);
  const setPassword = (password: string): Promise<string> =>
    release.kubectl('patch', 'secret', 'root', `--patch=${JSON.stringify({ stringData: { password } })}`);
  const verifyProtected = async (members: number): Promise<void> => {
    await release.settle(members);
    for (let ordinal = 0; ordinal < members; ordinal++) {
      const read = ['get', 'greeting', '--dial-timeout=20s', '--command-timeout=20s'];
      await assert.rejects(release.pod(ordinal).exec('kontikictl', ...read), /user name is empty/);
    }
    assert.match(await release.kontikictl(0, 'user', 'list'), /^root$/m);
  };
  await step('an upgrade sets the secret for an open cluster', async () => {
    await release.helm('install', 'members=3,auth.rootPasswordSecret=');
    await release.settle(3);
    await release.helm('upgrade', 'members=3,backup.enabled=true');
    await verifyProtected(3);
  });
  await step('the backup logs in with the same secret', async () => {
    const service = kubelet.workers.findLast(({ pod }) => pod.metadata.name.startsWith('kontiki-backup-'))!;
    await release.kontikictl(0, 'put', 'greeting', 'hello');
    const changes = (): Promise<string> => service.exec('kontikictl', 'backup', 'log', '--from=/backup');
    await until('it has recorded a change', async () => (await changes()).includes('greeting'));
  });
  await step('a bootstrap after all volumes are lost', async () => {
    await release.helm('upgrade', 'members=3');
    await release.loseVolumes(0, 1, 2);
    await plane.kubectl(...(await release.requestInLog(0, 'bootstrap')));
    await verifyProtected(3);
    await plane.helm(findHelm()!, 'uninstall', 'kontiki', `--namespace=${NAMESPACE}`);
    await release.awaitPods(0);
  });
  await step('an empty password bootstraps nothing', async () => {
    await setPassword('\n');
    await release.helm('install', 'members=1,persistence.enabled=false');
    await release.awaitLog(0, /password is empty/);
    assert.equal(release.countBootstraps(), 2);
    await setPassword(`${PASSWORD}\r\n`);
  });
  await step('each new pod without persistence', async () => {
    for (let i = 0; i < 2; i++) {
      const old = release.pod(0);
      await release.kubectl('delete', 'pod', 'kontiki-0');
      await until('the pod is replaced', () => release.pod(0) !== old);
      await verifyProtected(1);
    }
  });
}
