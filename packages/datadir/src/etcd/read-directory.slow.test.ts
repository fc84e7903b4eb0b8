import { DatabaseWriter, fileSink } from '@kontiki/bbolt';
import { encodeMemberChange } from '@kontiki/cluster';
import { etcdserver } from '@kontiki/proto';
import type { Entry } from '@kontiki/raft';
import { encodeChange } from '@kontiki/raft/internal';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { beforeEach, expect, it } from 'vitest';
import { createRaftLog, type RecoveredRaftLog } from '../log/raft-log.js';
import { isRemovedMember, openEtcdDirectory, openForConversion } from './read-directory.js';

const DIRECTORIES = { wal: '/etcd/member/wal', snap: '/etcd/member/snap' };
const encoder = new TextEncoder();
const SELF = 0xabcn;

let disk: MemoryFileSystem;
beforeEach(() => {
  disk = new MemoryFileSystem();
});

/** @param rows  of the tables `meta`, `cluster` and `members_removed`, by `table/key` */
async function writeDatabase(
  name: string,
  applied: number,
  rows: Readonly<Record<string, string>> = {},
): Promise<void> {
  await disk.makeDirectory(DIRECTORIES.snap);
  const file = await disk.open(`${DIRECTORIES.snap}/${name}`, 'create');
  const writer = new DatabaseWriter(fileSink(file));
  const number = (value: number): string => String.fromCharCode(0, 0, 0, 0, 0, 0, value >> 8, value & 0xff);
  const all = { 'meta/consistent_index': number(applied), 'meta/term': number(2), ...rows };
  for (const table of ['cluster', 'members_removed', 'meta']) {
    const records = Object.entries(all)
      .filter(([path, value]) => path.startsWith(`${table}/`) && value !== '')
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([path, value]) => [encoder.encode(path.slice(table.length + 1)), encoder.encode(value)] as const);
    await writer.bucket(encoder.encode(table), [records]);
  }
  await writer.finish();
  await file.close();
}

async function writeLog(content: Partial<RecoveredRaftLog> = {}): Promise<void> {
  const entries = Array.from({ length: 10 }, (_, i): Entry => {
    return { index: 21 + i, term: 2, kind: 'normal', data: new Uint8Array(3) };
  });
  await createRaftLog(
    { fileSystem: disk, clock: new ManualClock(), directory: DIRECTORIES.wal, suffix: '.wal' },
    {
      metadata: { nodeId: SELF, clusterId: 5n },
      snapshot: { index: 20, term: 2, confState: { voters: [SELF], learners: [] } },
      entries,
      hardState: { term: 2, vote: SELF, commit: 30 },
      ...content,
    },
  );
}

it('a snapshot that etcd had received, but not installed, is the database', async () => {
  await writeLog();
  await writeDatabase('db', 7);
  await expect(openEtcdDirectory(disk, DIRECTORIES)).rejects.toThrow('the database has applied entry 7');
  await writeDatabase('0000000000000014.snap.db', 20);
  const { database } = await openEtcdDirectory(disk, DIRECTORIES);
  expect(database.path).toBe(`${DIRECTORIES.snap}/0000000000000014.snap.db`);
});

it('a database that belongs to the log is used, though there is a received one', async () => {
  await writeLog();
  await writeDatabase('db', 25);
  await writeDatabase('0000000000000014.snap.db', 20);
  expect((await openEtcdDirectory(disk, DIRECTORIES)).database.path).toBe(`${DIRECTORIES.snap}/db`);
});

it.each([
  ['newer than this program', { 'meta/storageVersion': '3.8.0' }],
  ['lower than determined cluster version', { 'cluster/clusterVersion': '3.8.0' }],
  ['etcd 3.4 or older', { 'meta/term': '' }],
])('an etcd that is too old or too new is named: %s', async (text, rows) => {
  await writeLog();
  await writeDatabase('db', 25, rows);
  await expect(openEtcdDirectory(disk, DIRECTORIES)).rejects.toThrow(text);
});

it.each([
  [24, 20],
  [26, 26],
  [30, 30],
])('with %i as the applied index, the converted log of long entries begins behind %i', async (applied, base) => {
  const entries = Array.from(
    { length: 10 },
    (_, i): Entry => ({ index: 21 + i, term: 2, kind: 'normal', data: new Uint8Array(2_000_000) }),
  );
  await writeLog({ entries });
  await writeDatabase('db', applied);
  const { kept } = await openForConversion(disk, DIRECTORIES);
  expect(kept.snapshot).toMatchObject({ index: base, term: 2, confState: { voters: [SELF] } });
  const outline = ({ index, data }: Entry) => [index, data.length];
  expect(kept.entries.map(outline)).toEqual(entries.slice(base - 20).map(outline));
});

it('a log that is elsewhere is asked for', async () => {
  await writeDatabase('db', 25);
  await expect(openEtcdDirectory(disk, DIRECTORIES)).rejects.toThrow('--wal-dir');
});

it('a removed member is told by its database, or by an entry that was committed and not applied', async () => {
  const removal = { kind: 'change', data: encodeChange(encodeMemberChange(1n, { kind: 'remove', id: SELF })) } as const;
  const isRemoved = async (applied: number, commit: number, rows = {}): Promise<boolean> => {
    disk = new MemoryFileSystem();
    const entries = [21, 22, 23].map(
      (index): Entry => ({ index, term: 2, ...(index === 23 ? removal : { kind: 'normal', data: new Uint8Array() }) }),
    );
    await writeLog({ entries, hardState: { term: 2, vote: 0n, commit } });
    await writeDatabase('db', applied, rows);
    return isRemovedMember(await openEtcdDirectory(disk, DIRECTORIES));
  };
  expect(await isRemoved(22, 23)).toBe(true);
  expect(await isRemoved(22, 22)).toBe(false);
  expect(await isRemoved(23, 23, { 'members_removed/abc': 'removed' })).toBe(true);
  // The tools of etcd 3.4 kept the removed members in a restore, which gives the same id to the same URL.
  expect(await isRemoved(22, 22, { 'members_removed/abc': 'removed' })).toBe(false);
  expect(await isRemoved(22, 22, { 'members_removed/abd': 'removed' })).toBe(false);
});

it.each([
  ['PUT', '/1/key', '/1/key'],
  ['QGET', '/1/key', undefined],
  ['PUT', '/0/version', undefined],
])('the v2 data of a log that ends with %s %s is %s', async (Method, Path, found) => {
  // A write must also be found in a log that is too large to be kept in memory.
  const request = etcdserver.Request.encode(etcdserver.Request.fromPartial({ ID: 1n, Method, Path })).finish();
  const entries = Array.from(
    { length: 10 },
    (_, i): Entry => ({
      index: 21 + i,
      term: 2,
      kind: 'normal',
      data: i === 9 ? request : new Uint8Array(found === undefined ? 3 : 1_000_000),
    }),
  );
  await writeLog({ entries });
  await writeDatabase('db', 30);
  expect((await openForConversion(disk, DIRECTORIES)).v2Path).toBe(found);
});

it('a member without its log is advised a rebuild before a new cluster', async () => {
  await writeDatabase('db', 25);
  await expect(openEtcdDirectory(disk, DIRECTORIES)).rejects.toThrow(/member rebuild.*Only if.*--force-new-cluster/);
});
