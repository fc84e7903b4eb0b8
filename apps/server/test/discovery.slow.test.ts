import dns from 'node:dns';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { InProcess } from './in-process.js';
import { type NameServer, startNameServer } from './name-server.js';

const servers: InProcess[] = [];
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.dispose()));
});

/** The members of the cluster as each server lists them. */
async function memberLists(members: readonly InProcess[]): Promise<readonly string[][]> {
  return Promise.all(
    members.map(async (member) => {
      const client = member.client();
      const listed = await client.cluster.memberList({ linearizable: true });
      client.close();
      if (!listed.ok) throw new Error(listed.details);
      return listed.response.members.map(({ name, peerURLs }) => `${name} ${peerURLs.join()}`).sort();
    }),
  );
}

describe('three members find each other', () => {
  it('by a registry that Kontiki serves', async () => {
    const registry = await InProcess.start();
    servers.push(registry);
    const client = registry.client();
    await client.kv.put({ key: Buffer.from('/_etcd/registry/blue/_config/size'), value: Buffer.from('3') });
    client.close();
    const members = await Promise.all(
      ['m1', 'm2', 'm3'].map((name) =>
        InProcess.start([
          ...[`--name=${name}`, '--initial-cluster=', '--discovery-token=blue'],
          `--discovery-endpoints=http://${registry.endpoint}`,
        ]),
      ),
    );
    servers.push(...members);
    const [first, ...others] = await memberLists(members);
    expect(first!.map((member) => member.slice(0, 2))).toEqual(['m1', 'm2', 'm3']);
    expect(others).toEqual([first, first]);
  });

  describe('by DNS', () => {
    const usual = dns.getServers();
    let nameServer: NameServer;
    const ports: number[] = [];

    beforeEach(async () => {
      nameServer = await startNameServer('_etcd-server._tcp.kontiki.test', ports);
      dns.setServers([nameServer.address]);
    });
    afterEach(() => {
      dns.setServers(usual);
      nameServer.close();
    });

    it('with the SRV records of their domain', async () => {
      const members = await Promise.all(
        ['m1', 'm2', 'm3'].map(async (name) => {
          const member = await InProcess.create();
          ports.push(member.peerPort);
          return { name, member };
        }),
      );
      servers.push(...members.map(({ member }) => member));
      await Promise.all(
        members.map(({ name, member }) =>
          member.startAgain([`--name=${name}`, '--initial-cluster=', '--discovery-srv=kontiki.test']),
        ),
      );
      const [first, ...others] = await memberLists(members.map(({ member }) => member));
      expect(first).toEqual(members.map(({ name, member }) => `${name} http://localhost:${member.peerPort}`).sort());
      expect(others).toEqual([first, first]);
    });
  });
});
