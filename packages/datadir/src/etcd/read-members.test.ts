import { encodeMemberChange, type Member, type MemberChange, Membership } from '@kontiki/cluster';
import type { ConfState, Entry } from '@kontiki/raft';
import { encodeChange } from '@kontiki/raft/internal';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeRequest } from '../log/request.js';
import { MembersTable } from '../tables/members.js';
import { MetaTable } from '../tables/meta.js';
import { correctMembers, type MembersHistory, readMembers } from './read-members.js';
import { SmallTables } from './small-tables.js';
import { encodeV2Store } from './v2-store.js';

type Event = MemberChange | { readonly kind: 'publish'; readonly id: bigint; readonly name: string };

const added = (id: bigint, isLearner = false): Member => ({
  id,
  peerUrls: [`http://peer${id}`],
  isLearner,
  name: '',
  clientUrls: [],
});
const started = (id: bigint, name = `m${id}`): Member => ({ ...added(id), name, clientUrls: [`http://${name}`] });
const storeOf = (members: readonly Member[], removed: readonly bigint[] = []): Uint8Array =>
  encodeV2Store({ members, removed, clusterVersion: '3.5.0' });

function entryOf(event: Event, index: number): Entry {
  if (event.kind !== 'publish') {
    return { index, term: 1, kind: 'change', data: encodeChange(encodeMemberChange(1n, event)) };
  }
  const memberAttributes = { name: event.name, clientUrls: [`http://${event.name}`] };
  const data = encodeRequest({ clusterMemberAttrSet: { memberID: event.id, memberAttributes } });
  return { index, term: 1, kind: 'normal', data };
}

function confStateOf(members: readonly Member[]): ConfState {
  const ids = (isLearner: boolean): bigint[] => members.filter((m) => m.isLearner === isLearner).map(({ id }) => id);
  return { voters: ids(false), learners: ids(true) };
}

function tablesOf(members: readonly Member[], more: { confState?: ConfState; version?: string } = {}): SmallTables {
  const tables = new SmallTables();
  const meta = new MetaTable(tables);
  for (const member of members) new MembersTable(tables).saveMember(member);
  meta.saveApplied({ index: 100, term: 1 });
  if (more.confState !== undefined) meta.saveConfState(more.confState);
  if (more.version !== undefined) meta.saveStorageVersion(more.version);
  return tables;
}

async function corrected(tables: SmallTables, history: MembersHistory): Promise<unknown> {
  const found = await readMembers(tables, history);
  await correctMembers(tables, found);
  const { members, removed } = await new MembersTable(tables).load();
  return { members, removed, confState: found.confState };
}

const ids = fc.bigInt({ min: 2n, max: 6n });
const events = fc.oneof(
  fc.tuple(ids, fc.boolean()).map(([id, isLearner]): Event => ({ kind: 'add', member: added(id, isLearner) })),
  fc.tuple(fc.constantFrom('promote', 'remove'), ids).map(([kind, id]): Event => ({ kind, id })),
  fc.tuple(ids, fc.nat(2)).map(([id, n]): Event => ({ kind: 'update', id, peerUrls: [`http://moved${n}`] })),
  fc.tuple(ids, fc.nat(2)).map(([id, n]): Event => ({ kind: 'publish', id, name: `name${n}` })),
);

it('finds the members that etcd had, whatever its table missed and wherever the snapshot and the applied index are', async () => {
  const histories = fc.array(events, { maxLength: 40, size: 'max' });
  await fc.assert(
    fc.property(histories, fc.nat(), fc.nat(), fc.boolean(), async (generated, a, b, isTableComplete) => {
      const all: Event[] = [{ kind: 'add', member: added(1n) }, ...generated];
      const [snapshotAt, applied] = [a, b].map((n) => n % (all.length + 1)).sort((x, y) => x - y) as [number, number];
      const tables = tablesOf([], isTableComplete ? { version: '3.6.0' } : {});
      const table = new MembersTable(tables);
      const written = new Set<bigint>();
      const etcd = new Membership(
        1n,
        {
          saveMember(member) {
            if (isTableComplete || !written.has(member.id)) table.saveMember(member);
            written.add(member.id);
          },
          removeMember: (id) => table.removeMember(id),
          saveClusterVersion() {},
          saveDowngrade() {},
        },
        { members: [], removed: [], clusterVersion: undefined },
      );
      const removed = (): bigint[] => [2n, 3n, 4n, 5n, 6n].filter((id) => etcd.isRemoved(id));
      let snapshot = { confState: confStateOf([]), v2Store: storeOf([]) };
      // An id has the time of its addition in it, so that of a rejected addition does not come again.
      const rejected = new Set<bigint>();
      for (const [i, event] of all.slice(0, applied).entries()) {
        if (event.kind === 'add' && rejected.has(event.member.id)) all[i] = { kind: 'promote', id: event.member.id };
        else if (event.kind === 'publish') etcd.setAttributes(event.id, event.name, [`http://${event.name}`]);
        else if (etcd.rejectionOf(event) === undefined) etcd.apply(event);
        else if (event.kind === 'add' && !written.has(event.member.id)) rejected.add(event.member.id);
        if (i + 1 === snapshotAt)
          snapshot = { confState: confStateOf(etcd.list()), v2Store: storeOf(etcd.list(), removed()) };
      }
      new MetaTable(tables).saveApplied({ index: applied, term: 1 });
      const entries = all.map((event, i) => entryOf(event, i + 1)).slice(snapshotAt);
      expect(await corrected(tables, { ...snapshot, entries })).toEqual({
        members: etcd.list(),
        removed: removed(),
        confState: confStateOf(etcd.list()),
      });
    }),
    { numRuns: 500 },
  );
});

it.each([undefined, '3.6.0'])(
  'members of the cluster before a restore get no vote; storage version %s',
  async (version) => {
    const old = { confState: { voters: [1n, 2n, 3n], learners: [] }, ...(version && { version }) };
    const tables = tablesOf([started(1n), started(2n), started(7n)], old);
    const confState = { voters: [7n], learners: [] };
    expect(await corrected(tables, { confState, entries: [] })).toEqual({
      members: [started(7n)],
      removed: [],
      confState,
    });
  },
);

it('a member that only the v2 store has is kept, also if a restore has given it the id of a removed one', async () => {
  const tables = tablesOf([]);
  new MembersTable(tables).removeMember(1n);
  const confState = { voters: [1n], learners: [] };
  const history = { confState, v2Store: storeOf([started(1n)]), entries: [] };
  expect(await corrected(tables, history)).toEqual({ members: [started(1n)], removed: [], confState });
});

it('from 3.6 on the table wins over the v2 store, which only gives what the table has lost', async () => {
  const moved = { ...started(1n, 'new'), peerUrls: ['http://moved'] };
  const tables = tablesOf([moved, added(2n, true)], { version: '3.6.0' });
  const history = {
    confState: { voters: [1n, 2n], learners: [] },
    v2Store: storeOf([started(1n), started(2n)]),
    entries: [],
  };
  expect(await corrected(tables, history)).toMatchObject({ members: [moved, started(2n)] });
});

it('a learner whose peer URL was updated stays one, though etcd 3.5 lists it as a voter', async () => {
  const confState = { voters: [1n], learners: [2n] };
  const history = { confState, v2Store: storeOf([started(1n), started(2n)]), entries: [] };
  expect(await corrected(tablesOf([started(1n), started(2n)]), history)).toMatchObject({ confState });
});

it.each(['', 'null', '{"Root":{}}', '{"Root":{"Children":{"0":{"Children":{"members":{"Children":{"x":{}}}}}}}}'])(
  'without a log and with the v2 store %j the table is used, with the promotions of the stored configuration',
  async (text) => {
    const confState = { voters: [1n, 2n], learners: [] };
    const history = { confState: undefined, v2Store: new TextEncoder().encode(text), entries: [] };
    const found = await corrected(tablesOf([started(1n), added(2n, true)], { confState }), history);
    expect(found).toEqual({ members: [started(1n), added(2n)], removed: [], confState });
  },
);
