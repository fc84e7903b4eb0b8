/**
 * Sends unusual values and encodings of every kind of write to a cluster of this build and another server. Both members
 * must survive, and end with the same data.
 */
import {
  type Client,
  Cluster,
  type ClusterMember,
  findEarlierKontiki,
  findEtcdOf,
  findKontiki,
  freePorts,
  IS_THOROUGH,
  type MemberSettings,
  ok,
} from '@kontiki-tools/harness';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { chooseFrom, DISPUTED_FIELDS, encode, type Message } from './mixed-writes/encodings.js';
import { stateOf } from './mixed-writes/member-state.js';
import { ALARM_OWNER, administrativeWrites, HASH, type Hazard, keyWrites, type Write } from './mixed-writes/writes.js';

const OWN_FLAGS = ['--nospace-recovery=false'];
const etcdOf = (release: '3.5' | '3.6' | '3.7') => {
  const etcd = findEtcdOf(release);
  return { name: `etcd ${release}`, settings: etcd === undefined ? undefined : ({ kind: 'etcd', etcd } as const) };
};
const kontiki = findEarlierKontiki();
const OTHERS: readonly { name: string; settings: MemberSettings | undefined }[] = [
  etcdOf('3.5'),
  ...(IS_THOROUGH ? [etcdOf('3.6')] : []),
  etcdOf('3.7'),
  { name: 'the previous release', settings: kontiki === undefined ? undefined : { kontiki, flags: OWN_FLAGS } },
];
const RUNS = IS_THOROUGH ? 120 : 30;
const bytes = (text: string): Uint8Array => Buffer.from(text);

for (const { name, settings } of OTHERS) {
  describe.skipIf(settings === undefined || findKontiki() === undefined)(`in a cluster with ${name}`, () => {
    let cluster: Cluster;
    let own: ClusterMember;
    let other: ClusterMember;
    let learner: bigint;
    let unusedUrl: string;

    beforeAll(async () => {
      cluster = await Cluster.start({
        size: 2,
        kind: 'kontiki',
        isDirect: true,
        // An election would fail the writes in flight.
        flags: ['--bcrypt-cost=4', '--strict-reconfig-check=false', '--election-timeout=3000', '--max-txn-ops=1000'],
        settingsOf: (index) => (index === 0 ? { flags: OWN_FLAGS } : settings!),
      });
      [own, other] = cluster.members as [ClusterMember, ClusterMember];
      unusedUrl = `http://127.0.0.1:${(await freePorts(1))[0]}`;
      learner = (await ok(own.client.cluster.memberAdd({ peerURLs: [unusedUrl], isLearner: true }))).member!.ID;
    });

    afterAll(() => cluster?.dispose());

    const send = (client: Client, method: string, message: Uint8Array) =>
      client.raw.unary(`/etcdserverpb.${method}`, message);

    async function expectEqualMembers(): Promise<void> {
      for (const member of cluster.members) expect(member.crash, member.process.log(4000)).toBeUndefined();
      // A lease may expire between the two reads.
      const both = async () => expect(await stateOf(own.client)).toEqual(await stateOf(other.client));
      await both().catch(both).catch(both);
    }

    /** @param avoided  what the other server must not receive now */
    function checkHistories(
      writes: fc.Arbitrary<Write>,
      clientOf: (member: ClusterMember) => Client,
      avoided: (hasAlarm: boolean) => readonly Hazard[],
    ): Promise<void> {
      const step = fc.record({
        write: writes,
        isToOwn: fc.boolean(),
        choices: fc.array(fc.nat(999), { maxLength: 40 }),
      });
      const history = fc.property(fc.array(step, { minLength: 25, maxLength: 25 }), async (steps) => {
        await ok(own.client.maintenance.alarm({ action: 2, memberID: BigInt(ALARM_OWNER), alarm: 1 }));
        for (const key of 'abcd') await ok(own.client.kv.put({ key: bytes(key), value: bytes('v') }));
        let hasAlarm = false;
        for (const { write, isToOwn, choices } of steps) {
          const member = isToOwn || write.hazards.some((each) => avoided(hasAlarm).includes(each)) ? own : other;
          const { code, details } = await send(
            clientOf(member),
            write.method,
            encode(write.message, chooseFrom(choices)),
          );
          if (code === 14 || code === 4)
            throw new Error(`${details}\n${own.process.log(2000)}\n${other.process.log(2000)}`);
          if (write.method === 'Maintenance/Alarm')
            hasAlarm = (await ok(own.client.maintenance.alarm({}))).alarms.length > 0;
        }
        await expectEqualMembers();
      });
      // The cluster keeps its state, so a history cannot be shrunk.
      return fc.assert(history, { numRuns: RUNS, endOnFailure: true });
    }

    it('an empty range end names one key, and a read of a future revision fails its transaction', async () => {
      const remove: Message = [
        [1, 'b'],
        [2, ''],
      ];
      const put: Message = [[2, [[1, 'e']]]];
      const withDefaults = (message: Message): Buffer => encode(message, (limit) => (limit === 2 ? 1 : 0));
      for (const key of 'abc') await ok(own.client.kv.put({ key: bytes(key) }));
      expect(await send(own.client, 'KV/DeleteRange', withDefaults(remove))).toMatchObject({ code: 0 });
      const future = await send(
        own.client,
        'KV/Txn',
        encode([
          [2, put],
          [
            2,
            [
              [
                1,
                [
                  [1, 'a'],
                  [4, 999],
                ],
              ],
            ],
          ],
        ]),
      );
      expect(future.details).toContain('future revision');
      const read = { $case: 'requestRange', value: { key: bytes('b'), revision: 3 } } as const;
      const write = { $case: 'requestPut', value: { key: bytes('a') } } as const;
      const { responses } = await ok(own.client.kv.txn({ success: [{ request: write }, { request: read }] }));
      expect(responses.map(({ response }) => response?.$case)).toEqual(['responsePut', 'responseRange']);
      expect((await stateOf(other.client)).keys.map(({ key }) => key)).toEqual(['a', 'c']);
      await expectEqualMembers();
    });

    it('a NOSPACE alarm also stops a nested put', async () => {
      const alarm = { memberID: BigInt(ALARM_OWNER), alarm: 1 } as const;
      await ok(other.client.maintenance.alarm({ action: 1, ...alarm }));
      const nested = await send(own.client, 'KV/Txn', encode([[2, [[4, [[2, [[2, [[1, 'e']]]]]]]]]]));
      await ok(other.client.maintenance.alarm({ action: 2, ...alarm }));
      expect(nested.details).toContain('database space exceeded');
      await expectEqualMembers();
    });

    it('a password that is changed by its hash is the same on both', async () => {
      await ok(own.client.auth.userAdd({ name: 'eve', password: 'first' }));
      await ok(own.client.auth.userChangePassword({ name: 'eve', hashedPassword: HASH }));
      expect((await stateOf(other.client)).users['eve']).toContain(atob(HASH));
      await expectEqualMembers();
    });

    if (settings?.kind === 'etcd') {
      it('what only etcd accepts has the same effect on both, also after a restart', async () => {
        const { client } = other;
        await send(
          client,
          'Auth/UserChangePassword',
          encode([
            [1, 'eve'],
            [3, 'not base64!'],
          ]),
        );
        for (const odd of ['j\xf6rg', 'j\xe4rg', '\xef\xbb\xbfann']) {
          await send(client, 'Auth/RoleAdd', encode([[1, odd]]));
          await send(
            client,
            'Auth/UserAdd',
            encode([
              [1, odd],
              [2, 'secret'],
            ]),
          );
          await send(
            client,
            'Auth/UserGrantRole',
            encode([
              [1, odd],
              [2, odd],
            ]),
          );
        }
        for (const field of Object.values(DISPUTED_FIELDS)) {
          await send(client, 'KV/Put', Buffer.concat([encode([[1, 'a']]), field]));
        }
        let deep: Message = [[2, [[2, [[1, 'deep']]]]]];
        for (let i = 0; i < 400; i++) deep = [[2, [[4, deep]]]];
        expect(await send(client, 'KV/Txn', encode(deep))).toMatchObject({ code: 0 });
        await expectEqualMembers();
        await own.stop();
        own.launch();
        await cluster.waitHealthy();
        for (const odd of ['j\xf6rg', '\xef\xbb\xbfann']) await send(client, 'Auth/RoleDelete', encode([[1, odd]]));
        await expectEqualMembers();
      });
    }

    it('random writes to either member leave both equal', async () => {
      const writes = fc.oneof(keyWrites, administrativeWrites(learner, unusedUrl));
      const avoided = (hasAlarm: boolean): Hazard[] =>
        hasAlarm && name === 'etcd 3.5' ? ['etcd', 'nested put'] : ['etcd'];
      await checkHistories(writes, ({ client }) => client, avoided);
      const { revision, users, roles } = await stateOf(own.client);
      // More than the keys that each history starts with.
      expect(revision).toBeGreaterThan(5 * RUNS);
      expect(Object.keys({ ...users, ...roles }).length).toBeGreaterThan(1);
    });

    it('so do those of a user who may write only some keys', async () => {
      const { auth } = own.client;
      await ok(auth.roleAdd({ name: 'app' }));
      await ok(auth.roleGrantPermission({ name: 'app', perm: { permType: 2, key: bytes('a'), rangeEnd: bytes('d') } }));
      await ok(auth.roleGrantPermission({ name: 'app', perm: { permType: 1, key: bytes('d') } }));
      for (const user of ['root', 'app']) {
        await ok(auth.userAdd({ name: user, password: 'secret' }));
        await ok(auth.userGrantRole({ user, role: user }));
      }
      await ok(auth.authEnable({}));
      const logIn = async (client: Client, user: string): Promise<Client> => {
        const { token } = await ok(client.auth.authenticate({ name: user, password: 'secret' }));
        client.raw.metadata = { token };
        return client;
      };
      const clients = new Map<ClusterMember, Client>();
      try {
        for (const member of cluster.members) {
          await logIn(member.client, 'root');
          clients.set(member, await logIn(member.connect(), 'app'));
        }
        const writes = keyWrites.filter(({ hazards }) => !hazards.includes('empty range'));
        const avoided = (): Hazard[] => (name === 'etcd 3.5' ? ['etcd', 'unchecked by 3.5'] : ['etcd']);
        await checkHistories(writes, (member) => clients.get(member)!, avoided);
      } finally {
        for (const client of clients.values()) client.close();
      }
    });
  });
}
