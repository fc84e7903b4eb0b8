import { rmSync } from 'node:fs';
import { Cluster, until } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

it('a wiped founder that was added again, but restarts with its old settings, refuses to run', async () => {
  const cluster = await Cluster.start({ size: 1, kind: 'kontiki', isDirect: true });
  onTestFinished(() => cluster.dispose());
  const founder = await cluster.waitHealthy();
  const other = await cluster.add(founder);
  await cluster.waitHealthy();
  await cluster.add(founder);
  await cluster.waitHealthy();
  await founder.kill();
  await until(async () => (await other.client.cluster.memberRemove({ ID: founder.id! })).ok);
  await until(async () => (await other.client.cluster.memberAdd({ peerURLs: [founder.peerUrl], isLearner: true })).ok);

  rmSync(founder.process.dataDirectory, { recursive: true });
  founder.process.launch([`--initial-cluster=${founder.name}=${founder.peerUrl}`, '--initial-cluster-state=new']);
  await expect.poll(() => founder.process.pid).toBeUndefined();
  expect(founder.process.log()).toContain('its earlier data is missing');
});
