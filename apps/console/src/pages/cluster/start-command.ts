import { shellWord } from '@kontiki/diagnosis/shell';
import type { MemberState } from './cluster-state.js';

type Peer = Pick<MemberState, 'id' | 'name' | 'peerUrls'>;

/**
 * The command that starts a member which was added. It serves clients on the port below that for its peers, as 2379 is
 * below 2380.
 * @param members  all, with the added one
 */
export function startCommand(name: string, added: Peer, members: readonly Peer[]): string {
  // Another member that has not started has no name yet, and any will do.
  const cluster = members.flatMap(({ id, name: known, peerUrls }) =>
    peerUrls.map((url) => `${id === added.id ? name : known || id}=${url}`),
  );
  const clientUrls = added.peerUrls.map((url) =>
    url.replace(/:(\d+)\/?$/, (_, port: string) => `:${Number(port) - 1}`),
  );
  const flags = {
    name,
    'initial-cluster': cluster.join(),
    'initial-cluster-state': 'existing',
    'initial-advertise-peer-urls': added.peerUrls.join(),
    'listen-peer-urls': listenUrlsOf(added.peerUrls),
    'advertise-client-urls': clientUrls.join(),
    'listen-client-urls': listenUrlsOf(clientUrls),
  };
  return ['kontikid', ...Object.entries(flags).map(([flag, value]) => `--${flag}=${shellWord(value)}`)].join(' ');
}

/** A member listens on addresses, not on names. */
function listenUrlsOf(urls: readonly string[]): string {
  const listened = urls.map((url) =>
    url.replace(
      /^(?<scheme>https?:\/\/)(?!(?:localhost|[\d.]+|\[.*\]):\d+\/?$).*(?<port>:\d+)\/?$/,
      '$<scheme>0.0.0.0$<port>',
    ),
  );
  return [...new Set(listened)].join();
}
