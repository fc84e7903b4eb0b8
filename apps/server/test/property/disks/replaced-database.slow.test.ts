/** A snapshot that was copied over `member/snap/db` becomes the database if the log beside it is of its cluster and history. */
import { createHash } from 'node:crypto';
import { dataDirPaths } from '@kontiki/datadir';
import { verifyFiles } from '@kontiki/datadir/testing';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { OPTIONS, start, startAndStop, time } from '@kontiki-tools/sim';
import { beforeAll, expect, it } from 'vitest';
import type { ServerOptions } from '../../../src/config/options.js';
import { copyAtOnce, type Files, putOver } from './copy-files.js';
import { exportSnapshot, INTERRUPTIONS, interrupt, photograph } from './disk-states.js';
import { put } from './requests.js';

const DB = '/data/member/snap/db';
const options = { ...OPTIONS, member: { ...OPTIONS.member, snapshotEveryEntries: 8, maxWalFiles: 0 } };

/** The files of a stopped member, and a snapshot from just before the stop. */
interface Moment {
  readonly files: Files;
  readonly snapshot: Uint8Array;
}

async function run(disk: MemoryFileSystem, writes: number, given: ServerOptions = options): Promise<Moment> {
  const member = await start(disk, given);
  for (let i = 0; i < writes; i++) await time.until(put(member, `k${i}`, 'x'.repeat(200)), 'a write');
  const snapshot = await exportSnapshot(member);
  await time.until(member.stop(), 'a stop');
  return { files: copyAtOnce(disk), snapshot };
}

/** At revision 11, and later at 31. */
let early: Moment;
let late: Moment;

beforeAll(async () => {
  const disk = new MemoryFileSystem();
  [early, late] = [await run(disk, 10), await run(disk, 20)];
});

async function diskWith(files: Files, database: Uint8Array): Promise<MemoryFileSystem> {
  const disk = new MemoryFileSystem();
  await putOver(disk, new Map([...files, [DB, database]]));
  return disk;
}

async function revisionOn(disk: MemoryFileSystem, given: ServerOptions = options): Promise<number> {
  const member = await start(disk, given);
  const { revision } = member.store;
  await time.until(put(member, 'k', 'v'), 'a write');
  await time.until(member.stop(), 'a stop');
  return revision;
}

const withChecksum = (bytes: Uint8Array): Buffer => Buffer.concat([bytes, createHash('sha256').update(bytes).digest()]);
const verify = (disk: MemoryFileSystem) => verifyFiles(disk, dataDirPaths('/data', undefined), {});

it.each([
  ['its own last snapshot', () => diskWith(late.files, withChecksum(late.snapshot))],
  ['a snapshot from before the last marks of the log', () => diskWith(late.files, early.snapshot)],
  ['a snapshot that is ahead of the log', () => diskWith(early.files, withChecksum(late.snapshot))],
  ['the log alone', () => diskWith(new Map([...late.files].filter(([p]) => p.endsWith('.wal'))), early.snapshot)],
])('starts with %s', async (_, create) => {
  const disk = await create();
  expect((await verify(disk)).findings).toMatchObject([{ severity: 'repairable' }]);
  expect([await revisionOn(disk), await revisionOn(disk)]).toEqual([31, 32]);
  const forced = { ...options, clustering: { ...options.clustering, forceNewCluster: true } };
  expect(await revisionOn(await create(), forced)).toBe(31);
});

it.each(INTERRUPTIONS)('a %s at any moment costs nothing, and the old database is kept', async (how) => {
  const old = [...early.files].filter(([path]) => path.includes('/kontiki-db/'));
  let end = 1;
  for (let isDone = false; !isDone; end++) {
    const disk = await diskWith(early.files, late.snapshot);
    const left = (await interrupt(disk, how, end, () => startAndStop(disk, options)))!;
    isDone = (await left.exists('/data/member/wal/etcd')) && !(await left.exists('/data/member/wal/etcd.tmp'));
    expect([end, await revisionOn(left)]).toEqual([end, 31]);
    for (const [path, bytes] of old) expect(left.contents(path.replace('/snap/', '/snap/etcd/'))).toEqual(bytes);
  }
  expect(end).toBeGreaterThan(30);
});

async function expectRefusal(files: Files, database: Uint8Array, reason: string): Promise<void> {
  const disk = await diskWith(files, database);
  const before = photograph(disk);
  await expect(start(disk, options)).rejects.toThrow(new RegExp(`${reason}.*remove that file.*member rebuild`));
  expect(photograph(disk)).toEqual(before);
  expect((await verify(disk)).findings).toMatchObject([{ severity: 'damaged' }]);
}

it('refuses a snapshot of another cluster', async () => {
  const other = { ...options, clustering: { ...options.clustering, initialClusterToken: 'other' } };
  await expectRefusal(late.files, (await run(new MemoryFileSystem(), 10, other)).snapshot, 'is no member in the file');
});

it.each([15, 40])('refuses a snapshot of another history with the same ids, after %i writes', async (writes) => {
  await expectRefusal(late.files, (await run(new MemoryFileSystem(), writes)).snapshot, 'not of the history');
});

it('refuses a snapshot whose checksum is wrong', async () => {
  await expectRefusal(late.files, withChecksum(late.snapshot).fill(1, late.snapshot.length), 'cannot read');
});

it('refuses a snapshot if the entries after it are gone', async () => {
  const disk = await diskWith(early.files, late.snapshot);
  await startAndStop(disk, options);
  await expectRefusal(copyAtOnce(disk), early.snapshot, 'no longer has all entries');
});
