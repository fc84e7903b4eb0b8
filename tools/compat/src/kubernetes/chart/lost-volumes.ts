import assert from 'node:assert/strict';
import { findHelm } from '@kontiki-tools/harness';
import { until } from '../control-plane/until.js';
import { Installation } from './installation.js';
import type { Context } from './lifecycle.js';
import { NAMESPACE } from './objects.js';

/** Loses one volume of three, then two, and then the only one. */
export async function loseVolumes(context: Context): Promise<void> {
  const { plane, step } = context;
  const release = await Installation.prepare(context);
  await step('three members', async () => {
    await release.helm('install', 'members=3');
    await release.startWriting();
    return release.verify(3);
  });
  await step('the first pod loses its volume', () => release.loseVolumes(0).then(() => release.verify(3)));
  await step('an installation over these volumes with other addresses can be corrected', async () => {
    const old = release.pod(0);
    await plane.helm(findHelm()!, 'uninstall', 'kontiki', `--namespace=${NAMESPACE}`);
    await release.helm('install', 'members=3,clusterDomain=wrong.test');
    await until('the pod is replaced', () => release.pod(0) !== old);
    await release.awaitLog(0, /the members know each other by/);
    await release.helm('upgrade', 'members=3');
    return release.verify(3);
  });
  await step('two of three lose theirs: nothing changes until the command of the log is run', async () => {
    // Only the leader is sure to have every acknowledged write.
    await release.moveLeaderTo(2);
    await release.loseVolumes(0, 1);
    const [command] = await Promise.all([0, 1, 2].map((each) => release.requestInLog(each, 'recover')));
    for (const each of [0, 1]) assert.doesNotMatch(release.pod(each).log(), /joining the cluster|bootstrapping/);
    assert.doesNotMatch(release.pod(2).log(), /goes on alone/);
    await plane.kubectl(...command!);
    return release.verify(3);
  });
  await step('the only member loses its volume: no cluster begins until the command of the log is run', async () => {
    await release.helm('upgrade', 'members=1');
    await release.verify(1);
    await release.stopWriting();
    await release.loseVolumes(0);
    await plane.kubectl(...(await release.requestInLog(0, 'bootstrap')));
    await until('it names the old volumes', () =>
      release.pod(0).log().includes('delete pvc data-kontiki-1 data-kontiki-2'),
    );
    assert.equal(release.countBootstraps(), 1);
    await release.kubectl('delete', 'pvc', 'data-kontiki-1', 'data-kontiki-2');
    await release.settle(1);
    assert.equal(release.countBootstraps(), 2);
  });
}

/** Begins releases from the backup and from a snapshot of an earlier one. */
export async function restoreRelease(context: Context): Promise<void> {
  const { plane, kubelet, step } = context;
  const release = await Installation.prepare(context);
  const uninstall = async (): Promise<void> => {
    await plane.helm(findHelm()!, 'uninstall', 'kontiki', `--namespace=${NAMESPACE}`);
    await release.kubectl('delete', 'pvc', '--selector=app.kubernetes.io/name=kontiki,!helm.sh/chart');
  };
  const read = async (key: string): Promise<string> =>
    (await release.kontikictl(0, 'get', key, '--print-value-only')).trim();
  await step('a release with a backup and a snapshot is deleted', async () => {
    await release.helm('install', 'members=1,backup.enabled=true');
    await release.settle(1);
    const service = kubelet.workers.findLast(({ pod }) => pod.metadata.name.startsWith('kontiki-backup-'))!;
    await release.kontikictl(0, 'put', 'greeting', 'in the snapshot');
    await service.exec('kontikictl', 'snapshot', 'save', '/backup/snapshot.db');
    await release.kontikictl(0, 'put', 'greeting', 'in the backup');
    await service.exec('kontikictl', 'backup', 'run', '--once', '--to=/backup');
    await uninstall();
  });
  await step('three members from the backup', async () => {
    await release.helm('install', 'members=3,restore.backup=/restore,restore.claim=kontiki-backup');
    await release.startWriting();
    assert.equal(await read('greeting'), 'in the backup');
    return release.verify(3);
  });
  await step('the value stays set, and a lost volume gets the data of the others', async () => {
    await release.loseVolumes(0);
    const figures = await release.verify(3);
    assert.doesNotMatch(release.pod(0).log(), /Restored revision/);
    await release.stopWriting();
    return figures;
  });
  await step('nor is the backup restored unasked when all volumes are lost', async () => {
    await release.loseVolumes(0, 1, 2);
    await release.requestInLog(0, 'bootstrap');
    assert.equal(release.countBootstraps(), 2);
  });
  await step('on request it is, also if that needs a new pod and no pod is ready', async () => {
    await release.kubectl('create', 'secret', 'generic', 'backup-s3', '--from-literal=AWS_REGION=none');
    const command = await release.requestInLog(0, 'bootstrap');
    const first = release.pod(0);
    const restore = 'restore.backup=/restore,restore.claim=kontiki-backup,restore.s3.credentialsSecret=backup-s3';
    await release.helm('upgrade', `members=3,${restore}`);
    await plane.kubectl(...command);
    await release.settle(3);
    assert.doesNotMatch(first.log(), /Restored revision/);
    assert.equal(await read('greeting'), 'in the backup');
    await uninstall();
  });
  await step('one member from the snapshot', async () => {
    await release.helm('install', 'members=1,restore.snapshot=/restore/snapshot.db,restore.claim=kontiki-backup');
    await release.settle(1);
    assert.equal(await read('greeting'), 'in the snapshot');
  });
}
