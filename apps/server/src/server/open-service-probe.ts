import type { Member } from '@kontiki/cluster';
import { createDialer, type SecureDialer } from '@kontiki/rafthttp';
import { systemClock } from '@kontiki/std/node';
import { PeerHttpClient } from '../peers/peer-http-client.js';
import { ServiceProbe } from '../peers/service-probe.js';
import type { ServerTls } from './server-tls.js';
import type { StartContext } from './start-context.js';

/** Connects a {@link ServiceProbe} to the network. A forged response affects only a member that cannot serve. */
export function openServiceProbe(context: StartContext, tls: ServerTls): (member: Member) => Promise<boolean> {
  const { options, logger } = context;
  const probe = new ServiceProbe({
    toClientUrls: openClientPortProbe(context, tls),
    toPeerUrls: openHttpClient(context, tls.peer),
    ownClientUrls: options.advertise.clientUrls,
    clock: systemClock,
    logger: logger.named('server'),
  });
  return (member) => probe.servesClients(member);
}

/**
 * For requests to the client addresses of other members, which must hold no secret: the certificates of these addresses
 * are not verified, because no flag names their CA.
 */
export function openClientPortProbe(context: StartContext, { client }: ServerTls): PeerHttpClient {
  return openHttpClient(context, client && { connect: (target) => client.probe(target) });
}

function openHttpClient({ options, onStop }: StartContext, secure: SecureDialer | undefined): PeerHttpClient {
  const http = new PeerHttpClient({ clock: systemClock, dialer: createDialer(secure, options.member.dialFrom) });
  onStop(async () => http.close());
  return http;
}
