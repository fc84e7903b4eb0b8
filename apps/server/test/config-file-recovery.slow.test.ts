/** Members with a configuration file, which replaces the flags and variables of the recovery procedures. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openLogger } from '@kontiki/daemon/log';
import { freePorts } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import type { Environment } from '../src/config/parse.js';
import { Server } from '../src/server/server.js';
import { options } from '../src/testing/parse-options.js';
import { runKontikictl } from './compat/etcdctl.js';

const JOIN = { ETCD_INITIAL_CLUSTER_STATE: 'existing' };

/** A member whose file describes a new cluster of one. */
async function createMember(name: string) {
  const directory = mkdtempSync(join(tmpdir(), 'kontiki-config-file-'));
  const [clientUrl, peerUrl] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`);
  const file = `name: ${name}
data-dir: ${directory}
listen-client-urls: ${clientUrl}
advertise-client-urls: ${clientUrl}
listen-peer-urls: ${peerUrl}
initial-advertise-peer-urls: ${peerUrl}
log-level: fatal
`;
  let server: Server | undefined;
  onTestFinished(async () => {
    await server?.stop();
    rmSync(directory, { recursive: true });
  });
  return {
    directory,
    peerUrl,
    ctl: (...args: string[]) => runKontikictl([`--endpoints=${clientUrl}`, ...args]),
    async restart(env: Environment, lines = ''): Promise<void> {
      await server?.stop();
      const parsed = options(['--config-file=c.yml'], env, { 'c.yml': file + lines });
      server = await Server.start(parsed, openLogger(parsed.logging));
    },
  };
}

it('a member that was told to join bootstraps no cluster, and joins with the keys that member add prints', async () => {
  const [first, second] = [await createMember('m1'), await createMember('m2')];
  await first.restart({});
  await first.ctl('put', 'key', 'value');
  const { stderr } = await first.ctl('member', 'add', 'm2', '--learner', `--peer-urls=${second.peerUrl}`);
  // A service manager starts it again.
  for (let i = 0; i < 2; i++) await expect(second.restart(JOIN)).rejects.toThrow('initial-cluster-state: existing');
  await second.restart(JOIN, stderr.slice(stderr.indexOf('\nname:')));
  expect((await second.ctl('get', 'key', '--consistency=s')).stdout).toBe('key\nvalue\n');
  // A member with data ignores the variable.
  await first.restart(JOIN);
});

it('an ignored data directory prevents a bootstrap only if it has data', async () => {
  const [first, second] = [await createMember('m1'), await createMember('m2')];
  await first.restart({ ETCD_DATA_DIR: second.directory });
  await expect(second.restart({ ETCD_DATA_DIR: first.directory })).rejects.toThrow('set "data-dir" in that file');
});
