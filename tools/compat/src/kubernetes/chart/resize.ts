import assert from 'node:assert/strict';
import { Installation } from './installation.js';
import type { Context } from './lifecycle.js';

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
