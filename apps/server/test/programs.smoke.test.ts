import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createClient } from '@kontiki/client';
import { Cluster, repositoryRoot } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

async function kontikictl(endpoint: string, ...args: string[]) {
  const standalone = process.env['KONTIKI_CTL'];
  const script = standalone ? [] : [join(repositoryRoot, 'apps/ctl/bin/kontikictl.js')];
  const flags = [`--endpoints=${endpoint}`, '--dial-timeout=1m', '--command-timeout=1m'];
  // The user's own settings are for another cluster.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(ETCD|KONTIKI)CTL_/.test(name)));
  return (await promisify(execFile)(standalone || process.execPath, [...script, ...flags, ...args], { env })).stdout;
}

it('three built members keep their keys and a watch when the leader is killed, and then all of them', async () => {
  const cluster = await Cluster.start({ size: 3, kind: 'kontiki', isDirect: true });
  onTestFinished(() => cluster.dispose());
  const leader = await cluster.waitHealthy();
  const client = createClient({ endpoints: leader.endpoint, timeout: '1m' });
  onTestFinished(() => client.close());
  const events = client.watch({ prefix: 'smoke/' }, { from: 1 })[Symbol.asyncIterator]();
  const nextKey = async () => (await events.next()).value.kv.key;

  expect(await kontikictl(leader.endpoint, 'put', 'smoke/a', 'one')).toBe('OK\n');
  expect(await nextKey()).toBe('smoke/a');

  await leader.kill();
  const successor = await cluster.waitForLeader();
  expect(await kontikictl(successor.endpoint, 'put', 'smoke/b', 'two')).toBe('OK\n');

  await Promise.all(cluster.awake.map((member) => member.kill()));
  for (const member of cluster.members) cluster.restart(member);
  await cluster.waitHealthy();
  expect(await nextKey()).toBe('smoke/b');
  for (const { endpoint } of cluster.members) {
    expect(await kontikictl(endpoint, 'get', '--prefix', 'smoke/')).toBe('smoke/a\none\nsmoke/b\ntwo\n');
  }
  expect((await fetch(`http://${leader.endpoint}/console/`)).status).toBe(200);
});

it.each(['apps/server/bin/kontikid.js', 'apps/ctl/bin/kontikictl.js'])(
  '%s names the version that it needs on a Node that cannot parse the program',
  async (script) => {
    const likeNode22 = [
      '--no-js-explicit-resource-management',
      "--import=data:text/javascript,Object.defineProperty(process.versions,'node',{value:'22.20.0'})",
    ];
    const running = promisify(execFile)(process.execPath, [...likeNode22, join(repositoryRoot, script), '--help']);
    await expect(running).rejects.toMatchObject({ code: 1, stderr: expect.stringMatching(/^Error: .* needs Node/) });
  },
);
