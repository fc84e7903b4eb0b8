/** Calls of every kind, each to be made by everybody: what auth lets through, and what not. */
import { rpc } from '@kontiki/proto';
import type { Client, Reply } from '@kontiki-tools/harness';

const bytes = (text: string): Buffer => Buffer.from(text, 'latin1');

/** What a user may do is in his name; `a` to `b` is what the roles are about. */
const USERS = ['none', 'reader', 'writer', 'both', 'root'] as const;
export const EVERYBODY = ['nobody', 'forged', ...USERS] as const;
export type Somebody = (typeof EVERYBODY)[number];
const ROLES = { reader: 0, writer: 1, both: 2 } as const;

/** Leases: one with a key in what the roles are about, one with a key elsewhere. */
const [INSIDE, OUTSIDE, MISSING] = [78n, 77n, 99n];

interface Metadata {
  readonly metadata?: Readonly<Record<string, string>>;
}
type Call = (client: Client, by: Metadata) => Promise<Reply<unknown>>;

const put = (key: string, more: object = {}): object => ({
  request: { $case: 'requestPut', value: { key: bytes(key), value: bytes('v'), ...more } },
});
const read = (key: string, rangeEnd = ''): object => ({
  request: { $case: 'requestRange', value: { key: bytes(key), rangeEnd: bytes(rangeEnd) } },
});
const remove = (key: string, more: object = {}): object => ({
  request: { $case: 'requestDeleteRange', value: { key: bytes(key), ...more } },
});
const txn = (success: readonly object[], compare: readonly string[] = []): object => ({
  success,
  compare: compare.map((key) => ({ key: bytes(key), result: 0, target: 0 })),
});
const nested = (success: readonly object[], compare?: readonly string[]): object => ({
  request: { $case: 'requestTxn', value: txn(success, compare) },
});

const range = (key: string, end = '', more: object = {}): Call => {
  const request = { key: bytes(key), rangeEnd: bytes(end), ...more };
  return ({ kv }, by) => kv.range(request, by);
};
const writes = (key: string, more: object = {}): Call => {
  const request = { key: bytes(key), value: bytes('v'), ...more };
  return ({ kv }, by) => kv.put(request as never, by);
};
const deletes = (key: string, end = '', more: object = {}): Call => {
  return ({ kv }, by) => kv.deleteRange({ key: bytes(key), rangeEnd: bytes(end), ...more }, by);
};
const transaction = (request: object): Call => {
  return ({ kv }, by) => kv.txn(request as never, by);
};
const grant = (key: string, end: string): Call => {
  const perm = { permType: 0, key: bytes(key), rangeEnd: bytes(end) };
  return ({ auth }, by) => auth.roleGrantPermission({ name: 'missing', perm } as never, by);
};

export const CALLS: Readonly<Record<string, Call>> = {
  'range inside': range('a1'),
  'range inside, serializable': range('a1', '', { serializable: true }),
  'range all of it': range('a', 'b'),
  'range beyond': range('a', 'bb'),
  'range outside': range('z1'),
  'range from inside on': range('a', '\0'),
  'range everything': range('\0', '\0'),
  'range backwards inside': range('a5', 'a2'),
  'range backwards outside': range('z5', 'z2'),
  'range of the future, outside': range('z1', '', { revision: 99_999 }),
  'put inside': writes('a1'),
  'put inside, tell the old': writes('a1', { prevKv: true }),
  'put inside, keep the value': writes('a1', { value: bytes(''), ignoreValue: true }),
  'put inside, keep the lease': writes('a1', { ignoreLease: true }),
  'put inside with the lease of others': writes('a3', { lease: OUTSIDE }),
  'put inside with a lease': writes('a3', { lease: INSIDE }),
  'put inside with no such lease': writes('a3', { lease: MISSING }),
  'put outside': writes('z'),
  'delete inside': deletes('a9'),
  'delete inside, tell the old': deletes('a9', '', { prevKv: true }),
  'delete from inside on': deletes('a9', '\0'),
  'txn: put inside': transaction(txn([put('a1')])),
  'txn: put inside, tell the old': transaction(txn([put('a1', { prevKv: true })])),
  'txn: put inside with the lease of others': transaction(txn([put('a1', { lease: OUTSIDE })])),
  'txn: delete inside, tell the old': transaction(txn([remove('a9', { prevKv: true })])),
  'txn: read inside': transaction(txn([read('a1')])),
  'txn: read beyond': transaction(txn([read('a', 'bb')])),
  'txn: put outside, never run': transaction({ failure: [put('z')] }),
  'txn: compare outside': transaction(txn([], ['z'])),
  'txn: compare inside': transaction(txn([], ['a1'])),
  'txn in txn: put outside': transaction(txn([nested([put('z')])])),
  'txn in txn: read outside': transaction(txn([nested([read('z')])])),
  'txn in txn: compare outside': transaction(txn([nested([put('a1')], ['z'])])),
  'txn in txn: put inside, tell the old': transaction(txn([nested([put('a1', { prevKv: true })])])),
  'txn in txn in txn: put outside': transaction(txn([nested([nested([put('z')])])])),
  'txn of nothing': transaction({}),
  'grant a lease': ({ lease }, by) => lease.leaseGrant({ TTL: 1000 }, by),
  'revoke no such lease': ({ lease }, by) => lease.leaseRevoke({ ID: MISSING }, by),
  'ask for a lease': ({ lease }, by) => lease.leaseTimeToLive({ ID: OUTSIDE }, by),
  'ask for a lease and its keys, inside': ({ lease }, by) => lease.leaseTimeToLive({ ID: INSIDE, keys: true }, by),
  'ask for a lease and its keys, outside': ({ lease }, by) => lease.leaseTimeToLive({ ID: OUTSIDE, keys: true }, by),
  'list leases': ({ lease }, by) => lease.leaseLeases({}, by),
  'revoke a lease of others': ({ lease }, by) => lease.leaseRevoke({ ID: OUTSIDE }, by),
  'list leases, all inside': ({ lease }, by) => lease.leaseLeases({}, by),
  compact: ({ kv }, by) => kv.compact({ revision: 1 }, by),
  'list members': ({ cluster }, by) => cluster.memberList({}, by),
  'list members, linearizable': ({ cluster }, by) => cluster.memberList({ linearizable: true }, by),
  'add a member': ({ cluster }, by) => cluster.memberAdd({ peerURLs: [] }, by),
  'remove a member': ({ cluster }, by) => cluster.memberRemove({ ID: 5n }, by),
  'update a member': ({ cluster }, by) => cluster.memberUpdate({ ID: 5n, peerURLs: ['http://127.0.0.1:1'] }, by),
  'promote a member': ({ cluster }, by) => cluster.memberPromote({ ID: 5n }, by),
  status: ({ maintenance }, by) => maintenance.status({}, by),
  'list alarms': ({ maintenance }, by) => maintenance.alarm({}, by),
  'lower an alarm': ({ maintenance }, by) => maintenance.alarm({ action: 2, alarm: 1 }, by),
  defragment: ({ maintenance }, by) => maintenance.defragment({}, by),
  hash: ({ maintenance }, by) => maintenance.hash({}, by),
  'hash of keys': ({ maintenance }, by) => maintenance.hashKV({}, by),
  'move the leader': ({ maintenance }, by) => maintenance.moveLeader({ targetID: 5n }, by),
  'auth status': ({ auth }, by) => auth.authStatus({}, by),
  'list users': ({ auth }, by) => auth.userList({}, by),
  'look at the reader': ({ auth }, by) => auth.userGet({ name: 'reader' }, by),
  'look at a missing user': ({ auth }, by) => auth.userGet({ name: 'missing' }, by),
  'look at the role of the reader': ({ auth }, by) => auth.roleGet({ role: 'reader' }, by),
  'look at a missing role': ({ auth }, by) => auth.roleGet({ role: 'missing' }, by),
  'list roles': ({ auth }, by) => auth.roleList({}, by),
  'add a user without a name': ({ auth }, by) => auth.userAdd({ name: '' }, by),
  'add a user that is there': ({ auth }, by) => auth.userAdd({ name: 'none', password: 'x' }, by),
  'add a user with a long password': ({ auth }, by) => auth.userAdd({ name: 'long', password: 'x'.repeat(73) }, by),
  'delete a missing user': ({ auth }, by) => auth.userDelete({ name: 'missing' }, by),
  'delete root': ({ auth }, by) => auth.userDelete({ name: 'root' }, by),
  'change the password of a missing user': ({ auth }, by) =>
    auth.userChangePassword({ name: 'missing', password: 'x' }, by),
  'grant a missing role': ({ auth }, by) => auth.userGrantRole({ user: 'none', role: 'missing' }, by),
  'revoke a role he does not have': ({ auth }, by) => auth.userRevokeRole({ name: 'none', role: 'reader' }, by),
  'revoke root from root': ({ auth }, by) => auth.userRevokeRole({ name: 'root', role: 'root' }, by),
  'add a role without a name': ({ auth }, by) => auth.roleAdd({ name: '' }, by),
  'add a role that is there': ({ auth }, by) => auth.roleAdd({ name: 'reader' }, by),
  'delete a missing role': ({ auth }, by) => auth.roleDelete({ role: 'missing' }, by),
  'grant nothing': ({ auth }, by) => auth.roleGrantPermission({ name: 'reader' }, by),
  'grant backwards': grant('b', 'a'),
  'grant no key': grant('', ''),
  'grant to a missing role': grant('a', 'b'),
  'revoke what is not granted': ({ auth }, by) => auth.roleRevokePermission({ role: 'reader', key: bytes('x') }, by),
  'enable auth': ({ auth }, by) => auth.authEnable({}, by),
};

/** Users, roles, keys and leases; then auth is enabled. */
export async function prepare(client: Client): Promise<void> {
  const { auth, kv, lease } = client;
  const steps = [
    ...USERS.map((name) => () => auth.userAdd({ name, password: `${name}!` })),
    () => auth.userGrantRole({ user: 'root', role: 'root' }),
    ...Object.entries(ROLES).flatMap(([name, permType]) => [
      () => auth.roleAdd({ name }),
      () => auth.roleGrantPermission({ name, perm: { permType, key: bytes('a'), rangeEnd: bytes('b') } }),
      () => auth.userGrantRole({ user: name, role: name }),
    ]),
    () => kv.put({ key: bytes('a1'), value: bytes('x') }),
    () => kv.put({ key: bytes('z1'), value: bytes('x') }),
    ...[INSIDE, OUTSIDE].map((ID) => () => lease.leaseGrant({ TTL: 1000, ID })),
    () => kv.put({ key: bytes('a2'), value: bytes('x'), lease: INSIDE }),
    () => kv.put({ key: bytes('z2'), value: bytes('x'), lease: OUTSIDE }),
    () => auth.authEnable({}),
  ];
  for (const step of steps) {
    const reply = await step();
    if (!reply.ok) throw new Error(`cannot prepare: ${reply.details}`);
  }
}

/** What each shows of himself. */
export async function logIn(client: Client): Promise<Readonly<Record<Somebody, Metadata>>> {
  const shown: [string, Metadata][] = [
    ['nobody', {}],
    ['forged', { metadata: { token: 'abcdefghijklmnop.1' } }],
  ];
  for (const name of USERS) {
    const reply = await client.auth.authenticate({ name, password: `${name}!` });
    if (!reply.ok) throw new Error(`${name} cannot log in: ${reply.details}`);
    shown.push([name, { metadata: { token: reply.response.token } }]);
  }
  return Object.fromEntries(shown) as Record<Somebody, Metadata>;
}

/** Every call by everybody, in order: `ok`, or code and text. */
export async function play(client: Client): Promise<Record<string, Record<Somebody, string>>> {
  const shown = await logIn(client);
  const table: Record<string, Record<Somebody, string>> = {};
  for (const [name, call] of Object.entries(CALLS)) {
    const row: [Somebody, string][] = [];
    for (const who of EVERYBODY) {
      const reply = await call(client, shown[who]);
      row.push([who, reply.ok ? 'ok' : `${reply.code} ${reply.details}`]);
    }
    table[name] = Object.fromEntries(row) as Record<Somebody, string>;
  }
  return table;
}

const WATCHED: readonly (readonly [key: string, rangeEnd: string])[] = [
  ['a', 'b'],
  ['a1', ''],
  ['z', ''],
  ['a', '\0'],
  ['', '\0'],
  ['a5', 'a2'],
  ['z5', 'z2'],
];

/** The first answer to a watch of each range, by everybody. */
export async function playWatches(client: Client): Promise<Record<string, Record<Somebody, string>>> {
  const shown = await logIn(client);
  const table: Record<string, Record<Somebody, string>> = {};
  for (const [key, rangeEnd] of WATCHED) {
    const row: [Somebody, string][] = [];
    for (const who of EVERYBODY) {
      const answer = await new Promise<rpc.WatchResponse>((resolve) => {
        const stream = client.raw.duplex(
          rpc.WatchDefinition.methods.watch.path,
          (message) => {
            resolve(rpc.WatchResponse.decode(message));
            stream.cancel();
          },
          shown[who],
        );
        const value = { key: bytes(key), rangeEnd: bytes(rangeEnd) };
        const request = rpc.WatchRequest.fromPartial({ requestUnion: { $case: 'createRequest', value } });
        stream.send(rpc.WatchRequest.encode(request).finish());
      });
      row.push([who, answer.canceled ? answer.cancelReason : 'ok']);
    }
    table[JSON.stringify([key, rangeEnd])] = Object.fromEntries(row) as Record<Somebody, string>;
  }
  return table;
}
