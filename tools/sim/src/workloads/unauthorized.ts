import { GrpcCallError } from '@kontiki/grpc/client';
import { type DeepPartial, errors, type MethodDefinition, rpc } from '@kontiki/proto';
import { chance, pick } from '@kontiki/sim/internal';
import { fromLatin1 } from '@kontiki/std';
import type { AuthModel } from '../checks/auth-model.js';
import { GrpcChannel } from '../cluster/grpc-channel.js';
import { CLIENT_PORT } from '../cluster/grpc-frames.js';
import type { MemberHost } from '../cluster/member-host.js';
import { DEPUTY } from './users.js';
import type { User } from './workload.js';

/** A request that harms nothing if it is admitted. */
interface Attempt {
  readonly method: MethodDefinition<unknown, { readonly header?: rpc.ResponseHeader | undefined }>;
  readonly message: Uint8Array;
  readonly needs: 'root' | 'login';
}

function attemptOf<Request, Response>(
  needs: Attempt['needs'],
  method: MethodDefinition<Request, Response>,
  request: DeepPartial<Request>,
): Attempt {
  const message = method.requestType.encode(method.requestType.create(request)).finish();
  return { method: method as Attempt['method'], message, needs };
}

const KV = rpc.KVDefinition.methods;
const LEASE = rpc.LeaseDefinition.methods;
const CLUSTER = rpc.ClusterDefinition.methods;
const MAINTENANCE = rpc.MaintenanceDefinition.methods;
const UNUSED_ID = 0x7777_7777n;

/** These need the permission at some moment of the call. */
const CHANGES: readonly Attempt[] = [
  attemptOf('root', KV.compact, { revision: 2 ** 40 }),
  attemptOf('root', CLUSTER.memberUpdate, { ID: UNUSED_ID, peerURLs: ['http://nowhere:2380'] }),
  attemptOf('root', CLUSTER.memberRemove, { ID: UNUSED_ID }),
  attemptOf('root', CLUSTER.memberPromote, { ID: UNUSED_ID }),
  attemptOf('root', MAINTENANCE.moveLeader, { targetID: UNUSED_ID }),
  attemptOf('root', MAINTENANCE.alarm, { action: rpc.AlarmRequest_AlarmAction.DEACTIVATE, memberID: UNUSED_ID }),
  attemptOf('root', rpc.AuthDefinition.methods.roleDelete, { role: 'none' }),
  attemptOf('login', CLUSTER.memberList, { linearizable: true }),
  attemptOf('login', LEASE.leaseRevoke, { ID: UNUSED_ID }),
  attemptOf('login', LEASE.leaseKeepAlive, { ID: UNUSED_ID }),
];
/** These may be served from an outdated state, but not from one that is older than the member. */
const LOCAL_READS: readonly Attempt[] = [
  attemptOf('root', KV.range, { key: fromLatin1('secret/a'), serializable: true }),
  attemptOf('login', MAINTENANCE.status, {}),
];
const LOGIN = attemptOf('login', rpc.AuthDefinition.methods.authenticate, { ...DEPUTY, name: DEPUTY.username });

/** Errors that only an admitted caller gets. */
const AFTER_ADMISSION: ReadonlySet<string> = new Set(
  (['FutureRev', 'MemberNotFound', 'BadLeaderTransferee', 'RoleNotFound', 'LeaseNotFound'] as const).map(
    (name) => errors.etcdErrors[name].message,
  ),
);

/** Calls single members in whatever state they are, without a login or as a user who gains and loses the role root. */
export async function unauthorizedCalls(
  user: User,
  targets: readonly MemberHost[] = user.cluster.hosts,
): Promise<void> {
  const { random, cluster } = user;
  const { world, checks } = cluster;
  let deputyToken: string | undefined;
  await user.overlap(250, async () => {
    const { name } = pick(random, targets);
    if (cluster.hasUsers && chance(random, 100)) {
      const response = await send(user, name, LOGIN, undefined);
      if (typeof response !== 'string') deputyToken = rpc.AuthenticateResponse.decode(response).token;
      return;
    }
    const token = chance(random, 500) ? deputyToken : undefined;
    const isLocal = !cluster.hasUsers || chance(random, 300);
    const attempt = pick(random, isLocal ? LOCAL_READS : CHANGES);
    let firstAuth = checks.model.auth.length - 1;
    const response = await send(user, name, attempt, token);
    if (typeof response === 'string') {
      if (!AFTER_ADMISSION.has(response)) return;
    } else if (isLocal) {
      const { memberId, revision } = attempt.method.responseType.decode(response).header!;
      const added = checks.additions.get(memberId)!;
      if (revision < added.revision) {
        world.fail('linearizability', `${name} serves revision ${revision}, and was added at ${added.revision}`);
      }
      firstAuth = added.auth;
    }
    if (checks.model.auth.slice(firstAuth).some((auth) => permits(auth, attempt, token !== undefined))) return;
    world.fail(
      'permissions',
      `${name} admits ${attempt.method.name} ${token ? 'of a former root' : 'without a login'}`,
    );
  });
}

function permits({ isEnabled, memberships }: AuthModel, { needs }: Attempt, isDeputy: boolean): boolean {
  return !isEnabled || (isDeputy && (needs === 'login' || memberships.some(({ user }) => user === DEPUTY.username)));
}

/** @returns the first response, or the text of the error */
async function send(
  user: User,
  host: string,
  { method, message }: Attempt,
  token?: string,
): Promise<Uint8Array | string> {
  const channel = new GrpcChannel(user.process, `${host}:${CLIENT_PORT}`);
  const options = { timeoutMs: 6000, metadata: token === undefined ? {} : { token } };
  try {
    if (!method.requestStream) return await channel.unary(method.path, message, options);
    const stream = channel.stream(method.path, options);
    stream.send(message);
    return (await stream.receive())?.[0] ?? 'no response';
  } catch (error) {
    if (error instanceof GrpcCallError) return error.message;
    throw error;
  } finally {
    await channel.close();
  }
}
