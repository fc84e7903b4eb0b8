/**
 * The conversion of an etcd member's directory, interrupted at every change of its disk: the next start has everything that etcd had, and etcd's
 * files are kept as they were.
 */
import { createHash } from 'node:crypto';
import type { MvccError } from '@kontiki/mvcc';
import { readFileBackend } from '@kontiki/mvcc/files';
import { toLatin1 } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { OPTIONS, start, startAndStop, time, withWal } from '@kontiki-tools/sim';
import { beforeAll, describe, expect, it } from 'vitest';
import type { ServerOptions } from '../../../src/config/options.js';
import { exportSnapshot, INTERRUPTIONS, interrupt, photograph } from './disk-states.js';
import { Promises } from './promises.js';
import { put } from './requests.js';

const promises = new Promises();
/** What a stopped etcd member left: by path, as the default flags have it. */
const etcdFiles = new Map<string, Uint8Array>();

/** Our log has etcd's format, and so has a snapshot: together they are the directory of a member whose log is ahead of its database. */
beforeAll(async () => {
  const disk = new MemoryFileSystem();
  const options = { ...OPTIONS, member: { ...OPTIONS.member, snapshotEveryEntries: 1000 } };
  const member = await start(disk, options);
  for (let i = 0; i < 60; i++) {
    const [key, value] = [`k${i % 20}`, `v${i}`];
    promises.acknowledged(key, value, await time.until(put(member, key, `${value} ${'x'.repeat(60)}`), 'a write'));
    if (i !== 40) continue;
    etcdFiles.set('/snap/db', await exportSnapshot(member));
  }
  await time.until(member.stop(), 'a stop');
  for (const path of disk.paths()) {
    if (path.endsWith('.wal'))
      etcdFiles.set(path.replace('/data/member', '').replace('.kontiki', ''), disk.contents(path));
  }
});

/** @param wal  where the log is */
function etcdDisk(wal: string): MemoryFileSystem {
  const disk = new MemoryFileSystem();
  for (const [path, bytes] of etcdFiles) {
    disk.alter(path.startsWith('/wal/') ? path.replace('/wal', wal) : `/data/member${path}`, () => bytes);
  }
  return disk;
}

/** What etcd's files are now. */
function kept(disk: MemoryFileSystem, ...directories: readonly string[]): string[] {
  return disk.paths().flatMap((path) => {
    const directory = directories.find((one) => path.startsWith(`${one}/`));
    return directory === undefined ? [] : [`${path.slice(path.lastIndexOf('/') + 1)} ${toLatin1(disk.contents(path))}`];
  });
}

const LAYOUTS: Readonly<Record<string, { options: ServerOptions; wal: string }>> = {
  'the log in the data directory': { options: OPTIONS, wal: '/data/member/wal' },
  'a log of its own': { options: withWal('/log/'), wal: '/log' },
};

async function expectAllData(disk: MemoryFileSystem, options: ServerOptions): Promise<void> {
  const member = await start(disk, options);
  expect([promises.checkHistory(member.store), member.store.revision]).toEqual([undefined, 61]);
  await time.until(member.stop(), 'a stop');
}

for (const [name, { options, wal }] of Object.entries(LAYOUTS)) {
  it.each(INTERRUPTIONS)(`a %s at any moment costs nothing, also a second one, with ${name}`, async (how) => {
    const original = [...etcdFiles].map(
      ([path, bytes]) => `${path.slice(path.lastIndexOf('/') + 1)} ${toLatin1(bytes)}`,
    );
    let end = 1;
    for (let isConverted = false; !isConverted; end++) {
      const disk = etcdDisk(wal);
      const once = (await interrupt(disk, how, end, () => startAndStop(disk, options)))!;
      isConverted = (await once.exists(`${wal}/etcd`)) && !(await once.exists(`${wal}/etcd.tmp`));
      const left = (await interrupt(once, how, 1 + ((end * 7) % 23), () => startAndStop(once, options))) ?? once;
      await expectAllData(left, options);
      expect([end, kept(left, '/data/member/snap/etcd', `${wal}/etcd`).sort()]).toEqual([end, original.sort()]);
      expect(left.paths().filter((path) => /\.tmp|\.new/.test(path))).toEqual([]);
      expect(await left.list('/data')).toEqual(['member']);
    }
    expect(end).toBeGreaterThan(30);
  });
}

/** The disk when the process is killed before the first rename of this path. */
async function killedBefore(
  renamed: string,
  { options, wal } = LAYOUTS['a log of its own']!,
): Promise<MemoryFileSystem> {
  const disk = etcdDisk(wal);
  let left: MemoryFileSystem | undefined;
  disk.before = ({ kind, path }) => {
    if (kind === 'rename' && path.replace('//', '/') === renamed) left = disk.restart();
  };
  await expect(startAndStop(disk, options)).rejects.toThrow();
  return left!;
}

describe('after an interrupted conversion', () => {
  it('nothing is changed if etcd has made a new database since', async () => {
    const disk = await killedBefore('/data/member/snap/etcd-db.tmp/new');
    disk.alter('/data/member/snap/db', () => new Uint8Array(4096));
    const before = photograph(disk);
    await expect(start(disk, withWal('/log'))).rejects.toThrow('there is a new /data/member/snap/db since');
    expect(photograph(disk)).toEqual(before);
  });

  it('the log is neither lost nor replaced if the database is gone', async () => {
    const disk = await killedBefore('/log/etcd.tmp/new');
    await disk.rename('/data/member', '/elsewhere');
    const before = photograph(disk);
    await expect(start(disk, withWal('/log'))).rejects.toThrow('has the log of an interrupted conversion');
    expect(photograph(disk)).toEqual(before);
  });

  it('of an earlier release, the switch is completed or begun again', async () => {
    const converted = etcdDisk('/data/member/wal');
    await startAndStop(converted, OPTIONS);
    for (const isDecided of [true, false]) {
      const disk = etcdDisk('/data/member/wal');
      for (const path of converted.paths().filter((one) => !one.includes('/etcd/'))) {
        disk.alter(path.replace('/member/', '/member.new/'), () => converted.contents(path));
      }
      if (isDecided) await disk.rename('/data/member', '/data/member.etcd');
      await expectAllData(disk, OPTIONS);
      expect(await disk.list('/data')).toEqual(isDecided ? ['member', 'member.etcd'] : ['member']);
    }
  });

  it.each([
    '/data/member.tmp',
    '/data/member.etcd',
    '/data/member/snap/etcd',
    '/data/member/wal/etcd',
    '/data/member/wal/replaced',
  ])('no cluster is founded beside %s', async (leftover) => {
    const disk = new MemoryFileSystem();
    disk.alter(`${leftover}/db`, () => new Uint8Array(1));
    await expect(start(disk)).rejects.toThrow(`${leftover} is left from the conversion`);
    expect(disk.paths()).toEqual([`${leftover}/db`]);
  });
});

/** Does what the error asks for if the end of a database without a log is torn. */
async function cutTornEnd(disk: MemoryFileSystem): Promise<void> {
  const directory = '/data/member/snap/kontiki-db';
  if (!disk.paths().includes(`${directory}/00000001.kvs`)) return;
  await readFileBackend({ fileSystem: disk, directory }).catch(({ file, message }: MvccError) => {
    disk.alter(file!, (bytes) => bytes.slice(0, Number(/truncate -s (\d+)/.exec(message)![1])));
  });
}

describe('a database without a log', () => {
  const other = { ...OPTIONS, clustering: { ...OPTIONS.clustering, initialClusterToken: 'other' } };
  const forced = { ...other, clustering: { ...other.clustering, forceNewCluster: true } };
  const withChecksum = (): MemoryFileSystem => {
    const disk = new MemoryFileSystem();
    const database = etcdFiles.get('/snap/db')!;
    disk.alter('/data/member/snap/db', () => Buffer.concat([database, createHash('sha256').update(database).digest()]));
    return disk;
  };

  it.each(INTERRUPTIONS)('founds a cluster of one with --force-new-cluster, also after a %s', async (how) => {
    for (let end = 1, isInterrupted = true; isInterrupted; end++) {
      const disk = withChecksum();
      const left = await interrupt(disk, how, end, () => startAndStop(disk, forced));
      isInterrupted = left !== undefined;
      if (left !== undefined) await cutTornEnd(left);
      // Without the flag it has its data, or does not start.
      const unforced = await start(left ?? disk, other).catch((error: Error) => {
        expect(error.message).toContain('--force-new-cluster');
      });
      const member = unforced ?? (await start(left ?? disk, forced));
      expect(member.store.revision).toBe(1_000_000_042);
      expect(member.membership.list().map(({ id }) => id)).toEqual([member.consensus.memberId]);
      await time.until(put(member, 'k', 'v'), 'a write');
      await time.until(member.stop(), 'a stop');
    }
  });

  it('is refused if the flag is left over from an earlier force, until its record is deleted', async () => {
    const disk = withChecksum();
    await startAndStop(disk, forced);
    await disk.rename('/data/member/wal', '/unmounted');
    const refusal = await start(disk, forced).then(String, String);
    await disk.remove(/has acted already.* delete (\S+),/.exec(refusal)![1]!);
    const member = await start(disk, forced);
    expect(member.store.revision).toBe(2_000_000_042);
    await time.until(member.stop(), 'a stop');
  });

  it('is not taken for the corrupt one that it replaces', async () => {
    const disk = withChecksum();
    disk.alter('/data/member/snap/corrupt', () => new Uint8Array(0));
    await startAndStop(disk, forced);
    expect(await disk.list('/data/member/snap')).toEqual(['etcd', 'forced.json', 'kontiki-db', 'kontiki-place']);
  });

  it('is refused if its checksum is wrong', async () => {
    const disk = withChecksum();
    disk.alter('/data/member/snap/db', (bytes) => bytes.fill(1, bytes.length - 4));
    await expect(start(disk, forced)).rejects.toThrow('Use another snapshot');
  });

  it('may be a copy of a database of Kontiki, but not one with a damaged end or a snapshot in it', async () => {
    const disk = etcdDisk('/data/member/wal');
    await expectAllData(disk, OPTIONS);
    await disk.rename('/data/member/wal', '/lost');
    disk.alter('/data/member/snap/kontiki-db/snapshot.db', () => new Uint8Array(1));
    await expect(start(disk, forced)).rejects.toThrow('snapshot.db is not a part of the database');
    await disk.remove('/data/member/snap/kontiki-db/snapshot.db');
    const last = disk.paths().findLast((path) => path.endsWith('.kvs'))!;
    disk.alter(last, (bytes) => Uint8Array.of(...bytes, 1));
    await expect(start(disk, forced)).rejects.toThrow(`${last} is damaged or incomplete`);
    await cutTornEnd(disk);
    await expectAllData(disk, { ...forced, clustering: { ...forced.clustering, forceBumpAmount: 0 } });
  });
});

it('the database of a snapshot is named kontiki-db again when the member stops', async () => {
  const disk = etcdDisk('/data/member/wal');
  await startAndStop(disk, OPTIONS);
  await disk.rename('/data/member/snap/kontiki-db', '/data/member/snap/kontiki-db-0000000000000000');
  await startAndStop(disk, OPTIONS);
  expect(await disk.list('/data/member/snap')).toEqual(['etcd', 'kontiki-db', 'kontiki-place']);
  await expectAllData(disk, OPTIONS);
});

it('a full disk, or a corrupt file, ends the start and leaves everything as it was', async () => {
  const damages: Readonly<Record<string, (disk: MemoryFileSystem) => void>> = {
    'there is no space': (disk) => {
      disk.capacityBytes = [...etcdFiles.values()].reduce((sum, { length }) => sum + length, 5000);
    },
    'member/snap/db': (disk) =>
      disk.alter('/data/member/snap/db', (bytes) => bytes.fill(0xff, 2 * 4096, 2 * 4096 + 16)),
    // The freelist is the last page. Copying the records does not read it.
    'it says that it is page': (disk) =>
      disk.alter('/data/member/snap/db', (bytes) => {
        const at = bytes.length - (bytes.length % 4096) - 4096;
        return bytes.fill(1, at, at + 2);
      }),
    '0000000000000000-0000000000000000.wal': (disk) =>
      disk.alter('/data/member/wal/0000000000000000-0000000000000000.wal', (bytes) => bytes.fill(7, 300, 310)),
  };
  for (const [text, damage] of Object.entries(damages)) {
    const disk = etcdDisk('/data/member/wal');
    damage(disk);
    const before = photograph(disk);
    const error = await start(disk).then(
      () => undefined,
      (thrown: unknown) => thrown,
    );
    expect(error).toMatchObject({ name: 'DataDirError', message: expect.stringContaining('othing was changed') });
    expect(`${error} ${(error as Error).cause}`).toContain(text);
    expect(photograph(disk)).toEqual(before);
  }
});
