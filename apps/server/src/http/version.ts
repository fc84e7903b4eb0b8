import { CLUSTER_VERSION_UNDECIDED, ETCD_VERSION, hexId, KONTIKI_VERSION } from '@kontiki/cluster';
import { type HttpHandler, onlyGet, textResponse } from '@kontiki/daemon/http';

/** Versions that a member agrees on with others; `undefined` until they are decided. */
export interface Versions {
  clusterVersion(): string | undefined;
  storageVersion(): string | undefined;
  readonly isReadReplica?: boolean;
}

/** `/version`, by which tools choose the API version. The last two fields are additions to those of etcd. */
export function versionHandler(versions: Versions): HttpHandler {
  return onlyGet(() => ({
    status: 200,
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({
      etcdserver: ETCD_VERSION,
      etcdcluster: versions.clusterVersion() ?? CLUSTER_VERSION_UNDECIDED,
      storage: versions.storageVersion() ?? 'unknown',
      kontiki: KONTIKI_VERSION,
      // By this the leader knows that the learner must not become a voter.
      ...(versions.isReadReplica === true && { readReplica: true }),
    }),
  }));
}

export interface DowngradingMember {
  readonly clusterId: bigint;
  readonly membership: { readonly downgrade: { readonly enabled: boolean } };
  /** Resolves when this member has applied everything that was committed before the call. */
  readBarrier(): Promise<void>;
}

/** `/downgrade/enabled`: whether a downgrade of the cluster is in progress. Requested by members that join. */
export function downgradeHandler(member: DowngradingMember): HttpHandler {
  return onlyGet(async () => {
    const cluster = { 'X-Etcd-Cluster-ID': hexId(member.clusterId) };
    try {
      await member.readBarrier();
    } catch (error) {
      return textResponse(500, `failed linearized read: ${(error as Error).message}`, cluster);
    }
    return {
      status: 200,
      headers: { 'Content-Type': 'text/plain', ...cluster },
      body: String(member.membership.downgrade.enabled),
    };
  });
}
