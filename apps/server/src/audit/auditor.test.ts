import { election, errors, kontiki, lock, rpc, type ServiceDefinition } from '@kontiki/proto';
import { expect, it } from 'vitest';
import type { AuditedCall } from './audit-log.js';
import { Auditor } from './auditor.js';
import { describeKeys } from './keys.js';

const CALL = { by: undefined, peer: '192.0.2.7:4711' };
const SECRET = 'secret';
const bytes = (text: string): Uint8Array => Buffer.from(text);

/** Every field that a request can have, so that each method gets those that it knows. */
const FIELDS = {
  ...{ user: 'ann', role: 'admin', password: SECRET, hashedPassword: SECRET, value: bytes(SECRET) },
  ...{ ID: 0xabn, memberID: 0xabn, targetID: 0xabn, lease: 0xcdn, TTL: 5, revision: 9, version: '3.6' },
  ...{ key: bytes('k'), peerURLs: [`http://ann:${SECRET}@m2:2380`], action: 1, alarm: 1 },
  perm: { permType: 2, key: bytes('a'), rangeEnd: bytes('b') },
  leader: { name: bytes('n'), lease: 0xcdn },
  requestUnion: { $case: 'createRequest', value: { key: bytes('k') } },
};

function audited(definition: ServiceDefinition, name: string, requests: readonly object[], response?: unknown): string {
  let line: AuditedCall | undefined;
  const audit = new Auditor({ record: (call) => (line = call) }, true).of(definition, name);
  const { requestType, responseStream } = definition.methods[name]!;
  const decoded = requests.map((request) => requestType.create(request as never));
  if (responseStream) {
    const stream = audit.openStream();
    for (const request of decoded) stream.received(request);
    stream.ended(CALL, errors.GrpcCode.Canceled);
  } else audit.ended(CALL, decoded[0], errors.GrpcCode.InvalidArgument, undefined, response);
  const target = Object.entries(line!.target ?? {}).filter(([, value]) => value !== undefined);
  const keys = describeKeys(line!.keys, 'plain', line!.omittedKeys) ?? [];
  return [...target.map((entry) => entry.join('=')), ...keys].join('; ');
}

function auditedMethods(definition: ServiceDefinition, name: unknown): Readonly<Record<string, string>> {
  const lines = Object.keys(definition.methods).map((each) => [each, audited(definition, each, [{ ...FIELDS, name }])]);
  return Object.fromEntries(lines.filter(([, line]) => line !== ''));
}

it('names the users, roles and permissions of a call, and no password', () => {
  expect(auditedMethods(rpc.AuthDefinition, 'n')).toEqual({
    authenticate: 'user=n',
    userAdd: 'user=n',
    userGet: 'user=n',
    userDelete: 'user=n',
    userChangePassword: 'user=n',
    userGrantRole: 'user=ann; role=admin',
    userRevokeRole: 'user=n; role=admin',
    roleAdd: 'role=n',
    roleGet: 'role=admin',
    roleDelete: 'role=admin',
    roleGrantPermission: 'role=n; permission=readwrite; grant [a, b)',
    roleRevokePermission: 'role=admin; revoke k',
  });
});

it('names the members, leases, keys and locks of a call, and no value', () => {
  const { ClusterDefinition, MaintenanceDefinition, LeaseDefinition, KVDefinition, WatchDefinition } = rpc;
  const services = [ClusterDefinition, MaintenanceDefinition, LeaseDefinition, KVDefinition, WatchDefinition];
  const all = [...services, lock.LockDefinition, election.ElectionDefinition];
  expect(Object.assign({}, ...all.map((service) => auditedMethods(service, bytes('n'))))).toEqual({
    memberAdd: 'peerURLs=http://m2:2380; isLearner=false',
    memberRemove: 'member=ab',
    memberUpdate: 'member=ab; peerURLs=http://m2:2380',
    memberPromote: 'member=ab',
    alarm: 'action=ACTIVATE; alarm=NOSPACE; member=ab',
    hashKV: 'revision=9',
    moveLeader: 'member=ab',
    downgrade: 'action=ENABLE; version=3.6',
    leaseGrant: 'lease=ab; ttl=5',
    leaseRevoke: 'lease=ab; write (keys of lease ab)',
    leaseKeepAlive: 'leases=ab',
    leaseTimeToLive: 'lease=ab',
    range: 'read k',
    rangeStream: 'read k',
    put: 'write k; write (keys of lease cd)',
    deleteRange: 'write k',
    compact: 'revision=9',
    watch: 'read k',
    lock: 'lease=cd; lock n',
    unlock: 'lock k',
    campaign: 'lease=cd; election n',
    proclaim: 'lease=cd; election n',
    leader: 'election n',
    observe: 'election n',
    resign: 'lease=cd; election n',
  });
});

it('names the id that the server has chosen', () => {
  expect(audited(rpc.LeaseDefinition, 'leaseGrant', [{ TTL: 1 }], { ID: -1n, TTL: 2 })).toBe(
    `lease=${'f'.repeat(16)}; ttl=2`,
  );
  expect(audited(rpc.ClusterDefinition, 'memberAdd', [{}], { member: { ID: 0xefn } })).toContain('member=ef');
  expect(audited(kontiki.RebuildsDefinition, 'start', [{ ID: 0xabn }], { rebuild: { replacementID: 0xefn } })).toBe(
    'member=ab; replacement=ef',
  );
});

it('keeps little of a stream with many requests', () => {
  expect(audited(rpc.WatchDefinition, 'watch', Array(100).fill(FIELDS))).toBe(`${'read k; '.repeat(20)}80 more`);
  const renewals = Array.from({ length: 100 }, (_, i) => ({ ID: BigInt(i >> 1) }));
  expect(audited(rpc.LeaseDefinition, 'leaseKeepAlive', renewals)).toMatch(/^leases=0,1,2,.*,13; hasMoreLeases=true$/);
});

it.each([
  ['Unavailable', 'unknown'],
  ['DeadlineExceeded', 'unknown'],
  ['PermissionDenied', 'unchanged'],
] as const)('a write that ends with %s has the outcome %s', (status, outcome) => {
  const lines: AuditedCall[] = [];
  const audit = new Auditor({ record: (call) => lines.push(call) }, false).of(rpc.KVDefinition, 'put');
  audit.ended(CALL, rpc.PutRequest.create({ key: bytes('k') }), errors.GrpcCode[status], undefined);
  expect(lines).toMatchObject([{ outcome, revision: undefined }]);
});

it.each([
  ['alarm', rpc.MaintenanceDefinition, rpc.AlarmRequest.create()],
  ['txn', rpc.KVDefinition, rpc.TxnRequest.create({ success: [{ request: { $case: 'requestRange', value: {} } }] })],
  ['leader', election.ElectionDefinition, election.LeaderRequest.create()],
] as const)('treats a poll with %s as a read', (name, definition, request) => {
  const results: string[] = [];
  for (const reads of [false, true]) {
    const audit = new Auditor({ record: ({ result }) => results.push(result) }, reads).of(definition, name);
    for (const code of [0, errors.GrpcCode.PermissionDenied]) audit.ended(CALL, request, code, undefined);
  }
  expect(results).toEqual(['PermissionDenied', 'OK', 'PermissionDenied']);
});
