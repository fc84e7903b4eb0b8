import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Authority, freePorts, ServerProcess } from '@kontiki-tools/harness';
import { afterEach, describe, expect, it } from 'vitest';
import { startNameServer } from '../name-server.js';

const DOMAIN = 'kontiki.test';

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const step of cleanups.splice(0).reverse()) await step();
});

/**
 * Launches two members that find each other at `localhost` by the SRV records of the domain.
 * @param names  of their certificate, whose CA stands for a public one unless `hasPeerCa`
 */
async function launchPair(names: readonly string[], hasPeerCa = false): Promise<readonly ServerProcess[]> {
  const root = mkdtempSync(join(tmpdir(), 'kontiki-srv-'));
  cleanups.push(() => rmSync(root, { recursive: true, force: true }));
  const write = (name: string, text: string): string => {
    writeFileSync(join(root, name), text, { mode: 0o600 });
    return join(root, name);
  };
  const authority = await Authority.create('public');
  const { cert, key } = await authority.issue({ names, addresses: ['127.0.0.1'] });
  const ca = write('ca.crt', authority.certificate);
  const ports = await freePorts(4);
  const nameServer = await startNameServer(`_etcd-server-ssl._tcp.${DOMAIN}`, ports.slice(0, 2));
  cleanups.push(nameServer.close);
  const preload = write('name-server.cjs', `require('node:dns').setServers(['${nameServer.address}']);`);
  const files = [`--peer-cert-file=${write('peer.crt', cert)}`, `--peer-key-file=${write('peer.key', key)}`];
  return ['m1', 'm2'].map((name, i) => {
    const directory = join(root, name);
    mkdirSync(directory);
    const peerUrl = `https://127.0.0.1:${ports[i]}`;
    const server = ServerProcess.ofMember({
      kind: 'kontiki',
      flags: [
        ...[`--discovery-srv=${DOMAIN}.`, `--listen-peer-urls=${peerUrl}`, ...files],
        ...(hasPeerCa ? [`--peer-trusted-ca-file=${ca}`] : []),
      ],
      env: { NODE_EXTRA_CA_CERTS: ca, NODE_OPTIONS: `--require ${JSON.stringify(preload)}` },
      member: {
        name,
        clientPort: ports[2 + i]!,
        peerPort: ports[i]!,
        advertisedPeerUrl: peerUrl,
        initialCluster: () => '',
        initialClusterState: () => 'new',
        directory,
      },
    });
    cleanups.push(() => server.dispose());
    server.launch();
    return server;
  });
}

describe('members that find each other by SRV records', () => {
  it('refuse a public certificate that is only valid for the host that a record names', async () => {
    const [one] = await launchPair(['localhost']);
    const outcome = /certificate is not valid for kontiki\.test|ready to serve/;
    await expect.poll(() => one!.log(1e6), { timeout: 60_000 }).toMatch(outcome);
    expect(one!.log(1e6)).toContain(`certificate is not valid for ${DOMAIN}`);
  });

  it('accept a public certificate for the domain', async () => {
    await Promise.all((await launchPair([DOMAIN])).map((member) => member.ready()));
  });

  it('accept a certificate of their own CA for the host', async () => {
    await Promise.all((await launchPair(['localhost'], true)).map((member) => member.ready()));
  });
});
