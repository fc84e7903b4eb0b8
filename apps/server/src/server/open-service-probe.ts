import type { Member } from '@kontiki/cluster';
import { createDialer, type SecureDialer } from '@kontiki/rafthttp';
import { systemClock } from '@kontiki/std/node';
import { PeerHttpClient } from '../peers/peer-http-client.js';
import { ServiceProbe } from '../peers/service-probe.js';
import type { ServerTls } from './server-tls.js';
import type { StartContext } from './start-context.js';

/**
 * Connects a {@link ServiceProbe} to the network. The certificates of client addresses are not verified, because no flag
 * names their CA. The request holds no secret, and a forged response affects only a member that cannot serve.
 */
export function openServiceProbe(
  { options, logger, onStop }: StartContext,
  { client, peer }: ServerTls,
): (member: Member) => Promise<boolean> {
  const open = (secure: SecureDialer | undefined): PeerHttpClient => {
    const http = new PeerHttpClient({ clock: systemClock, dialer: createDialer(secure, options.member.dialFrom) });
    onStop(async () => http.close());
    return http;
  };
  const probe = new ServiceProbe({
    toClientUrls: open(client && { connect: (target) => client.probe(target) }),
    toPeerUrls: open(peer),
    ownClientUrls: options.advertise.clientUrls,
    clock: systemClock,
    logger: logger.named('server'),
  });
  return (member) => probe.servesClients(member);
}
