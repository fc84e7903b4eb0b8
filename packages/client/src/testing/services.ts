/** The supported unary methods. Others fail with Unimplemented. */

import { Authenticator, type Passwords } from '@kontiki/auth';
import { PASSWORD_BYTES_MAX } from '@kontiki/auth/internal';
import { fromEtcd, single } from '@kontiki/mvcc';
import {
  type AnyMethodDefinition,
  errors,
  type RequestOf,
  type ResponseOf,
  rpc,
  type ServiceDefinition,
} from '@kontiki/proto';
import {
  type AccessRule,
  CallerPermissions,
  checkPut,
  checkRange,
  checkTxn,
  clusterHeader,
  header,
  type Reply,
  type Request,
  RequestError,
  ruleOf,
  toRangeOptions,
} from '@kontiki/rules';
import { checkDelete, checkRangePermission, fromRangeResult } from '@kontiki/rules/internal';
import { type Clock, fromLatin1 } from '@kontiki/std';
import { MemoryFailure } from './failure.js';
import type { Member, RequestContext } from './member.js';

type Handlers<Definition extends ServiceDefinition> = {
  readonly [Name in keyof Definition['methods']]?: (
    request: RequestOf<Definition['methods'][Name]>,
    asker: RequestContext,
  ) => Promise<ResponseOf<Definition['methods'][Name]>>;
};

/** A method with its message types and handler. */
export interface UnaryMethod {
  readonly definition: AnyMethodDefinition;
  readonly rule: AccessRule<unknown>;
  handle(request: unknown, asker: RequestContext): Promise<unknown>;
}

/** All supported unary methods by path. */
export function unaryMethods(member: Member, clock: Clock): ReadonlyMap<string, UnaryMethod> {
  const methods = new Map<string, UnaryMethod>();
  const add = <Definition extends ServiceDefinition>(service: Definition, handlers: Handlers<Definition>): void => {
    for (const [name, handle] of Object.entries(handlers)) {
      const definition = service.methods[name]!;
      methods.set(definition.path, {
        definition,
        rule: ruleOf(service, name),
        handle: handle as UnaryMethod['handle'],
      });
    }
  };
  add(rpc.KVDefinition, kvHandlers(member));
  add(rpc.LeaseDefinition, leaseHandlers(member));
  add(rpc.AuthDefinition, authHandlers(member, clock));
  add(rpc.ClusterDefinition, clusterHandlers(member));
  add(rpc.MaintenanceDefinition, maintenanceHandlers(member));
  return methods;
}

/** Default of etcd 3.6. */
const MAX_TXN_OPS = 128;
const MIN_TTL_SECONDS = 2;
const QUOTA_BYTES = 2 * 1024 ** 3;
const VERSION = '3.7.5';
const STORAGE_VERSION = '3.7.0';

function kvHandlers(member: Member): Handlers<typeof rpc.KVDefinition> {
  return {
    async range(request, { by, signal }) {
      checkRange(request);
      if (!request.serializable) await member.leadership.leader(signal, 'Timeout');
      checkRangePermission(new CallerPermissions(member, by, true), request);
      const response = fromRangeResult(
        member.store.range(fromEtcd(request.key, request.rangeEnd), toRangeOptions(request)),
      );
      return { ...response, header: header(member) };
    },
    async put(put, asker) {
      checkPut(put);
      return carriedOut(member, { put }, asker);
    },
    async deleteRange(deleteRange, asker) {
      checkDelete(deleteRange);
      return carriedOut(member, { deleteRange }, asker);
    },
    async txn(txn, asker) {
      checkTxn(txn, MAX_TXN_OPS);
      return carriedOut(member, { txn }, asker);
    },
    async compact(compaction, asker) {
      const { header } = await carriedOut<rpc.CompactionResponse>(member, { compaction }, asker);
      if (compaction.physical) await member.store.compacted();
      return { header };
    },
  };
}

function leaseHandlers(member: Member): Handlers<typeof rpc.LeaseDefinition> {
  let lastId = 0x694d_0000_0000_0000n;
  const unusedId = (): bigint => {
    do lastId++;
    while (member.leases.has(lastId));
    return lastId;
  };
  return {
    async leaseGrant({ ID, TTL }, asker) {
      const leaseGrant = { ID: ID === 0n ? unusedId() : ID, TTL: Math.max(TTL, MIN_TTL_SECONDS) };
      return carriedOut(member, { leaseGrant }, asker);
    },
    async leaseRevoke(leaseRevoke, asker) {
      return carriedOut(member, { leaseRevoke }, asker);
    },
    async leaseTimeToLive({ ID, keys: wantsKeys }, { by, signal }) {
      await member.leadership.leader(signal, 'NoLeader');
      const lease = member.leases.get(ID);
      if (lease === undefined) return { header: header(member), ID, TTL: -1, grantedTTL: 0, keys: [] };
      const keys = wantsKeys ? [...member.leases.keys(ID)] : [];
      for (const key of keys) member.auth.checkSessionPermission(by, 'read', single(key));
      const TTL = Math.max(0, member.leases.remainingSeconds(ID, member.nowMs()));
      return { header: header(member), ID, TTL, grantedTTL: lease.ttlSeconds, keys: keys.map(fromLatin1) };
    },
    async leaseLeases(_request, { by }) {
      const caller = new CallerPermissions(member, by, true);
      const leases = member.leases.list(member.nowMs());
      if (member.auth.enabled) for (const { id } of leases) caller.mustMayWithLease('read', id);
      return { header: header(member), leases: leases.map(({ id }) => ({ ID: id })) };
    },
  };
}

/** ASCII only, like the hashes they replace. */
const plainPasswords: Passwords = {
  hash: async (password) => `$plain$${encodeURIComponent(password)}`,
  verify: async (password, hash) => hash === `$plain$${encodeURIComponent(password)}`,
  close: async () => {},
};

function authHandlers(member: Member, clock: Clock): Handlers<typeof rpc.AuthDefinition> {
  const authenticator = new Authenticator({ state: member.auth, passwords: plainPasswords, clock });
  const hashed = async <R extends { readonly password: string }>(request: R): Promise<R> => {
    if (Buffer.byteLength(request.password) > PASSWORD_BYTES_MAX) throw new RequestError('PasswordTooLong');
    return { ...request, password: '', hashedPassword: btoa(await plainPasswords.hash(request.password)) };
  };
  return {
    async authenticate({ name, password }, asker) {
      await authenticator.authenticate(name, password, 'here');
      return carriedOut(member, { authenticate: { name, password: '', simpleToken: `token-of-${name}` } }, asker);
    },
    authEnable: (authEnable, asker) => carriedOut(member, { authEnable }, asker),
    authDisable: (authDisable, asker) => carriedOut(member, { authDisable }, asker),
    authStatus: (authStatus, asker) => carriedOut(member, { authStatus }, asker),
    userAdd: async (user, asker) => carriedOut(member, { authUserAdd: await hashed(user) }, asker),
    userGet: (authUserGet, asker) => carriedOut(member, { authUserGet }, asker),
    userList: (authUserList, asker) => carriedOut(member, { authUserList }, asker),
    userDelete: (authUserDelete, asker) => carriedOut(member, { authUserDelete }, asker),
    async userChangePassword(change, asker) {
      // As in etcd, the empty password is not hashed, so that it does not become valid.
      const authUserChangePassword = change.password === '' ? change : await hashed(change);
      return carriedOut(member, { authUserChangePassword }, asker);
    },
    userGrantRole: (authUserGrantRole, asker) => carriedOut(member, { authUserGrantRole }, asker),
    userRevokeRole: (authUserRevokeRole, asker) => carriedOut(member, { authUserRevokeRole }, asker),
    roleAdd: (authRoleAdd, asker) => carriedOut(member, { authRoleAdd }, asker),
    roleGet: (authRoleGet, asker) => carriedOut(member, { authRoleGet }, asker),
    roleList: (authRoleList, asker) => carriedOut(member, { authRoleList }, asker),
    roleDelete: (authRoleDelete, asker) => carriedOut(member, { authRoleDelete }, asker),
    roleGrantPermission: (authRoleGrantPermission, asker) => carriedOut(member, { authRoleGrantPermission }, asker),
    roleRevokePermission: (authRoleRevokePermission, asker) => carriedOut(member, { authRoleRevokePermission }, asker),
  };
}

function clusterHandlers(member: Member): Handlers<typeof rpc.ClusterDefinition> {
  const self = {
    ID: member.memberId,
    name: 'default',
    peerURLs: ['http://localhost:2380'],
    clientURLs: ['http://localhost:2379'],
    isLearner: false,
  };
  return {
    async memberList({ linearizable }, { signal }) {
      if (linearizable) await member.leadership.leader(signal, 'Timeout');
      return { header: clusterHeader(member), members: [self] };
    },
  };
}

function maintenanceHandlers(member: Member): Handlers<typeof rpc.MaintenanceDefinition> {
  return {
    async status() {
      const { hasLeader } = member.leadership;
      return {
        header: header(member),
        version: VERSION,
        dbSize: member.backend.sizeBytes(),
        leader: hasLeader ? member.memberId : 0n,
        raftIndex: member.index,
        raftTerm: member.term(),
        raftAppliedIndex: member.index,
        errors: hasLeader ? [] : [errors.rpcError('NoLeader').message],
        dbSizeInUse: Math.round(member.backend.sizeInUseBytes()),
        isLearner: false,
        storageVersion: STORAGE_VERSION,
        dbSizeQuota: QUOTA_BYTES,
        downgradeInfo: { enabled: false, targetVersion: '' },
        limits: [],
      };
    },
    /** There are never any alarms. */
    async alarm({ action }) {
      if (action !== rpc.AlarmRequest_AlarmAction.ACTIVATE) return { header: header(member), alarms: [] };
      const message = "nothing raises alarms here: faults.answer('NoSpace', Infinity) has the effect of one";
      throw new MemoryFailure(errors.GrpcCode.Unimplemented, message);
    },
    async hash() {
      const { hash } = await member.store.hash();
      return { header: header(member), hash };
    },
    async hashKV({ revision }) {
      return { header: header(member), ...(await member.store.hash(revision)) };
    },
  };
}

/** Proposes a request and fills in the response header. */
async function carriedOut<Response extends Reply>(
  member: Member,
  request: Request,
  asker: RequestContext,
): Promise<Response> {
  const reply = await member.propose(request, asker);
  return { ...reply, header: header(member, reply.header?.revision) } as Response;
}
