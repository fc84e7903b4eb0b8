/*
 * What each call is about, for the audit log. Fields are picked one by one, so that no password or value can get in.
 */

import { hexId } from '@kontiki/cluster';
import { fromEtcd, single } from '@kontiki/mvcc';
import {
  election,
  health,
  kontiki,
  lock,
  type RequestOf,
  type ResponseOf,
  rpc,
  type ServiceDefinition,
} from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import type { KeyAccess } from './keys.js';

/** Users, roles, members and leases, and what is done to them. `undefined` is left out. */
export type Target = Readonly<Record<string, string | number | boolean | readonly string[] | undefined>>;

export interface Subject {
  readonly target?: Target;
  /** Beside those that the access rule of the method checks. */
  readonly keys?: readonly KeyAccess[];
}

/** @param response  `undefined` if the call has failed, and for streams */
export type Describe<Request = unknown, Response = unknown> = (request: Request, response?: Response) => Subject;

/** A method that is missing is a compile error. */
type Subjects<Definition extends ServiceDefinition> = {
  readonly [Name in keyof Definition['methods']]: Describe<
    RequestOf<Definition['methods'][Name]>,
    ResponseOf<Definition['methods'][Name]>
  >;
};

const NO_BYTES = new Uint8Array(0);
const PERMISSIONS = ['read', 'write', 'readwrite'];

/** The call is about the member that serves it or the whole cluster, or only about the keys that its access rule checks. */
const nothing = (): Subject => ({});
const user = ({ name }: { readonly name: string }): Subject => ({ target: { user: name } });
const role = ({ role: name }: { readonly role: string }): Subject => ({ target: { role: name } });
const member = ({ ID }: { readonly ID: bigint }): Subject => ({ target: { member: hexId(ID) } });
const lease = ({ ID }: { readonly ID: bigint }): Subject => ({ target: { lease: hexId(ID) } });
const revision = (request: { readonly revision: number }): Subject => ({ target: { revision: request.revision } });

const kv: Subjects<typeof rpc.KVDefinition> = {
  range: nothing,
  rangeStream: (request) => ({ keys: [rangeOf('read', request)] }),
  put: nothing,
  deleteRange: nothing,
  txn: nothing,
  compact: revision,
};

const watch: Subjects<typeof rpc.WatchDefinition> = {
  watch: ({ requestUnion: request }) =>
    request?.$case === 'createRequest' ? { keys: [rangeOf('read', request.value)] } : {},
};

const leases: Subjects<typeof rpc.LeaseDefinition> = {
  leaseGrant: ({ ID, TTL }, granted) => ({
    target: { lease: optionalId(granted?.ID ?? ID), ttl: granted?.TTL ?? TTL },
  }),
  leaseRevoke: lease,
  leaseKeepAlive: lease,
  leaseTimeToLive: lease,
  leaseLeases: nothing,
};

const cluster: Subjects<typeof rpc.ClusterDefinition> = {
  memberList: nothing,
  memberAdd: ({ peerURLs, isLearner }, added) => ({
    target: { member: optionalId(added?.member?.ID), peerURLs: peerURLs.map(withoutCredentials), isLearner },
  }),
  memberRemove: member,
  memberUpdate: ({ ID, peerURLs }) => ({ target: { member: hexId(ID), peerURLs: peerURLs.map(withoutCredentials) } }),
  memberPromote: member,
};

const rebuilds: Subjects<typeof kontiki.RebuildsDefinition> = {
  start: ({ ID }, started) => ({
    target: { member: hexId(ID), replacement: optionalId(started?.rebuild?.replacementID) },
  }),
  list: nothing,
};

const usage: Subjects<typeof kontiki.UsageDefinition> = { measure: nothing };

const quotas: Subjects<typeof kontiki.QuotasDefinition> = {
  set: ({ quota }) => ({ target: { ...quota, prefix: new TextDecoder().decode(quota?.prefix) } }),
  delete: ({ prefix }) => ({ target: { prefix: new TextDecoder().decode(prefix) } }),
  list: nothing,
};

const clients: Subjects<typeof kontiki.ClientsDefinition> = { list: nothing, authors: nothing };

const maintenance: Subjects<typeof rpc.MaintenanceDefinition> = {
  alarm: ({ action, alarm, memberID }) => ({
    target: {
      action: nameOf(rpc.AlarmRequest_AlarmAction, action),
      alarm: nameOf(rpc.AlarmType, alarm),
      member: optionalId(memberID),
    },
  }),
  status: nothing,
  defragment: nothing,
  hash: nothing,
  hashKV: revision,
  snapshot: nothing,
  moveLeader: ({ targetID }) => member({ ID: targetID }),
  downgrade: ({ action, version }) => ({
    target: { action: nameOf(rpc.DowngradeRequest_DowngradeAction, action), version },
  }),
};

const auth: Subjects<typeof rpc.AuthDefinition> = {
  authenticate: user,
  authEnable: nothing,
  authDisable: nothing,
  authStatus: nothing,
  userAdd: ({ name, options }) => ({ target: { user: name, noPassword: options?.noPassword || undefined } }),
  userGet: user,
  userList: nothing,
  userDelete: user,
  userChangePassword: user,
  userGrantRole: (request) => ({ target: { user: request.user, role: request.role } }),
  userRevokeRole: (request) => ({ target: { user: request.name, role: request.role } }),
  roleAdd: ({ name }) => role({ role: name }),
  roleGet: role,
  roleList: nothing,
  roleDelete: role,
  roleGrantPermission: ({ name, perm }) => ({
    target: { role: name, permission: perm && (PERMISSIONS[perm.permType] ?? perm.permType) },
    keys: perm === undefined ? [] : [rangeOf('grant', perm)],
  }),
  roleRevokePermission: (request) => ({ ...role(request), keys: [rangeOf('revoke', request)] }),
};

const healthChecks: Subjects<typeof health.HealthDefinition> = { check: nothing, list: nothing, watch: nothing };

const locks: Subjects<typeof lock.LockDefinition> = {
  lock: (request) => named('lock', request.name, request.lease),
  unlock: ({ key }) => named('lock', key),
};

const elections: Subjects<typeof election.ElectionDefinition> = {
  campaign: (request) => named('election', request.name, request.lease),
  proclaim: ({ leader }) => named('election', leader?.name, leader?.lease),
  leader: ({ name }) => named('election', name),
  observe: ({ name }) => named('election', name),
  resign: ({ leader }) => named('election', leader?.name, leader?.lease),
};

const SUBJECTS: ReadonlyMap<string, object> = new Map<string, object>([
  [rpc.KVDefinition.fullName, kv],
  [rpc.WatchDefinition.fullName, watch],
  [rpc.LeaseDefinition.fullName, leases],
  [rpc.ClusterDefinition.fullName, cluster],
  [kontiki.RebuildsDefinition.fullName, rebuilds],
  [kontiki.UsageDefinition.fullName, usage],
  [kontiki.QuotasDefinition.fullName, quotas],
  [kontiki.ClientsDefinition.fullName, clients],
  [rpc.MaintenanceDefinition.fullName, maintenance],
  [rpc.AuthDefinition.fullName, auth],
  [health.HealthDefinition.fullName, healthChecks],
  [lock.LockDefinition.fullName, locks],
  [election.ElectionDefinition.fullName, elections],
]);

/** @param name  of the method in its definition */
export function describerOf({ fullName }: ServiceDefinition, name: string): Describe {
  return (SUBJECTS.get(fullName) as Readonly<Record<string, Describe>> | undefined)?.[name] ?? nothing;
}

function rangeOf(access: string, { key, rangeEnd }: Readonly<Record<'key' | 'rangeEnd', Uint8Array>>): KeyAccess {
  return { access, range: fromEtcd(key, rangeEnd) };
}

/** The names of locks and elections are prefixes of keys, so they are logged as keys are. */
function named(access: string, name: Uint8Array = NO_BYTES, leaseId?: bigint): Subject {
  const id = optionalId(leaseId);
  return { ...(id && { target: { lease: id } }), keys: [{ access, range: single(toLatin1(name)) }] };
}

/** 0 stands for none. */
function optionalId(id: bigint | undefined): string | undefined {
  return id === undefined || id === 0n ? undefined : hexId(id);
}

function nameOf(names: Readonly<Record<string, number>>, value: number): string | number {
  return Object.keys(names).find((name) => names[name] === value) ?? value;
}

function withoutCredentials(url: string): string {
  return url.replace(/^([^/]*\/\/)?.*@/s, '$1');
}
