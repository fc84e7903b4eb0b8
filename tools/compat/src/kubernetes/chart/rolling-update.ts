import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { findHelm, repositoryRoot } from '@kontiki-tools/harness';
import { until } from '../control-plane/until.js';
import type { ClusterDns } from './cluster-dns.js';
import { Installation } from './installation.js';
import { EARLIER_TAG } from './kubelet.js';
import type { Context } from './lifecycle.js';
import { NAMESPACE } from './objects.js';

/** The commit of 0.6.0. */
const RELEASE = '05222245';

/**
 * Updates a release as Kubernetes 1.33 does. Then upgrades an earlier release with peer TLS, and updates it further.
 * Each step reports the longest pause of writes.
 */
export async function updateUnderDnsCache(context: Context, dns: ClusterDns): Promise<void> {
  const { plane, step, workspace } = context;
  const release = await Installation.prepare(context);
  const update = async (settings: string, meanwhile?: () => Promise<void>): Promise<string> => {
    const before = release.pods.length;
    await release.helm('upgrade', settings);
    await meanwhile?.();
    const figures = await release.verify(3);
    assert.deepEqual(
      release.pods.slice(before).map(({ pod, restarts }) => [pod.metadata.name, restarts]),
      [2, 1, 0].map((ordinal) => [`kontiki-${ordinal}`, 0]),
    );
    return figures;
  };
  await step('an update without minReadySeconds, while DNS hides each new pod', () => updateWithoutPause(release, dns));
  await step('that release is deleted', async () => {
    await release.stopWriting();
    await plane.helm(findHelm()!, 'uninstall', 'kontiki', `--namespace=${NAMESPACE}`);
    await release.awaitPods(0, 60_000);
    await release.kubectl('delete', 'pvc', '--all');
    release.expectNewCluster();
  });
  await step(`three members of ${RELEASE}`, async () => {
    await release.helm('install', `image.tag=${EARLIER_TAG}`, extractChart(RELEASE, workspace.directory));
    await release.startWriting();
    return release.verify(3);
  });
  await step('the upgrade', () => update('networkPolicy.enabled=true'));
  await step('a restore over the running cluster is refused', async () => {
    await assert.rejects(release.helm('upgrade', 'restore.snapshot=/restore/snapshot.db'), /has a running cluster/);
  });
  await step('an update that terminates all pods at once, as Kubernetes 1.37 does with new ones', () => {
    dns.freeze();
    return update('podLabels.update=first', async () => {
      await release.kubectl('delete', 'pod', 'kontiki-1', 'kontiki-0', '--wait=false');
      for (const ordinal of [1, 0]) await release.awaitLog(ordinal, /would lose its quorum/);
      await release.kontikictl(0, 'put', 'greeting', 'with a quorum');
      dns.thaw();
    });
  });
  await step('an update without minReadySeconds, while the first pod is down', async () => {
    await release.moveLeaderTo(1);
    const first = release.pod(0);
    first.isDown = true;
    first.kill();
    await release.helm('upgrade', 'podLabels.update=second,minReadySeconds=0');
    await release.awaitLog(2, /would lose its quorum/);
    await release.kontikictl(1, 'put', 'greeting', 'with a quorum');
    first.isDown = false;
    return release.verify(3);
  });
  assert.equal(release.countBootstraps(), 2, 'each of the two installations bootstraps once');
  await release.stopWriting();
  await step('a restore over kept volumes is refused by Helm, and reported by the pods', async () => {
    const [old, restore] = [release.pod(0), 'restore.snapshot=/restore/snapshot.db'];
    await plane.helm(findHelm()!, 'uninstall', 'kontiki', `--namespace=${NAMESPACE}`);
    await release.awaitPods(0, 60_000);
    await assert.rejects(release.helm('install', restore), /delete pvc data-kontiki-0 data-kontiki-1 data-kontiki-2/);
    await release.apply(restore);
    await until('the pod is replaced', () => release.pod(0) !== old);
    await release.awaitLog(0, /nothing is restored/);
  });
}

/**
 * Kubernetes 1.27 to 1.33 ignore `minReadySeconds` for this chart. Peer TLS is off, because its check of the sender's
 * address can keep a new pod unready until DNS is current, which would pause the update.
 */
async function updateWithoutPause(release: Installation, dns: ClusterDns): Promise<string> {
  const settings = 'minReadySeconds=0,tls.peer.secret=,tls.peer.allowPlaintext=true';
  await release.helm('install', settings);
  await release.startWriting();
  await release.verify(3);
  const old = [0, 1].map((ordinal) => release.pod(ordinal));
  dns.freeze();
  await release.helm('upgrade', `${settings},podLabels.update=first`);
  for (const ordinal of [1, 0]) {
    await release.awaitLog(ordinal, /would lose its quorum/);
    await release.kontikictl(ordinal, 'put', 'greeting', 'with a quorum');
    assert.ok(release.pod(ordinal) === old[ordinal], `kontiki-${ordinal} has stopped while the quorum needed it`);
    // Reveals the latest pod, and hides the next one.
    dns.freeze();
  }
  await until('the last pod is replaced', () => release.pod(0) !== old[0]);
  await release.kontikictl(1, 'put', 'greeting', 'with a quorum');
  dns.thaw();
  return release.verify(3);
}

/** Extracts the chart of a commit into a directory. @returns the folder of the chart */
function extractChart(commit: string, directory: string): string {
  const input = execFileSync('git', ['archive', commit, 'deploy/helm', 'ops'], {
    cwd: repositoryRoot,
    maxBuffer: 2 ** 28,
  });
  execFileSync('tar', ['-x'], { cwd: directory, input });
  return join(directory, 'deploy', 'helm', 'kontiki');
}
