import type { EndpointUrl } from '@kontiki/daemon/flags';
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

/** The options with which a server starts again at the addresses that its clients and peers know. */
export function keepBoundPorts(options: ServerOptions, bound: BoundUrls): ServerOptions {
  const keep = (urls: readonly EndpointUrl[], texts: ReadonlyMap<string, string>): readonly EndpointUrl[] =>
    urls.map((url) => {
      const text = texts.get(url.text);
      if (url.kind !== 'tcp' || url.port !== 0 || text === undefined) return url;
      return { ...url, text, port: Number(text.slice(text.lastIndexOf(':') + 1)) };
    });
  const { listening } = options;
  const [clientUrls, peerUrls] = [keep(listening.clientUrls, bound.client), keep(listening.peerUrls, bound.peer)];
  return { ...advertiseBoundPorts(options, bound), listening: { ...listening, clientUrls, peerUrls } };
}
