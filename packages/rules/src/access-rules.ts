/**
 * The authorization rule of each method. A method without a rule is a compile error, and a service without rules fails at the start.
 */
import { election, health, kontiki, lock, type RequestOf, rpc, type ServiceDefinition } from '@kontiki/proto';
import { assert, type Synchronous, synchronous } from '@kontiki/std';
import {
  type Caller,
  checkDeletePermission,
  checkPutPermission,
  checkRangePermission,
  checkTxnPermission,
} from './permissions.js';
import { measuredRange } from './usage.js';

/**
 * - `anyone`: no authentication.
 * - `known`: authenticated users. Streams check permissions for each message.
 * - `root`: users with the role `root`.
 * - a function: throws AuthError if the caller does not have the permission for the request.
 */
export type AccessRule<Request = never> =
  'anyone' | 'known' | 'root' | ((caller: Caller, request: Request) => Synchronous<void>);

type Rules<Definition extends ServiceDefinition> = {
  readonly [Name in keyof Definition['methods']]: AccessRule<RequestOf<Definition['methods'][Name]>>;
};

const kv: Rules<typeof rpc.KVDefinition> = {
  range: checkRangePermission,
  // The range is checked when the request has arrived.
  rangeStream: 'known',
  put: checkPutPermission,
  deleteRange: checkDeletePermission,
  txn: (caller, txn) => {
    caller.mustBeKnown();
    checkTxnPermission(caller, txn);
  },
  compact: 'root',
};

/** Permissions are checked for each watch, so that the stream continues if one is rejected. */
const watch: Rules<typeof rpc.WatchDefinition> = { watch: 'anyone' };

const lease: Rules<typeof rpc.LeaseDefinition> = {
  leaseGrant: 'known',
  leaseRevoke(caller, { ID }) {
    caller.mustBeKnown();
    caller.mustMayWithLease('write', ID);
  },
  // The keys of each lease are checked with its message.
  leaseKeepAlive: 'known',
  // The keys in the response are checked.
  leaseTimeToLive: 'known',
  leaseLeases: 'known',
};

/** Health checks often have a certificate whose name is no user. As in etcd, it shows them the state of the cluster. */
const monitoring = (caller: Caller): void => caller.mustBeKnown(true);

const cluster: Rules<typeof rpc.ClusterDefinition> = {
  memberList: monitoring,
  memberAdd: 'root',
  memberRemove: 'root',
  memberUpdate: 'root',
  memberPromote: 'root',
};

const READ = 0;
const maintenance: Rules<typeof rpc.MaintenanceDefinition> = {
  alarm(caller, { action }) {
    if (action === READ) monitoring(caller);
    else caller.mustManage();
  },
  status: monitoring,
  defragment: 'root',
  hash: 'root',
  hashKV: 'root',
  snapshot: 'root',
  moveLeader: 'root',
  downgrade: 'root',
};

const auth: Rules<typeof rpc.AuthDefinition> = {
  authenticate: 'anyone',
  authEnable: 'root',
  authDisable: 'root',
  // Requires no authentication, as in etcd 3.7. An invalid token is rejected nevertheless.
  authStatus: () => {},
  userAdd: 'root',
  userGet(caller, { name }) {
    if (name !== caller.name) caller.mustManage();
  },
  userList: 'root',
  userDelete: 'root',
  userChangePassword: 'root',
  userGrantRole: 'root',
  userRevokeRole: 'root',
  roleAdd: 'root',
  roleGet(caller, { role }) {
    if (!caller.hasRole(role)) caller.mustManage();
  },
  roleList: 'root',
  roleDelete: 'root',
  roleGrantPermission: 'root',
  roleRevokePermission: 'root',
};

const healthChecks: Rules<typeof health.HealthDefinition> = { check: 'anyone', list: 'anyone', watch: 'anyone' };

/** These services make other calls on behalf of the caller, which are checked. */
const locks: Rules<typeof lock.LockDefinition> = { lock: 'anyone', unlock: 'anyone' };
const elections: Rules<typeof election.ElectionDefinition> = {
  campaign: 'anyone',
  proclaim: 'anyone',
  leader: 'anyone',
  observe: 'anyone',
  resign: 'anyone',
};

const rebuilds: Rules<typeof kontiki.RebuildsDefinition> = { start: 'root', list: 'known' };

const usage: Rules<typeof kontiki.UsageDefinition> = {
  measure: (caller, request) => caller.mustMay('read', measuredRange(request)),
};

/** The list has only the prefixes that the caller may read. */
const quotas: Rules<typeof kontiki.QuotasDefinition> = { set: 'root', delete: 'root', list: 'known' };

const clients: Rules<typeof kontiki.ClientsDefinition> = { list: 'root', authors: 'root' };

const RULES: ReadonlyMap<string, Readonly<Record<string, AccessRule>>> = new Map(
  (
    [
      [rpc.KVDefinition, kv],
      [rpc.WatchDefinition, watch],
      [rpc.LeaseDefinition, lease],
      [rpc.ClusterDefinition, cluster],
      [kontiki.RebuildsDefinition, rebuilds],
      [kontiki.UsageDefinition, usage],
      [kontiki.QuotasDefinition, quotas],
      [kontiki.ClientsDefinition, clients],
      [rpc.MaintenanceDefinition, maintenance],
      [rpc.AuthDefinition, auth],
      [health.HealthDefinition, healthChecks],
      [lock.LockDefinition, locks],
      [election.ElectionDefinition, elections],
    ] as const
  ).map(([definition, rules]) => [definition.fullName, rules as unknown as Readonly<Record<string, AccessRule>>]),
);

/** @param name of the method in its definition */
export function ruleOf({ fullName }: ServiceDefinition, name: string): AccessRule<unknown> {
  const rule = RULES.get(fullName)?.[name];
  assert(rule !== undefined, `the method ${fullName} ${name} has no access rule`);
  return rule as AccessRule<unknown>;
}

/** @throws AuthError if the caller does not satisfy the rule */
export function checkRule<Request>(rule: AccessRule<Request>, caller: Caller, request: Request): void {
  if (rule === 'anyone') return;
  if (rule === 'known') caller.mustBeKnown();
  else if (rule === 'root') caller.mustManage();
  else synchronous(rule(caller, request), 'an access rule');
}
