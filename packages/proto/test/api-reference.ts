import { ElectionDefinition } from '../src/gen/election.js';
import { HealthDefinition } from '../src/gen/health.js';
import { ClientsDefinition, QuotasDefinition, RebuildsDefinition, UsageDefinition } from '../src/gen/kontiki.js';
import { LockDefinition } from '../src/gen/lock.js';
import {
  AuthDefinition,
  ClusterDefinition,
  KVDefinition,
  LeaseDefinition,
  MaintenanceDefinition,
  WatchDefinition,
} from '../src/gen/rpc.js';
import { httpPathOf } from '../src/json/routes.js';

interface MethodDefinition {
  readonly name: string;
  readonly requestStream: boolean;
  readonly responseStream: boolean;
}

const SERVICES: readonly { readonly fullName: string; readonly methods: Readonly<Record<string, MethodDefinition>> }[] =
  [
    KVDefinition,
    WatchDefinition,
    LeaseDefinition,
    ClusterDefinition,
    MaintenanceDefinition,
    AuthDefinition,
    LockDefinition,
    ElectionDefinition,
    HealthDefinition,
    RebuildsDefinition,
    UsageDefinition,
    QuotasDefinition,
    ClientsDefinition,
  ];

/** What each method does, by service and name. */
const PURPOSES: Readonly<Record<string, string>> = {
  'KV/Range': 'Reads a key or a range, at the latest or an earlier revision',
  'KV/RangeStream': 'Reads a range in parts, for large results',
  'KV/Put': 'Sets a key',
  'KV/DeleteRange': 'Deletes a key or a range',
  'KV/Txn': 'Evaluates conditions, then atomically runs the success or the failure operations',
  'KV/Compact': 'Removes the history before a revision',
  'Watch/Watch': 'Opens and cancels watches, which share one stream',
  'Lease/LeaseGrant': 'Creates a lease',
  'Lease/LeaseRevoke': 'Revokes a lease and deletes its keys',
  'Lease/LeaseKeepAlive': 'Renews leases',
  'Lease/LeaseTimeToLive': 'Returns the remaining TTL of a lease, and optionally its keys',
  'Lease/LeaseLeases': 'Lists all leases',
  'Cluster/MemberAdd': 'Adds a member, as a voter or a learner',
  'Cluster/MemberRemove': 'Removes a member',
  'Cluster/MemberUpdate': 'Changes the peer URLs of a member',
  'Cluster/MemberList': 'Lists the members',
  'Rebuilds/Start': "Replaces a member's data with a fresh copy from the cluster",
  'Rebuilds/List': 'Lists the rebuilds in progress',
  'Clients/Authors': 'Finds the calls that made some revisions in the audit logs of all members',
  'Clients/List': "Lists a member's clients with their watches and leases, or those of one key, in pages",
  'Quotas/Set': 'Creates or replaces the quota of a prefix',
  'Quotas/Delete': 'Removes the quota of a prefix',
  'Quotas/List': 'Lists the quotas of prefixes, with their usage',
  'Usage/Measure': 'Returns the size, history and recent writes of each folder under a prefix',
  'Cluster/MemberPromote': 'Promotes a learner to a voting member',
  'Maintenance/Alarm': 'Lists, raises and disarms alarms',
  'Maintenance/Status': "Returns this member's version, database size, leader, Raft state and limits",
  'Maintenance/Defragment': 'Reclaims unused disk space on this member',
  'Maintenance/Hash': "Returns a hash of this member's whole database",
  'Maintenance/HashKV': 'Returns a hash of the key history up to a revision, for comparing members',
  'Maintenance/Snapshot': "Streams a snapshot of this member's database",
  'Maintenance/MoveLeader': 'Transfers the leadership to another member',
  'Maintenance/Downgrade': 'Prepares the cluster for the previous minor version',
  'Auth/AuthEnable': 'Enables authentication',
  'Auth/AuthDisable': 'Disables authentication',
  'Auth/AuthStatus': 'Reports whether authentication is enabled',
  'Auth/Authenticate': 'Exchanges name and password for a token',
  'Auth/UserAdd': 'Creates a user',
  'Auth/UserGet': 'Returns the roles of a user',
  'Auth/UserList': 'Lists the users',
  'Auth/UserDelete': 'Deletes a user',
  'Auth/UserChangePassword': 'Changes a password',
  'Auth/UserGrantRole': 'Grants a role to a user',
  'Auth/UserRevokeRole': 'Revokes a role from a user',
  'Auth/RoleAdd': 'Creates a role',
  'Auth/RoleGet': 'Returns the permissions of a role',
  'Auth/RoleList': 'Lists the roles',
  'Auth/RoleDelete': 'Deletes a role',
  'Auth/RoleGrantPermission': 'Adds a permission on a range to a role',
  'Auth/RoleRevokePermission': 'Removes a permission from a role',
  'Lock/Lock': 'Waits for a lock, and holds it until it is released or its lease expires',
  'Lock/Unlock': 'Releases a lock',
  'Election/Campaign': 'Waits until the caller is elected',
  'Election/Proclaim': 'Changes the value of the leader without a new election',
  'Election/Leader': 'Returns the current leader',
  'Election/Observe': 'Streams the current leader and each change',
  'Election/Resign': 'Gives up leadership',
  'Health/Check': 'Reports whether this member serves clients',
  'Health/List': 'Returns the health of all services',
  'Health/Watch': 'Streams the result of `Check` whenever it changes',
};

const DIFFERENCES = `## Differences from etcd on the wire

Headers, trailers and DATA frames have the structure of etcd 3.7's, and a client whose HTTP/2 is imperfect keeps its
connection where etcd keeps it. [A test](../../apps/server/test/compat/transcripts/differences.ts) compares every method
with etcd. These differences remain:

- Responses have the header \`grpc-accept-encoding\`, and are never compressed. etcd compresses its response to a
  compressed request.
- \`RangeStream\` divides a range into messages of about 1 MiB. etcd divides it by a growing number of keys.
- A refused \`Observe\` ends with its error. etcd ends it with the status OK.
- Trailers of a request, and a request without \`:authority\`, are accepted.
- A flood of frames closes the connection, for example more than 100 SETTINGS frames in 10 seconds. A connection that
  has had no call for an hour is closed with GOAWAY.

With \`--grpc-engine=grpc-js\`, Node's HTTP/2 is stricter: most violations of HTTP/2, such as DATA after the end of a
request, a wrong \`content-length\` or a missing \`:authority\`, reset the call or close its connection. Responses also
have the headers \`date\` and \`grpc-encoding: identity\`.`;

/** The text of docs/reference/api.md. */
export function apiReference(): string {
  const lines = [
    '# Methods of the API',
    '',
    '<!-- Generated from packages/proto/proto and api-reference.ts by `vitest -u`. -->',
    '',
    'This page lists the gRPC methods that a member serves: the etcd 3.7 API, and the services in `kontikipb`, which etcd',
    'lacks. The `.proto` files in [packages/proto/proto](../../packages/proto/proto) define the requests and responses.',
    '',
    'To call a method over HTTP, send a `POST` request to its path on the [JSON gateway](http.md#json-gateway).',
    'In the tables, → marks a stream of requests, and ← marks a stream of responses.',
  ];
  for (const { fullName, methods } of SERVICES) {
    lines.push('', `## ${fullName}`, '', '| Method | JSON path | What it does |', '|---|---|---|');
    for (const method of Object.values(methods)) {
      const path = httpPathOf(`/${fullName}/${method.name}`);
      const streams = `${method.requestStream ? ' →' : ''}${method.responseStream ? ' ←' : ''}`;
      lines.push(
        `| \`${method.name}\`${streams} | ${path === undefined ? '' : `\`${path}\``} | ${purposeOf(fullName, method)} |`,
      );
    }
  }
  return `${lines.join('\n')}\n\n${DIFFERENCES}\n`;
}

function purposeOf(service: string, { name }: MethodDefinition): string {
  const key = `${service.split('.').at(-1)}/${name}`;
  const purpose = PURPOSES[key];
  if (purpose === undefined) throw new Error(`describe ${key} in packages/proto/test/api-reference.ts`);
  return purpose;
}
