import { RpcError } from '@kontiki/daemon/grpc';
import { errors, health, kontiki, rpc } from '@kontiki/proto';
import { filesLostError } from '../../errors.js';
import type { Parts } from '../../member-parts.js';
import type { StreamControl } from '../service.js';
import type { Check, Interceptor } from './interceptors.js';

/** What it takes to find and to rebuild the member. None of it returns keys. */
const SERVED: ReadonlySet<string> = new Set(
  [
    ...Object.values(health.HealthDefinition.methods),
    ...Object.values(rpc.ClusterDefinition.methods),
    ...Object.values(kontiki.RebuildsDefinition.methods),
    ...Object.values(rpc.MaintenanceDefinition.methods).filter(({ name }) => name !== 'Snapshot'),
    rpc.AuthDefinition.methods.authenticate,
    rpc.AuthDefinition.methods.authStatus,
  ].map(({ path }) => path),
);

/** Clients repeat a read elsewhere after this code, but no write. So the gate also closes their connections. */
export function outOfService({ trouble }: Parts<'trouble'>): RpcError {
  if (!trouble.has('corruption')) return filesLostError();
  return new RpcError(
    errors.GrpcCode.Unavailable,
    'etcdserver: the data of this member is corrupt; use another member',
  );
}

/** Rejects calls while the member is out of service, and ends its streams when that begins. */
export function refuseOutOfService(member: Parts<'consensus' | 'trouble'>): Interceptor {
  const streams = new Set<StreamControl>();
  member.trouble.onChange(() => {
    // Not at once: the read that has found the damage may be that of one of them.
    queueMicrotask(() => {
      if (member.consensus.isOutOfService) for (const stream of [...streams]) stream.end(outOfService(member));
    });
  });
  const check: Check = ({ stream }) => {
    if (member.consensus.isOutOfService) throw outOfService(member);
    if (stream === undefined) return;
    streams.add(stream);
    stream.onEnd(() => streams.delete(stream));
  };
  const { snapshot, defragment } = rpc.MaintenanceDefinition.methods;
  const isLost = (): boolean => member.trouble.has('files_lost');
  return (_service, { path }) => {
    // A snapshot rescues lost files, and ends by itself if they are corrupt. A defragmentation would wait forever.
    if (path === snapshot.path) return (call) => (member.trouble.has('corruption') ? check(call) : undefined);
    if (path === defragment.path) return () => (isLost() ? Promise.reject(filesLostError()) : undefined);
    return SERVED.has(path) ? undefined : check;
  };
}
