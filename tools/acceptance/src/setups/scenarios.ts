/** A short use of one package, as JavaScript that every test runner and bundler gets. */
export interface Scenario {
  /** Import statements. Two scenarios must not import the same name. */
  readonly imports: string;
  /**
   * The body of an async function. Besides the imports it has `assert`, `clock`, `fileSystem`, `Level`, an empty
   * `directory`, the addresses of three `peers`, and `pass(ms)`, which waits or advances the fake timers.
   */
  readonly body: string;
  /** It waits for timers and for real I/O at once, so fake timers must advance continuously. */
  readonly needsTicks?: boolean;
}

/** By the row of the table. */
export const SCENARIOS: Readonly<Record<string, Scenario>> = {
  raft: {
    needsTicks: true,
    imports: `import { RaftError } from '@kontiki/raft'; import { startRaftNode } from '@kontiki/raft/node';`,
    body: `
      const lists = [[], [], []];
      const nodes = await Promise.all(lists.map((list, i) => startRaftNode({
        id: BigInt(i + 1), peers, directory: directory + '/' + i,
        stateMachine: {
          apply: (command) => list.push(Buffer.from(command).toString()),
          snapshot: () => Buffer.from(JSON.stringify(list)),
          restore: async (snapshot) => void list.splice(0, list.length, ...JSON.parse(await snapshot.text())),
        },
      })));
      await nodes[0].propose(Buffer.from('café'));
      assert.equal(await nodes[1].read(() => lists[1].join()), 'café');
      for (const node of nodes) await node.close();
      await assert.rejects(nodes[0].propose(Buffer.from('late')), RaftError);`,
  },
  'raft/level': {
    needsTicks: true,
    imports: `import { startRaftLevel } from '@kontiki/raft/level';`,
    body: `
      const store = new Level(directory + '/store');
      const db = await startRaftLevel({ id: 1n, peers: { 1: peers[1] }, directory: directory + '/raft', store });
      await db.put('zoë', 'here');
      assert.equal(await db.get('zoë'), 'here');
      await db.close();
      await store.close();`,
  },
  'raft/abstract-level': {
    needsTicks: true,
    imports: `import { ReplicatedLevel } from '@kontiki/raft/abstract-level';`,
    body: `
      const store = new Level(directory + '/store');
      const db = new ReplicatedLevel({ id: 1n, peers: { 1: peers[1] }, directory: directory + '/raft', store, exclusive: true });
      await db.sublevel('users').put('zoë', 'here');
      assert.equal(String(await db.iterator().all()), '!users!zoë,here');
      await db.close();`,
  },
  wal: {
    imports: `import { Wal, WalError } from '@kontiki/wal';`,
    body: `
      const options = { fileSystem, clock, directory: directory + '/wal', lock: true, head: () => [] };
      await assert.rejects(Wal.open(options), WalError);
      const first = await Wal.create(options);
      await first.append([{ type: 2, data: Buffer.from('café') }], { sync: true, nextPosition: 1 });
      await first.close();
      const { wal, records } = await Wal.open(options);
      let text = '';
      for await (const { data } of records) text += Buffer.from(data);
      assert.equal(text, 'café');
      await wal.close();`,
  },
  mvcc: {
    imports: `
      import { MvccStore, single } from '@kontiki/mvcc';
      import { openFileBackend } from '@kontiki/mvcc/files';
      import { openLevelBackend } from '@kontiki/mvcc/level';`,
    body: `
      const inFiles = () => openFileBackend({ fileSystem, clock, directory: directory + '/files' });
      const db = new Level(directory + '/store');
      for (const [open, version] of [[inFiles, 1], [inFiles, 2], [() => openLevelBackend({ db }), 1]]) {
        const backend = await open();
        const store = await MvccStore.open({ backend, clock });
        store.put('shop', Buffer.from('open'));
        assert.equal(store.range(single('shop')).kvs[0].version, version);
        await store.close();
        await backend.close();
      }
      await db.close();`,
  },
  lease: {
    imports: `import { LeaseTable, Lessor } from '@kontiki/lease';`,
    body: `
      const table = new LeaseTable();
      const lessor = new Lessor({ table, clock, onExpired: async (id) => void table.revoke(id) });
      lessor.promote(0);
      table.grant(1n, 2, clock.monotonic());
      table.grant(2n, 600, clock.monotonic());
      await pass(3500);
      assert.deepEqual([table.has(1n), table.has(2n)], [false, true]);
      await lessor.stop();`,
  },
  auth: {
    imports: `import { AuthError } from '@kontiki/auth'; import { BcryptPasswords, JwtTokens } from '@kontiki/auth/node';`,
    body: `
      const passwords = new BcryptPasswords({ cost: 4 });
      const hash = await passwords.hash('right');
      assert.deepEqual([await passwords.verify('right', hash), await passwords.verify('wrong', hash)], [true, false]);
      await passwords.close();
      const tokens = new JwtTokens({ clock, algorithm: 'HS256', privateKey: 'secret' });
      assert.equal((await tokens.identify(await tokens.issue({ user: 'zoë', revision: 1 }))).user, 'zoë');
      await assert.rejects(tokens.identify('invalid'), AuthError);`,
  },
  client: {
    imports: `import { createClient } from '@kontiki/client'; import { memoryEtcd } from '@kontiki/client/testing';`,
    body: `
      const client = createClient({ endpoints: 'memory', transport: memoryEtcd().connect });
      await client.put('short', 'here', { ttl: '2s' });
      await client.put('long', 'here', { ttl: '600s' });
      const watch = client.watch({ prefix: 'short' });
      await watch.ready();
      await pass(3500);
      assert.deepEqual([await client.get('short'), (await client.get('long')).value], [undefined, 'here']);
      assert.equal((await watch[Symbol.asyncIterator]().next()).value.type, 'delete');
      await client.close();`,
  },
};
