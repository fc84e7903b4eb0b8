import { once } from 'node:events';
import { createServer } from 'node:https';
import { freePorts } from '@kontiki-tools/harness';
import { describe, expect, it } from 'vitest';
import { Workbench } from './workbench.js';

/** The metrics of the member with this id, which knows the members 1 and 2. */
function metricsOf(id: number, { hasLeader = 1, isActive = 1, peer = 3 - id } = {}): string {
  return `etcd_server_id{server_id="${id}"} 1
etcd_server_has_leader ${hasLeader}
etcd_network_known_peers{Local="${id}",Remote="${peer}"} 1
etcd_network_active_peers{Local="${id}",Remote="${peer}"} ${isActive}
`;
}

/** Checks two servers that only have metrics. */
async function check(metrics: (id: number, asked: number) => string, isByFolder = false) {
  using bench = new Workbench();
  const [a, b, c, d] = await freePorts(4);
  await bench.ctl(`cluster init --dir @/c m1=127.0.0.1:${a}:${b} m2=127.0.0.1:${c}:${d}`);
  const servers = [a, c].map((port, i) => {
    let asked = 0;
    const tls = { cert: bench.read(`c/m${i + 1}/member.crt`), key: bench.read(`c/m${i + 1}/member.key`) };
    return createServer(tls, ({ url }, response) => {
      response.setHeader('Connection', 'close').end(url?.startsWith('/metrics') ? metrics(i + 1, asked++) : '');
    }).listen(port, '127.0.0.1');
  });
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const flags = `--endpoints 127.0.0.1:${a},127.0.0.1:${c} --cacert @/c/admin/ca.crt --command-timeout 30s`;
  return await bench.ctl(isByFolder ? 'cert check --dir @/c' : `cert check --cluster=false ${flags}`).finally(() => {
    for (const server of servers) server.close();
  });
}

describe('cert check and the connections between members', () => {
  it.each([
    [{ isActive: 0 }, /not connected to each other\n.*"rejected connection".*--add-host/],
    [{ hasLeader: 0 }, /no leader\n.*"rejected connection".*--add-host/],
  ])('fails if one member stays at %o', async (state, text) => {
    const ran = await check((id) => metricsOf(id, id === 2 ? state : {}));
    expect(ran).toMatchObject({ code: 1, stderr: expect.stringMatching(text) });
  });

  it('fails if two members of the folder were restored as clusters of one', async () => {
    expect(await check(() => metricsOf(1), true)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('m1 has the member id of m2'),
    });
    expect((await check((id) => metricsOf(id), true)).stderr).not.toContain('member id');
  });

  it('waits for an election, and for members to connect', async () => {
    const ran = await check((id, asked) => metricsOf(id, asked < 5 ? { hasLeader: 0, isActive: 0 } : {}));
    expect(ran).toMatchObject({ code: 0, stderr: '' });
  });

  it('demands no connection to a member that has not started, or between two clusters', async () => {
    expect(await check((id) => metricsOf(id, { peer: 7, isActive: 0 }))).toMatchObject({ code: 0, stderr: '' });
  });
});
