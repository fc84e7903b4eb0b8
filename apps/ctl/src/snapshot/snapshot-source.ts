import { rpc } from '@kontiki/proto';
import { Exit, ExitCode } from '../process/exit.js';
import { Log } from '../process/log.js';
import { type CallOptions, Session } from '../session/session.js';
import type { Settings } from '../session/settings.js';

export const SAVE_STALE = 'add --consistency=s to save what that member has, or set ETCDCTL_CONSISTENCY=s';

/** A member that is down is no fault here. */
const SILENT = new Log({ write: () => {} });

/**
 * Resolves when the session's member has applied all writes that were acknowledged before. A snapshot needs no quorum,
 * so nothing else shows that it is current. It reads a key, because etcd 3.4 lists its members without a quorum too.
 * @throws CallError
 */
export async function catchUp(session: Session, limited: CallOptions): Promise<void> {
  await session.call(rpc.KVDefinition.methods.range, { key: Uint8Array.of(0), countOnly: true }, limited);
}

/**
 * Chooses an endpoint whose member has all committed writes. It prefers a follower, which has less work.
 * @throws Exit if there is none, or if the endpoints may be of several clusters
 */
export async function chooseSnapshotSource(settings: Settings, limited: CallOptions): Promise<string> {
  const failures: string[] = [];
  let firstError: unknown;
  const ask = async (endpoint: string) => {
    try {
      await using session = await Session.open({ ...settings, endpoints: [endpoint] }, SILENT);
      await catchUp(session, limited);
      const { header, leader, errors } = await session.call(rpc.MaintenanceDefinition.methods.status, {}, limited);
      if (errors.some((text) => /corrupt/i.test(text))) throw new Error(errors.join(', '));
      return [{ endpoint, cluster: `${header?.clusterId} ${leader}`, isLeader: leader === header?.memberId }];
    } catch (error) {
      firstError ??= error;
      failures.push(`${endpoint}: ${(error as Error).message}`);
      return [];
    }
  };
  const current = (await Promise.all([...new Set(settings.endpoints)].map(ask))).flat();
  const chosen = current.find(({ isLeader }) => !isLeader) ?? current[0];
  const isOneCluster =
    current.every(({ cluster }) => cluster === chosen?.cluster) &&
    current.filter(({ isLeader }) => isLeader).length < 2;
  if (chosen !== undefined && isOneCluster) return chosen.endpoint;
  const cause =
    chosen === undefined
      ? `no endpoint is known to be up to date (${failures.join('; ')})`
      : 'the endpoints do not have one leader';
  throw new Exit(ExitCode.Interrupted, `${cause}: run \`kontikictl doctor\`, or name one member and ${SAVE_STALE}`, {
    cause: chosen === undefined ? firstError : undefined,
  });
}
