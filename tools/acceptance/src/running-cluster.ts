import { freePorts } from '@kontiki-tools/harness';
import { RunningServer } from './running-server.js';

/** Starts a cluster of three members from their command lines. */
export async function startCluster(kontikid: string): Promise<readonly RunningServer[]> {
  const free = await freePorts(6);
  const members = [0, 1, 2].map((i) => ({ name: `m${i}`, client: free[2 * i]!, peer: free[2 * i + 1]! }));
  const url = (port: number): string => `http://127.0.0.1:${port}`;
  const initial = members.map(({ name, peer }) => `${name}=${url(peer)}`).join(',');
  return Promise.all(
    members.map(({ name, client, peer }) =>
      RunningServer.start({
        kontikid,
        ports: { client, peer },
        flags: [
          ...[`--name=${name}`, '--data-dir=data', `--initial-cluster=${initial}`],
          ...[`--listen-client-urls=${url(client)}`, `--advertise-client-urls=${url(client)}`],
          ...[`--listen-peer-urls=${url(peer)}`, `--initial-advertise-peer-urls=${url(peer)}`],
        ],
      }),
    ),
  );
}
