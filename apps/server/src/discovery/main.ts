/*
 * Entry point of discovery: loaded only by a server whose flags ask for it.
 */

import { checkBootstrap, hexId, memberId } from '@kontiki/cluster';
import { sha1 } from '@kontiki/datadir';
import type { Logger } from '@kontiki/std';
import { lookUpSrv, systemClock, systemRandom, systemResolver } from '@kontiki/std/node';
import type { DiscoveryOptions, ServerOptions } from '../config/options.js';
import { joinByRegistry } from './registry.js';
import { RegistryClient } from './registry-client.js';
import { discoverBySrv, type NameResolver } from './srv.js';

/** What replaces `--initial-cluster` and `--initial-cluster-token`. */
export interface DiscoveredCluster {
  readonly initialCluster: string;
  readonly token: string;
  /** If set, the certificates of peers must be valid for this name. */
  readonly peerName?: string | undefined;
}

const resolver: NameResolver = {
  services: lookUpSrv,
  address: async (host) => (await systemResolver.address(host)).address,
};

/**
 * Finds the initial members of the cluster. By a registry, that can take until the last of them has started.
 * @throws Error that names the problem
 */
export async function discoverCluster(
  discovery: DiscoveryOptions,
  { member, advertise, clustering, tls }: ServerOptions,
  logger: Logger,
): Promise<DiscoveredCluster> {
  const discovered =
    discovery.kind === 'srv'
      ? {
          initialCluster: await discoverBySrv(discovery, { name: member.name, ...advertise }, resolver),
          token: clustering.initialClusterToken,
          // Whoever can forge a record can get a public certificate for the host that it names, but not for the domain.
          peerName: tls.peer.trustedCaFile === undefined ? discovery.domain.replace(/\.$/, '') : undefined,
        }
      : await register(discovery, member.name, advertise.peerUrls, logger);
  const { initialCluster } = discovered;
  logger.info('discovered the initial members', { 'initial-cluster': initialCluster });
  const { initialClusterState } = clustering;
  const problem = await checkBootstrap(
    { member, advertise, clustering: { initialCluster, initialClusterState } },
    systemResolver.address,
  );
  if (problem !== undefined) throw new Error(problem);
  return discovered;
}

async function register(
  options: Extract<DiscoveryOptions, { kind: 'registry' }>,
  name: string,
  peerUrls: readonly string[],
  logger: Logger,
): Promise<DiscoveredCluster> {
  const { token } = options;
  const registry = await RegistryClient.open(options, systemClock);
  try {
    const id = hexId(memberId(peerUrls, token, sha1));
    const initialCluster = await joinByRegistry(
      { token, id, member: peerUrls.map((url) => `${name}=${url}`).join(',') },
      { registry, clock: systemClock, random: systemRandom, logger },
    );
    return { initialCluster, token };
  } finally {
    await registry.close();
  }
}
