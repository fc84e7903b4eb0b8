import { Client, findEtcd, type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { EVERYBODY, play, playWatches, prepare, type Somebody } from './auth-matrix.js';

type Row = Record<Somebody, string>;

const DENIED = '7 etcdserver: permission denied';
const ANONYMOUS = '3 etcdserver: user name is empty';
const INVALID = '16 etcdserver: invalid auth token';
const row = (nobody: string, forged: string, rest: string, root = 'ok'): Row =>
  Object.fromEntries(
    EVERYBODY.map((who) => [who, who === 'nobody' ? nobody : who === 'forged' ? forged : who === 'root' ? root : rest]),
  ) as Row;

/** Where we differ from etcd, and why. */
const DIFFERENT: Readonly<Record<string, Row>> = {
  // Who may not call at all hears that first, and nothing about his request.
  'add a member': row(ANONYMOUS, INVALID, DENIED, '3 etcdserver: given member URLs are invalid'),
  // And nobody makes us hash a password who may not set one.
  'add a user with a long password': row(ANONYMOUS, INVALID, DENIED, '2 bcrypt: password length exceeds 72 bytes'),
  // It tells a revision: for users, not for everybody.
  'txn of nothing': row(ANONYMOUS, INVALID, 'ok'),
  // As of etcd 3.7, so that monitoring needs no root.
  status: row(ANONYMOUS, INVALID, 'ok'),
  // As of etcd 3.7, so that clients can find out whether they have to log in.
  'auth status': row('ok', INVALID, 'ok'),
  // etcd forgets to translate these; clients could not tell what they mean.
  defragment: row(ANONYMOUS, INVALID, DENIED),
  hash: row(ANONYMOUS, INVALID, DENIED),
  'hash of keys': row(ANONYMOUS, INVALID, DENIED),
};

/** etcd 3.5 refuses root the look at a role now and then. */
const OF_ROOT: Readonly<Record<string, string>> = {
  'look at the role of the reader': 'ok',
  'look at a missing role': '9 etcdserver: role name not found',
};

/** GHSA-xg4h-6gfc-h4m8: who may read from `a` to `b` could watch everything from `a` on. */
const DIFFERENT_WATCHES: Readonly<Record<string, Partial<Row>>> = {
  '["a","\\u0000"]': {
    reader: 'rpc error: code = PermissionDenied desc = etcdserver: permission denied',
    both: 'rpc error: code = PermissionDenied desc = etcdserver: permission denied',
  },
};

describe.runIf(findEtcd() !== undefined)('who may do what', () => {
  const servers = new Map<ServerKind, ServerProcess>();
  const clients = new Map<ServerKind, Client>();

  beforeAll(async () => {
    for (const kind of ['etcd', 'kontiki'] as const) {
      const server = await ServerProcess.start({ kind });
      const client = new Client(server.endpoint);
      servers.set(kind, server);
      clients.set(kind, client);
      await prepare(client);
    }
  });
  afterAll(async () => {
    for (const client of clients.values()) client.close();
    for (const server of servers.values()) await server.dispose();
  });

  it('every call by everybody is answered as by etcd', async () => {
    const expected: Record<string, Row> = { ...(await play(clients.get('etcd')!)), ...DIFFERENT };
    for (const [call, answer] of Object.entries(OF_ROOT)) expected[call] = { ...expected[call]!, root: answer };
    expect(await play(clients.get('kontiki')!)).toEqual(expected);
  });

  it('and so is every watch', async () => {
    const expected = await playWatches(clients.get('etcd')!);
    for (const [range, different] of Object.entries(DIFFERENT_WATCHES)) Object.assign(expected[range]!, different);
    expect(await playWatches(clients.get('kontiki')!)).toEqual(expected);
  });
});
