/** Changes of size that meet a second change, or a fault. */
import assert from 'node:assert/strict';
import { findHelm } from '@kontiki-tools/harness';
import { until } from '../control-plane/until.js';
import { Installation } from './installation.js';
import type { Context } from './lifecycle.js';
import { NAMESPACE } from './objects.js';
import type { PodNetwork } from './pod-network.js';
import { API_VARIABLES } from './service-account.js';

const PLAIN = 'tls.peer.secret=,tls.peer.allowPlaintext=true';

/** Turns TLS between members on and off together with the size, also by rollbacks, which the chart cannot refuse. */
export async function changeAddressWithSize(context: Context): Promise<void> {
  const { step } = context;
  const release = await Installation.prepare(context);
  await step('one member without TLS', async () => {
    await release.helm('install', `members=1,${PLAIN}`);
    await release.startWriting();
    return release.verify(1);
  });
  await step('1 to 3, with TLS', () => release.helm('upgrade', 'members=3').then(() => release.verify(3)));
  await step('a rollback to one member without TLS', () => release.rollback(1).then(() => release.verify(1)));
  await step('1 to 3', () => release.helm('upgrade', `members=3,${PLAIN}`).then(() => release.verify(3)));
  const advice = /know each other by addresses such as http:.*helm rollback/;
  await step('a rollback to three members with TLS ends at the first pod, whose log has the way back', async () => {
    const before = release.pods.length;
    await release.rollback(2);
    await release.awaitLog(2, advice);
    const figures = await release.verifyWrites(2);
    assert.deepEqual([release.pods.length - before, release.pod(2).isReady], [1, false]);
    return figures;
  });
  await step('the other pods get TLS too, and an upgrade to the earlier values heals all', async () => {
    await release.kubectl('delete', 'pod', 'kontiki-0', 'kontiki-1');
    await Promise.all([0, 1].map((each) => release.awaitLog(each, advice)));
    await release.helm('upgrade', `members=3,${PLAIN}`);
    return release.verify(3);
  });
  assert.equal(release.countBootstraps(), 1);
  await release.stopWriting();
}

/** Shrinks while the pods cannot reach the API server, and then loses the volume of the member that has remained. */
export async function shrinkWithMishaps(context: Context, network: PodNetwork): Promise<void> {
  const { plane, step } = context;
  const release = await Installation.prepare(context);
  const blockApiServer = (isBlocked: boolean): void =>
    network.setBlocked(Number(API_VARIABLES.KUBERNETES_SERVICE_PORT), isBlocked);
  await step('three members', async () => {
    await release.helm('install', 'members=3');
    await release.startWriting();
    await release.kontikictl(0, 'put', 'greeting', 'before the shrink');
    return release.verify(3);
  });
  await step('without the API server, a pod restarts', async () => {
    blockApiServer(true);
    const old = release.pod(2);
    await release.kubectl('delete', 'pod', 'kontiki-2', '--wait=false');
    await until('it is replaced', () => release.pod(2) !== old);
    return release.verify(3);
  });
  await step('Helm refuses to shrink members that have never reached it', async () => {
    const record = (size: string | null): Promise<string> =>
      release.kubectl('patch', 'configmap', 'kontiki-cluster', `--patch=${JSON.stringify({ data: { size } })}`);
    await record(null);
    await assert.rejects(release.helm('upgrade', 'members=1'), /let them reach the API server/);
    await record('3');
  });
  await step('3 to 1 removes no member without the API server, and completes when it is back', async () => {
    await release.helm('upgrade', 'members=1');
    await release.awaitLog(1, /would lose its quorum/);
    await assert.rejects(release.helm('upgrade', `members=1,${PLAIN}`), /when the other pods are gone/);
    assert.equal((await release.kontikictl(0, 'member', 'list')).trim().split('\n').length, 3);
    // As at the end of its grace period.
    release.pod(1).kill();
    await release.awaitPods(1);
    blockApiServer(false);
    return release.verify(1);
  });
  await step("a member has scaled the StatefulSet, so an upgrade to 3 needs the guide's remedy", async () => {
    await assert.rejects(release.helm('upgrade', 'members=3'), /conflict.*\.spec\.replicas/);
    await release.forceUpgrade('members=3');
    return release.verify(3);
  });
  await step('with the API server, to 1', () => release.helm('upgrade', 'members=1').then(() => release.verify(1)));
  await step('the only volume is lost: the logs lead to the data of a removed member', async () => {
    await release.stopWriting();
    await release.loseVolumes(0);
    await release.awaitLog(0, /data-kontiki-1, data-kontiki-2.*--set members=3/);
    await release.helm('upgrade', 'members=3');
    const command = await release.requestInLog(0, 'recover-1');
    await release.kubectl('patch', 'configmap', 'kontiki-cluster', '--patch={"data":{"request":"recover"}}');
    await release.awaitLog(1, /does not follow the request/);
    assert.equal(release.countBootstraps(), 1);
    await plane.kubectl(...command);
    await release.settle(3);
    assert.match(await release.kontikictl(0, 'get', 'greeting'), /before the shrink/);
    assert.equal(release.countBootstraps(), 2);
  });
  await step('without the API server, an uninstallation ends', async () => {
    blockApiServer(true);
    await plane.helm(findHelm()!, 'uninstall', 'kontiki', `--namespace=${NAMESPACE}`);
    await release.awaitPods(0, 60_000);
  });
}
