/** One member of three returns to a copy of its directory. It has forgotten entries that it acknowledged. */
import { execFileSync } from 'node:child_process';
import { poll } from '@kontiki-tools/harness';
import { afterEach, expect, it } from 'vitest';
import { missing, runKontikictl } from './etcdctl.js';
import { TestCluster } from './test-cluster.js';

let c: TestCluster;
afterEach(() => c?.dispose());

/** Also waits until `m3` has applied it. */
async function put(value: string): Promise<void> {
  const isDone = async (): Promise<boolean> => (await c.ctl('m3', 'put', 'key', value)).code === 0;
  expect(await poll(isDone, { timeoutMs: 30_000 })).toBe(true);
}

it.skipIf(missing)('it stops, also under the next leader, until it is rebuilt', async () => {
  c = await TestCluster.found({ kinds: ['kontiki', 'kontiki', 'kontiki'] });
  await c.lead('m1');
  const server = c.server('m3');
  const [data, copy] = [server.dataDirectory, `${server.directory}/copy`];
  await put('early');
  execFileSync('cp', ['-r', data, copy]);
  await put('late');
  await server.stop();
  execFileSync('cp', ['-r', `${copy}/.`, data]);

  server.launch();
  expect((await server.exited).code).toBe(1);
  expect(server.log()).toContain('remove the member and add it anew');
  expect(server.log()).toContain(`kontikictl member rebuild ${c.id('m3')}`);
  expect(server.log()).not.toContain(`member ${BigInt(`0x${c.id('m3')}`)}`);

  await c.lead('m2');
  server.launch();
  expect((await server.exited).code).toBe(1);

  const rebuild = [`--endpoints=${c.endpoints('m2').join()}`, 'member', 'rebuild', c.id('m3')];
  expect(await poll(async () => (await runKontikictl(rebuild)).code === 0, { timeoutMs: 30_000 })).toBe(true);
  server.launch();
  const read = async (): Promise<string> =>
    (await c.ctl('m3', 'get', 'key', '--consistency=s', '--print-value-only')).stdout;
  await expect.poll(read, { timeout: 60_000 }).toBe('late\n');
});
