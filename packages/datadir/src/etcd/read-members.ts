/**
 * The membership that an etcd member really had. Its table of members alone does not tell:
 *
 * - etcd 3.5 up to 3.5.19 writes a member there once, when it is added. Names, client URLs, promotions and new peer URLs reach only the v2 store.
 * - A restore with the tools of 3.4, and `--force-new-cluster`, can leave members there that raft does not count.
 * - The configuration of raft in the database is that of the old cluster after a restore.
 *
 * So the members and their roles are those of raft: the last snapshot's, changed by the applied entries. Up to 3.5 their addresses are those of the
 * v2 store, which etcd rebuilds in that way; from 3.6 on those of the table.
 */
import { decodeMemberChange, type Member, type MemberChange } from '@kontiki/cluster';
import type { Backend } from '@kontiki/mvcc';
import type { ConfState, Entry } from '@kontiki/raft';
import { decodeChange } from '@kontiki/raft/internal';
import { decodeRequest } from '../log/request.js';
import { MembersTable } from '../tables/members.js';
import { MetaTable } from '../tables/meta.js';
import { decodeV2Members } from './v2-store.js';

/** What is known about the members beside the database. */
export interface MembersHistory {
  /** Of the last snapshot; empty if the entries begin with the first. `undefined` if it is unknown. */
  readonly confState: ConfState | undefined;
  /** The v2 store of the last snapshot, if there is one. */
  readonly v2Store?: Uint8Array | undefined;
  /** The entries after the last snapshot. Those that the database has not applied are ignored. */
  readonly entries: readonly Entry[];
}

/** The membership as of the applied index. */
export interface EtcdMembers {
  readonly members: readonly Member[];
  readonly removed: readonly bigint[];
  readonly confState: ConfState;
}

type Tables = Pick<Backend, 'get' | 'put' | 'delete' | 'scan'>;

type MemberEvent = MemberChange | ({ readonly kind: 'publish' } & Pick<Member, 'id' | 'name' | 'clientUrls'>);

/** Changes nothing. */
export async function readMembers(tables: Tables, history: MembersHistory): Promise<EtcdMembers> {
  const meta = new MetaTable(tables);
  const table = await new MembersTable(tables).load();
  const stored = meta.confState();
  const applied = meta.applied().index;
  const inTable = byId(table.members);
  const v2 = decodeV2Members(history.v2Store);
  const inV2Store = byId(v2.members);
  const { confState = confStateOf(table.members) } = history;

  const replayed = new Map<bigint, Member>();
  /** Whether each member of raft's configuration is a learner. */
  const roles = rolesIn(confState);
  for (const id of roles.keys()) {
    const member = inV2Store.get(id) ?? inTable.get(id);
    if (member !== undefined) replayed.set(id, member);
  }
  const usedIds = new Set([...roles.keys(), ...v2.removed]);
  const everAdded = new Set([...inTable.keys(), ...table.removed, ...rolesIn(stored).keys()]);
  for (const entry of history.entries) {
    const event = entry.index <= applied ? eventOf(entry) : undefined;
    if (event?.kind === 'add') {
      // The log also has the additions that were rejected when they were applied.
      if (usedIds.has(event.member.id) || !everAdded.has(event.member.id)) continue;
      usedIds.add(event.member.id);
    }
    if (event !== undefined) replay(event, replayed, roles);
  }
  // A voter never becomes a learner again, so an outdated configuration cannot be wrong about that.
  for (const id of stored?.voters ?? []) if (roles.has(id)) roles.set(id, false);

  // The storage version exists since 3.6.
  const isTableUsed = meta.storageVersion() !== undefined;
  const members = [...replayed.values()].map((member): Member => {
    const row = inTable.get(member.id);
    const used = (isTableUsed ? row : undefined) ?? member;
    const { name, clientUrls } = [used, member, row].find((one) => one?.clientUrls.length) ?? used;
    return { ...row, id: member.id, peerUrls: used.peerUrls, isLearner: roles.get(member.id)!, name, clientUrls };
  });
  return {
    members,
    removed: [...new Set([...usedIds, ...table.removed])].filter((id) => !roles.has(id)),
    confState: confStateOf([...roles].map(([id, isLearner]) => ({ id, isLearner }))),
  };
}

/**
 * Makes the tables of members and of removed members say what {@link readMembers} has found.
 * @param options.keepsIdentity  only for tables that are known to be of this member's cluster
 */
export async function correctMembers(
  tables: Tables,
  { members, removed }: EtcdMembers,
  { keepsIdentity = false }: { readonly keepsIdentity?: boolean } = {},
): Promise<void> {
  const table = new MembersTable(tables);
  const before = await table.load();
  const rewritten = new Set([...before.members, ...members].map(({ id }) => id));
  for (const id of rewritten) table.forget(id);
  for (const member of members) table.saveMember(member, keepsIdentity ? before.identity : undefined);
  // The other rows of removed members stay, because they may hold a rebuild.
  for (const id of removed) if (rewritten.has(id) || !before.removed.includes(id)) table.removeMember(id);
}

function replay(event: MemberEvent, members: Map<bigint, Member>, roles: Map<bigint, boolean>): void {
  const id = event.kind === 'add' ? event.member.id : event.id;
  const member = members.get(id);
  switch (event.kind) {
    case 'add':
      members.set(id, event.member);
      roles.set(id, event.member.isLearner);
      return;
    case 'promote':
      if (roles.has(id)) roles.set(id, false);
      return;
    case 'remove':
      members.delete(id);
      roles.delete(id);
      return;
    case 'update': {
      const { peerUrls } = event;
      const isTaken = [...members.values()].some(
        (other) => other.id !== id && other.peerUrls.some((url) => peerUrls.includes(url)),
      );
      if (member !== undefined && !isTaken) members.set(id, { ...member, peerUrls });
      return;
    }
    case 'publish':
      if (member !== undefined) members.set(id, { ...member, name: event.name, clientUrls: event.clientUrls });
  }
}

export function concernsMembers(entry: Entry): boolean {
  return entry.kind !== 'normal' || eventOf(entry) !== undefined;
}

function eventOf(entry: Entry): MemberEvent | undefined {
  if (entry.kind !== 'normal') return decodeMemberChange(decodeChange(entry));
  try {
    const { memberID: id, memberAttributes } = decodeRequest(entry.data).clusterMemberAttrSet ?? {};
    if (id === undefined) return undefined;
    return { kind: 'publish', id, name: memberAttributes?.name ?? '', clientUrls: memberAttributes?.clientUrls ?? [] };
  } catch {
    // An entry that cannot be decoded concerns no member.
    return undefined;
  }
}

function rolesIn(confState: ConfState | undefined): Map<bigint, boolean> {
  const { voters = [], votersOutgoing = [], learners = [] } = confState ?? {};
  return new Map([...learners, ...voters, ...votersOutgoing].map((id) => [id, learners.includes(id)]));
}

function confStateOf(members: readonly Pick<Member, 'id' | 'isLearner'>[]): ConfState {
  const idsOf = (isLearner: boolean): bigint[] =>
    members
      .filter((member) => member.isLearner === isLearner)
      .map(({ id }) => id)
      .sort((a, b) => (a < b ? -1 : 1));
  return { voters: idsOf(false), learners: idsOf(true) };
}

function byId(members: readonly Member[]): Map<bigint, Member> {
  return new Map(members.map((member) => [member.id, member]));
}
