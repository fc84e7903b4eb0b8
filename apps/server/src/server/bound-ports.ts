import type { ServerOptions } from '../config/options.js';

/** URLs of the options to the URLs as bound: with the port that the system chose for port 0. */
export interface BoundUrls {
  readonly client: ReadonlyMap<string, string>;
  readonly peer: ReadonlyMap<string, string>;
}

/** Advertises the ports that were bound for port 0: others could not connect to that. */
export function advertiseBoundPorts(options: ServerOptions, { client, peer }: BoundUrls): ServerOptions {
  const { advertise, clustering, member } = options;
  const own = `${member.name}=`;
  return {
    ...options,
    advertise: {
      clientUrls: advertise.clientUrls.map((url) => client.get(url) ?? url),
      peerUrls: advertise.peerUrls.map((url) => peer.get(url) ?? url),
    },
    clustering: {
      ...clustering,
      initialCluster: clustering.initialCluster
        .split(',')
        .map((pair) => {
          const bound = pair.startsWith(own) ? peer.get(pair.slice(own.length)) : undefined;
          return bound === undefined ? pair : own + bound;
        })
        .join(','),
    },
  };
}
