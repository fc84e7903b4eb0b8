import { createHash } from 'node:crypto';
import { DatabaseReader, DatabaseWriter, fileSource, type Records } from '@kontiki/bbolt';
import { MemoryPages } from '@kontiki/bbolt/testing';
import { kv, lease, rpc } from '@kontiki/proto';
import { EMPTY, type File } from '@kontiki/std';

/** A version of a key, or its deletion if `version` is 0. Without a key: the row that bumps the revision. */
export interface Version {
  readonly key: string;
  readonly value: string;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: bigint;
}

/** All that a cluster has at one moment. It is never changed. */
export interface ClusterState {
  readonly clusterId: bigint;
  readonly revision: number;
  readonly compacted: number;
  readonly history: readonly Version[];
  /** TTLs by id. */
  readonly leases: ReadonlyMap<bigint, number>;
  /** Passwords by name. */
  readonly users: ReadonlyMap<string, string>;
  /** Permissions by name. */
  readonly roles: ReadonlyMap<string, string>;
  readonly isAuthEnabled: boolean;
  readonly authRevision: number;
  readonly hasAlarm: boolean;
  /** The state from which it has come. A restore brings that along. */
  readonly previous?: ClusterState | undefined;
}

export const ALARM: rpc.AlarmMember = { memberID: 7n, alarm: rpc.AlarmType.NOSPACE };

export function emptyState(clusterId: bigint): ClusterState {
  const outside = { leases: new Map(), users: new Map(), roles: new Map(), hasAlarm: false };
  return { clusterId, revision: 1, compacted: -1, history: [], isAuthEnabled: false, authRevision: 1, ...outside };
}

/** A state and all that have led to it. */
export function lineageOf(state: ClusterState): readonly ClusterState[] {
  return state.previous === undefined ? [state] : [state, ...lineageOf(state.previous)];
}

export function keysOf(history: readonly Version[]): ReadonlyMap<string, Version> {
  const keys = new Map(history.map((version) => [version.key, version]));
  return new Map([...keys].filter(([, { version }]) => version > 0));
}

export function toKeyValue(version: Version): kv.KeyValue {
  return { ...version, key: Buffer.from(version.key), value: Buffer.from(version.value) };
}

/** What a restore has to give, in a form that can be compared. */
export interface Contents {
  readonly revision: number;
  readonly keys: string;
  /** With roles, and whether authentication is on. */
  readonly users: string;
  readonly leases: ReadonlyMap<bigint, number>;
  /** Those that have keys. */
  readonly attached: readonly bigint[];
  readonly hasAlarm: boolean;
}

const contents = new WeakMap<ClusterState, Contents>();

export function contentsOf(state: ClusterState): Contents {
  if (!contents.has(state)) contents.set(state, describe(state.revision, tablesOf(state)));
  return contents.get(state)!;
}

/** Of a database file. */
export async function readContents(file: File, bumpRevision: number): Promise<Contents> {
  const reader = await DatabaseReader.open(await fileSource(file));
  const tables: Record<string, Records[number][]> = {};
  for (const bucket of await reader.buckets()) {
    const rows: Records[number][] = [];
    for await (const records of reader.records(bucket)) rows.push(...records);
    tables[Buffer.from(bucket).toString()] = rows;
  }
  const marks = tables['meta']!.filter(([key]) => /CompactRev/.test(Buffer.from(key).toString()));
  const revisions = [...tables['key']!.map(([key]) => key), ...marks.map(([, value]) => value)];
  const revision = Math.max(1, ...revisions.map((bytes) => Number(Buffer.from(bytes).readBigUInt64BE())));
  return describe(revision - bumpRevision, tables);
}

function describe(revision: number, tables: Readonly<Record<string, Records>>): Contents {
  const keys = new Map<string, kv.KeyValue>();
  for (const [row, value] of tables['key']!.filter(([, each]) => each.length > 0)) {
    const version = kv.KeyValue.decode(value);
    if (row.length > 17) keys.delete(Buffer.from(version.key).toString());
    else keys.set(Buffer.from(version.key).toString(), version);
  }
  const lines = [...keys].map(
    ([key, { value, createRevision, modRevision, version, lease: id }]) =>
      `${key.slice(0, 12)}=${Buffer.from(value)} ${createRevision}/${modRevision}/${version} lease ${id}`,
  );
  const users = ['auth', 'authUsers', 'authRoles'].map((name) =>
    tables[name]!.map((row) => row.map((each) => Buffer.from(each).toString())),
  );
  const leases = tables['lease']!.map(([, value]) => lease.Lease.decode(value));
  return {
    revision,
    keys: lines.sort().join(', '),
    users: JSON.stringify(users),
    leases: new Map(leases.map(({ ID, TTL }) => [ID, TTL])),
    attached: [...keys.values()].map((version) => version.lease).filter((id) => id !== 0n),
    hasAlarm: tables['alarm']!.length > 0,
  };
}

const snapshots = new WeakMap<ClusterState, Promise<Uint8Array>>();

/** The file that `snapshot save` would write. */
export function snapshotOf(state: ClusterState): Promise<Uint8Array> {
  if (!snapshots.has(state)) snapshots.set(state, writeSnapshot(state));
  return snapshots.get(state)!;
}

async function writeSnapshot(state: ClusterState): Promise<Uint8Array> {
  const pages = new MemoryPages();
  const writer = new DatabaseWriter(pages);
  for (const [name, records] of Object.entries(tablesOf(state))) await writer.bucket(Buffer.from(name), [records]);
  await writer.finish();
  return Buffer.concat([pages.bytes, createHash('sha256').update(pages.bytes).digest()]);
}

function tablesOf(state: ClusterState): Readonly<Record<string, Records>> {
  const rows = (entries: Iterable<readonly [string | Uint8Array, string | Uint8Array]>): Records =>
    [...entries]
      .map(([key, value]) => [Buffer.from(key), Buffer.from(value)] as const)
      .sort(([a], [b]) => a.compare(b));
  return {
    alarm: rows(state.hasAlarm ? [[rpc.AlarmMember.encode(ALARM).finish(), EMPTY]] : []),
    auth: rows([
      ['authEnabled', Uint8Array.of(Number(state.isAuthEnabled))],
      ['authRevision', uint64(state.authRevision)],
    ]),
    authRoles: rows(state.roles),
    authUsers: rows(state.users),
    key: state.history.map((version, i, all) => {
      const row = revisionKey(
        version.modRevision,
        i - all.findIndex((each) => each.modRevision === version.modRevision),
      );
      if (version.key === '') return [row, EMPTY];
      if (version.version > 0) return [row, kv.KeyValue.encode(toKeyValue(version)).finish()];
      return [
        Buffer.concat([row, Buffer.from('t')]),
        kv.KeyValue.encode(kv.KeyValue.create({ key: Buffer.from(version.key) })).finish(),
      ];
    }),
    lease: rows(
      [...state.leases].map(([ID, TTL]) => [uint64(ID), lease.Lease.encode({ ID, TTL, RemainingTTL: 0 }).finish()]),
    ),
    meta: rows(state.compacted < 0 ? [] : [['scheduledCompactRev', revisionKey(state.compacted, 0)]]),
  };
}

function revisionKey(main: number, sub: number): Uint8Array {
  return Buffer.concat([uint64(main), Buffer.from('_'), uint64(sub)]);
}

function uint64(value: bigint | number): Uint8Array {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(BigInt(value));
  return bytes;
}
