import { fromLatin1 } from '@kontiki/std';
import { expect, it } from 'vitest';
import { SimulatedCluster } from '../src/index.js';

const VALUE = fromLatin1('value');

it('a script fails if a member changes its keys outside of the log', async () => {
  const running = SimulatedCluster.run(async (cluster) => {
    const [machine] = await cluster.bootstrap(1);
    machine.running.store.put('not logged', VALUE);
    await machine.put('key', VALUE);
  });
  await expect(running).rejects.toMatchObject({ cause: { rule: 'equal members' } });
});

it('a script fails if a member has lost its log, even if it catches the error', async () => {
  const cluster = new SimulatedCluster();
  const [machine] = await cluster.bootstrap(1);
  machine.kill();
  await machine.disk.rename('/data', '/lost');
  await machine.open().catch(() => {});
  expect(() => cluster.stop()).toThrow('durable after restart');
});
