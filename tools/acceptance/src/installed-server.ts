import { freePorts, type ServerOptions, ServerProcess } from '@kontiki-tools/harness';

export interface InstalledServerOptions extends Pick<ServerOptions, 'flags' | 'env' | 'ports' | 'files' | 'node'> {
  /** The path of the command. It is executed directly, unless `node` is given. */
  readonly kontikid: string;
  /** The health check that must succeed; default: `/readyz` at the client URL. */
  readonly readyUrl?: string;
}

/** Starts `kontikid` as a service manager does: by its command, and until its health check succeeds. */
export function startInstalled({ kontikid, readyUrl, ...options }: InstalledServerOptions): Promise<ServerProcess> {
  const inherited = Object.keys(process.env).filter((name) => /^(KONTIKI|NODE)_/.test(name));
  return ServerProcess.start({
    ...options,
    kind: 'kontiki',
    kontiki: kontikid,
    isExecutable: options.node === undefined,
    env: { ...Object.fromEntries(inherited.map((name) => [name, undefined])), ...options.env },
    isReady: ({ clientUrl }) =>
      fetch(readyUrl ?? `${clientUrl}/readyz`, { signal: AbortSignal.timeout(2_000) }).then(
        ({ ok }) => ok,
        () => false,
      ),
  });
}

/** Starts a cluster of three members. @param options.peerTls  with certificates that the members make themselves */
export async function startCluster(
  kontikid: string,
  options: { readonly peerTls?: boolean } = {},
): Promise<readonly ServerProcess[]> {
  const free = await freePorts(6);
  const members = [0, 1, 2].map((i) => ({ name: `m${i}`, client: free[2 * i]!, peer: free[2 * i + 1]! }));
  const url = (port: number): string => `http://127.0.0.1:${port}`;
  const peerUrl = (port: number): string => (options.peerTls ? `https://127.0.0.1:${port}` : url(port));
  const initial = members.map(({ name, peer }) => `${name}=${peerUrl(peer)}`).join(',');
  return Promise.all(
    members.map(({ name, client, peer }) =>
      startInstalled({
        kontikid,
        ports: { client, peer },
        flags: [
          ...[`--name=${name}`, '--data-dir=data', `--initial-cluster=${initial}`],
          ...[`--listen-client-urls=${url(client)}`, `--advertise-client-urls=${url(client)}`],
          ...[`--listen-peer-urls=${peerUrl(peer)}`, `--initial-advertise-peer-urls=${peerUrl(peer)}`],
          ...(options.peerTls ? ['--peer-auto-tls'] : []),
        ],
      }),
    ),
  );
}
