import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';
import { until } from '../control-plane/until.js';
import { Installation } from './installation.js';
import { EARLIER_TAG } from './kubelet.js';
import type { Context } from './lifecycle.js';

/** The last release whose chart has the members in `--initial-cluster`. */
const RELEASE = 'ce01eb0';
/** The image of that release needs the way back of docs/reference/data-directory.md. */
const TO_FORMAT_1 = `process.chdir('/var/lib/etcd/data/member');
  fs.renameSync('snap/kontiki-db', 'snap/db');
  for (const name of fs.readdirSync('wal')) fs.renameSync('wal/' + name, 'wal/' + name.replace('.kontiki.wal', '.wal'));`;

/** Changes `members` by rendered manifests. No pod that stays may be replaced or restarted. */
export async function resize(context: Context): Promise<void> {
  const { step } = context;
  const release = await Installation.prepare(context);
  let size = 1;
  const resizeTo = async (members: number): Promise<string> => {
    const before = release.pods.length;
    await release.apply(`members=${members}`);
    const figures = await release.verify(members);
    assert.equal(release.pods.length - before, Math.max(0, members - size), 'pods were replaced');
    assert.deepEqual(
      release.pods.filter(({ restarts }) => restarts > 0).map(({ pod }) => pod.metadata.name),
      [],
    );
    size = members;
    return figures;
  };
  await step('one member', async () => {
    await release.apply('members=1');
    await release.startWriting();
    return release.verify(1);
  });
  await step('1 to 5', () => resizeTo(5));
  await step('5 to 3, with a leader that leaves', () => release.moveLeaderTo(4).then(() => resizeTo(3)));
  await step('3 to 1, with a leader that leaves', () => release.moveLeaderTo(1).then(() => resizeTo(1)));
  await step('1 to 3, on the volumes of removed members', () => resizeTo(3));
  for (const replicas of [1, 3]) {
    await step(`kubectl scale to ${replicas}`, async () => {
      await release.kubectl('scale', 'statefulset/kontiki', `--replicas=${replicas}`);
      return release.verify(replicas);
    });
  }
  assert.equal(release.countBootstraps(), 1);
  await release.stopWriting();
}

/** Upgrades an installation of the earlier chart, with Helm or by rendered manifests. */
export async function upgradeEarlierChart(context: Context, how: 'helm' | 'apply'): Promise<void> {
  const { step, workspace } = context;
  const earlier = extractChart(RELEASE, workspace.directory);
  const release = await Installation.prepare(context);
  const upgrade = async (members: number): Promise<string> => {
    await (how === 'helm' ? release.helm('upgrade', `members=${members}`) : release.apply(`members=${members}`));
    return release.verify(members);
  };
  const converted = new Set<unknown>();
  const verifyEarlier = async (members: number): Promise<string> => {
    assert.equal(await release.kubectl('get', 'statefulset/kontiki', '--output=jsonpath={..serviceAccountName}'), '');
    for (let ordinal = members - 1; ordinal >= 0; ordinal--) {
      const pod = await until(`kontiki-${ordinal} has the earlier image, and has started or failed`, () => {
        const newest = release.pod(ordinal);
        const isEarlier = newest.pod.spec.containers[0]!.image.endsWith(EARLIER_TAG);
        return isEarlier && (newest.isReady || (newest.restarts > 0 && !converted.has(newest))) && newest;
      });
      if (!pod.isReady) await pod.exec('node', '--eval', TO_FORMAT_1);
      converted.add(pod);
      await until('it is ready', () => pod.isReady);
    }
    return release.verifyWrites(members);
  };
  await step(`three members of ${RELEASE}`, async () => {
    const settings = `members=3,image.tag=${EARLIER_TAG}`;
    await (how === 'helm' ? release.helm('install', settings, earlier) : release.apply(settings, earlier));
    await until('its pods are ready', () => [0, 1, 2].every((each) => release.pod(each).isReady));
    await release.startWriting();
  });
  if (how === 'helm') {
    await step('the upgrade', async () => {
      await assert.rejects(upgrade(1), /Upgrade with members=3 first/);
      const figures = await upgrade(3);
      assert.deepEqual(
        release.pods.slice(3).map(({ pod }) => pod.metadata.name),
        ['kontiki-2', 'kontiki-1', 'kontiki-0'],
      );
      return figures;
    });
    await step('a rollback', () => release.rollback(1).then(() => verifyEarlier(3)));
    await step('an upgrade that fails', () => release.failUpgrade('members=3').then(() => verifyEarlier(3)));
    await step('the upgrade again', () => upgrade(3));
    await step('a lost volume', () => release.loseVolumes(0).then(() => release.verify(3)));
    await step('3 to 1', () => upgrade(1));
    await step('1 to 5', () => upgrade(5));
    await step('5 to 3, and then a rollback', async () => {
      await upgrade(3);
      await release.rollback(1);
      await verifyEarlier(3);
      await release.awaitPods(3);
      assert.equal((await release.kontikictl(0, 'member', 'list')).trim().split('\n').length, 3);
      return release.verifyWrites(3);
    });
  } else {
    // Nothing can refuse this. The old pods stop at once, and are brought back.
    await step('the upgrade, and 3 to 1 with it', () => upgrade(1));
    await step('the earlier manifests', async () => {
      await release.apply(`members=1,image.tag=${EARLIER_TAG}`, earlier);
      return verifyEarlier(1);
    });
    await step('1 to 3', () => upgrade(1).then(() => upgrade(3)));
  }
  assert.equal(release.countBootstraps(), 0);
  await release.stopWriting();
}

/** Extracts the chart of a commit into a directory. @returns the folder of the chart */
export function extractChart(commit: string, directory: string): string {
  const input = execFileSync('git', ['archive', commit, 'deploy/helm', 'ops'], {
    cwd: repositoryRoot,
    maxBuffer: 2 ** 28,
  });
  execFileSync('tar', ['-x'], { cwd: directory, input });
  return join(directory, 'deploy', 'helm', 'kontiki');
}
