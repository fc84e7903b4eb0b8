/** At least one request for every method, with the permissions that it needs. */
import {
  type AnyMethodDefinition,
  type DeepPartial,
  election,
  health,
  kontiki,
  lock,
  type RequestOf,
  rpc,
  type ServiceDefinition,
} from '@kontiki/proto';
import type { Need } from './authoriser.js';

export interface Sample<Request = unknown> {
  readonly request: Request;
  readonly needs: readonly Need[];
}

export interface MethodSample extends Sample {
  readonly method: AnyMethodDefinition;
}

/** One entry for every method: one that is missing does not compile. */
type Samples<Definition extends ServiceDefinition> = {
  readonly [Name in keyof Definition['methods']]: readonly Sample<
    DeepPartial<RequestOf<Definition['methods'][Name]>>
  >[];
};

/** Leases, each with one key: `p/leased` and `q/leased`. */
export const LEASES = { p: 71n, q: 72n } as const;

const bytes = (text: string): Uint8Array => Buffer.from(text, 'latin1');
const one = <Request>(request: Request, ...needs: readonly Need[]): readonly Sample<Request>[] => [{ request, needs }];
const prefix = { key: bytes('p/'), rangeEnd: bytes('p0') };
const everything = { key: bytes('\0'), rangeEnd: bytes('\0') };
const value = bytes('v');

const ranges: Samples<typeof rpc.KVDefinition>['range'] = [
  { request: { key: bytes('p/1') }, needs: ['read p/1'] },
  { request: { key: bytes('q/1'), serializable: true }, needs: ['read q/1'] },
  { request: prefix, needs: ['read p/'] },
  { request: { ...everything, countOnly: true }, needs: ['read '] },
];

const kv: Samples<typeof rpc.KVDefinition> = {
  range: ranges,
  rangeStream: ranges,
  put: [
    { request: { key: bytes('p/1'), value }, needs: ['write p/1'] },
    { request: { key: bytes('q/1'), value }, needs: ['write q/1'] },
    { request: { key: bytes('p/1'), value, prevKv: true }, needs: ['write p/1', 'read p/1'] },
    { request: { key: bytes('p/1'), value, lease: LEASES.q }, needs: ['write p/1', 'write q/leased'] },
  ],
  deleteRange: [
    { request: { key: bytes('p/none') }, needs: ['write p/none'] },
    { request: { key: bytes('p/none'), prevKv: true }, needs: ['write p/none', 'read p/none'] },
    { request: { key: bytes('x'), rangeEnd: bytes('\0') }, needs: ['write '] },
  ],
  txn: [
    { request: {}, needs: ['to be known'] },
    { request: { compare: [{ key: bytes('q/1') }] }, needs: ['read q/1'] },
    {
      request: {
        failure: [
          {
            request: {
              $case: 'requestTxn',
              value: { success: [{ request: { $case: 'requestPut', value: { key: bytes('q/1'), value } } }] },
            },
          },
        ],
      },
      needs: ['write q/1'],
    },
  ],
  compact: one({ revision: 1 }, 'to manage'),
};

const watch: Samples<typeof rpc.WatchDefinition> = {
  watch: [
    { request: { requestUnion: { $case: 'createRequest', value: prefix } }, needs: ['read p/'] },
    { request: { requestUnion: { $case: 'createRequest', value: everything } }, needs: ['read '] },
  ],
};

/** All authorized callers acquire the lock at once, because they use the same lease. */
const locks: Samples<typeof lock.LockDefinition> = {
  lock: one({ name: bytes('p/lock'), lease: LEASES.p }, 'read p/lock/', 'write p/lock/'),
  unlock: one({ key: bytes('p/lock/47') }, 'write p/lock/'),
};

const leader = { name: bytes('p/vote'), key: bytes('p/vote/47'), rev: 1, lease: LEASES.p };
const elections: Samples<typeof election.ElectionDefinition> = {
  campaign: one({ name: leader.name, lease: LEASES.p, value }, 'read p/vote/', 'write p/vote/'),
  proclaim: one({ leader, value }, 'read p/vote/', 'write p/vote/'),
  leader: one({ name: leader.name }, 'read p/vote/'),
  observe: one({ name: leader.name }, 'read p/vote/'),
  resign: one({ leader }, 'read p/vote/', 'write p/vote/'),
};

const lease: Samples<typeof rpc.LeaseDefinition> = {
  leaseGrant: one({ TTL: 1000 }, 'to be known'),
  leaseKeepAlive: one({ ID: LEASES.p }, 'write p/leased'),
  leaseTimeToLive: [
    { request: { ID: LEASES.p }, needs: ['to be known'] },
    { request: { ID: LEASES.p, keys: true }, needs: ['read p/leased'] },
  ],
  leaseLeases: one({}, 'read p/leased', 'read q/leased'),
  leaseRevoke: one({ ID: LEASES.p }, 'write p/leased'),
};

const cluster: Samples<typeof rpc.ClusterDefinition> = {
  memberList: one({}, 'a login'),
  memberAdd: one({ peerURLs: [] }, 'to manage'),
  memberRemove: one({ ID: 5n }, 'to manage'),
  memberUpdate: one({ ID: 5n, peerURLs: ['http://127.0.0.1:1'] }, 'to manage'),
  memberPromote: one({ ID: 5n }, 'to manage'),
};

const rebuilds: Samples<typeof kontiki.RebuildsDefinition> = {
  start: one({ ID: 5n }, 'to manage'),
  list: one({}, 'to be known'),
};

const usage: Samples<typeof kontiki.UsageDefinition> = {
  measure: [
    { request: { prefix: bytes('p/') }, needs: ['read p/'] },
    { request: { prefix: bytes('p/'), from: bytes('a') }, needs: ['read p/'] },
    { request: { separator: bytes('/') }, needs: ['read '] },
  ],
};

const quotas: Samples<typeof kontiki.QuotasDefinition> = {
  set: one({}, 'to manage'),
  delete: one({ prefix: bytes('p/') }, 'to manage'),
  list: one({}, 'to be known'),
};

const clients: Samples<typeof kontiki.ClientsDefinition> = {
  list: one({}, 'to manage'),
  authors: one({}, 'to manage'),
};

const maintenance: Samples<typeof rpc.MaintenanceDefinition> = {
  alarm: [
    { request: {}, needs: ['a login'] },
    { request: { action: 2, alarm: 1 }, needs: ['to manage'] },
  ],
  status: one({}, 'a login'),
  defragment: one({}, 'to manage'),
  hash: one({}, 'to manage'),
  hashKV: one({}, 'to manage'),
  snapshot: one({}, 'to manage'),
  moveLeader: one({ targetID: 5n }, 'to manage'),
  downgrade: one({}, 'to manage'),
};

const auth: Samples<typeof rpc.AuthDefinition> = {
  authenticate: one({ name: 'root', password: 'root!' }),
  authEnable: one({}, 'to manage'),
  authStatus: one({}, 'no void token'),
  userAdd: one({ name: 'spare' }, 'to manage'),
  userGet: one({ name: 'spare' }, 'to manage'),
  userList: one({}, 'to manage'),
  userDelete: one({ name: 'root' }, 'to manage'),
  userChangePassword: one({ name: 'spare', password: 'x' }, 'to manage'),
  userGrantRole: one({ user: 'spare', role: 'missing' }, 'to manage'),
  userRevokeRole: one({ name: 'root', role: 'root' }, 'to manage'),
  roleAdd: one({ name: 'spare' }, 'to manage'),
  roleGet: one({ role: 'spare' }, 'to manage'),
  roleList: one({}, 'to manage'),
  roleDelete: one({ role: 'root' }, 'to manage'),
  roleGrantPermission: one({ name: 'spare', perm: prefix }, 'to manage'),
  roleRevokePermission: one({ role: 'spare', ...everything }, 'to manage'),
  // This must be last, because it invalidates all tokens.
  authDisable: one({}, 'to manage'),
};

const healthChecks: Samples<typeof health.HealthDefinition> = { check: one({}), list: one({}), watch: one({}) };

/** All samples, in an order in which no call prevents a later one. */
export const SAMPLES: readonly MethodSample[] = (
  [
    [health.HealthDefinition, healthChecks],
    [rpc.KVDefinition, kv],
    [rpc.WatchDefinition, watch],
    [rpc.ClusterDefinition, cluster],
    [kontiki.RebuildsDefinition, rebuilds],
    [kontiki.UsageDefinition, usage],
    [kontiki.QuotasDefinition, quotas],
    [kontiki.ClientsDefinition, clients],
    [rpc.MaintenanceDefinition, maintenance],
    [lock.LockDefinition, locks],
    [election.ElectionDefinition, elections],
    [rpc.LeaseDefinition, lease],
    [rpc.AuthDefinition, auth],
  ] as const
).flatMap(([definition, samples]) => {
  const methods: Readonly<Record<string, AnyMethodDefinition>> = definition.methods;
  return Object.entries(samples as Readonly<Record<string, readonly Sample[]>>).flatMap(([name, calls]) =>
    calls.map((call) => ({ ...call, method: methods[name]! })),
  );
});
