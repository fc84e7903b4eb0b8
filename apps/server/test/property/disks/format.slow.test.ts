/** Directories of format 1 get format 2, and of the files of two formats those count that came last. */
import { hash } from 'node:crypto';
import { dataDirPaths } from '@kontiki/datadir';
import { verifyFiles } from '@kontiki/datadir/testing';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { OPTIONS, start, startAndStop, time, withWal } from '@kontiki-tools/sim';
import { beforeAll, describe, expect, it } from 'vitest';
import { asEtcd, asFormat1, copyAtOnce, type Files, putMissing, putOver } from './copy-files.js';
import { exportSnapshot, INTERRUPTIONS, interrupt, photograph } from './disk-states.js';
import { put } from './requests.js';

const DB = '/data/member/snap/db';
const options = { ...OPTIONS, member: { ...OPTIONS.member, maxWalFiles: 3 } };
/** A stopped member at revision 41, and later at 81. */
let [early, late]: Files[] = [];
let lateSnapshot: Uint8Array;

beforeAll(async () => {
  const disk = new MemoryFileSystem();
  const run = async (): Promise<Files> => {
    const member = await start(disk, options);
    for (let i = 0; i < 40; i++) await time.until(put(member, `k${i}`, 'x'.repeat(200)), 'a write');
    lateSnapshot = await exportSnapshot(member);
    await time.until(member.stop(), 'a stop');
    return copyAtOnce(disk);
  };
  [early, late] = [await run(), await run()];
});

async function diskWith(...copies: readonly Files[]): Promise<MemoryFileSystem> {
  const disk = new MemoryFileSystem();
  for (const files of copies) await putOver(disk, files);
  for (const directory of ['snap', 'wal']) await disk.makeDirectory(`/data/member/${directory}`);
  return disk;
}

async function revisionOn(disk: MemoryFileSystem): Promise<number> {
  const member = await start(disk, options);
  const { revision } = member.store;
  await time.until(member.stop(), 'a stop');
  return revision;
}

async function expectRefusal(disk: MemoryFileSystem, text: string, given = options): Promise<void> {
  const before = photograph(disk);
  await expect(start(disk, given)).rejects.toThrow(text);
  expect(photograph(disk)).toEqual(before);
}

/** As after a snapshot of the leader. */
const withLaterName = (files: Files): Files =>
  new Map([...files].map(([path, bytes]) => [path.replace('/db/', '/db-0000000000000001/'), bytes]));

describe.each(INTERRUPTIONS)('a %s at any moment of an upgrade, also a second one, costs nothing', (how) => {
  it.each([
    ['in a directory of format 1', () => [asFormat1(early!)]],
    ['with the database of a snapshot', () => [withLaterName(asFormat1(early!))]],
    ['when format 1 was put back over format 2', () => [late!, asFormat1(early!)]],
  ])('%s', async (_, copies) => {
    let end = 1;
    for (let isUpgraded = false; !isUpgraded; end++) {
      const disk = await diskWith(...copies());
      const once = (await interrupt(disk, how, end, () => startAndStop(disk, options)))!;
      isUpgraded = !once.paths().some((path) => /snap\/(db|kontiki-upgrade)/.test(path));
      const left = (await interrupt(once, how, 1 + ((end * 7) % 11), () => startAndStop(once, options))) ?? once;
      expect([end, await revisionOn(left)]).toEqual([end, 41]);
      expect([...copyAtOnce(left).keys()].filter((path) => !path.includes('kontiki'))).toEqual([]);
    }
    expect(end).toBeGreaterThan(8);
  });
});

it('format 1 stays, with its saved index, if its keys cannot be loaded', async () => {
  const files = asFormat1(early!);
  const disk = await diskWith(files);
  // Only building the index reads the middle of a complete file.
  disk.alter(`${DB}/00000001.kvs`, (bytes) => bytes.fill(0, 1000, 2000));
  await expect(start(disk, options)).rejects.toThrow('damaged');
  expect(disk.paths().toSorted()).toEqual([...files.keys()].toSorted());
});

/** `kontikictl rollback` of 0.6.0 wrote the mark, and then renamed the database, and the log from its newest segment. */
it.each([
  ['its first database', () => asFormat1(late!)],
  ['the database of a snapshot', () => withLaterName(asFormat1(late!))],
  ['a database that it has converted from etcd', () => asEtcd(late!, lateSnapshot)],
])('a killed member with %s opens after any step of a rollback to format 1', async (_, first) => {
  const running = await diskWith(first());
  const member = await start(running, options);
  await time.until(put(member, 'after', 'the upgrade'), 'a write');
  const killed = [...copyAtOnce(running)].filter(([path]) => !/[0-9a-f]\.wal$/.test(path));
  await time.until(member.stop(), 'a stop');
  const segments = killed.map(([path]) => path).filter((path) => path.endsWith('.wal'));
  expect(segments.length).toBeGreaterThan(1);
  const steps = ['/data/member/snap/kontiki-db', ...segments.toSorted().toReversed()];
  for (let done = 0; done <= steps.length; done++) {
    const isRenamed = (path: string): boolean => steps.slice(0, done).some((step) => path.startsWith(step));
    const disk = await diskWith(
      new Map(killed.filter(([path]) => !isRenamed(path))),
      asFormat1(new Map(killed.filter(([path]) => isRenamed(path)))),
      new Map([['/data/member/snap/kontiki-upgrade', new Uint8Array(0)]]),
    );
    expect([done, await revisionOn(disk)]).toEqual([done, 82]);
    expect([...copyAtOnce(disk).keys()].filter((path) => /snap\/(db|kontiki-upgrade)/.test(path))).toEqual([]);
  }
});

describe.each(INTERRUPTIONS)('a %s while the files below a copy of format 2 are set aside costs nothing', (how) => {
  it.each([
    ['format 1', () => asFormat1(late!)],
    ['etcd', () => asEtcd(late!, lateSnapshot)],
  ])('%s', async (_, below) => {
    let end = 1;
    for (let isDone = false; !isDone; end++) {
      const disk = await diskWith(below(), early!);
      const left = (await interrupt(disk, how, end, () => startAndStop(disk, options)))!;
      isDone = [...copyAtOnce(left).keys()].every((path) => path.includes('kontiki'));
      expect([end, await revisionOn(left)]).toEqual([end, 41]);
      expect(left.paths().filter((path) => path.includes('/replaced'))).toHaveLength(
        [...below().keys()].filter((path) => !early!.has(path)).length,
      );
    }
    expect(end).toBeGreaterThan(4);
  });
});

describe('of the files of etcd and those of Kontiki', () => {
  it('the later count', async () => {
    const etcd = asEtcd(late!, lateSnapshot);
    expect(await revisionOn(await diskWith(early!, etcd))).toBe(81);
    expect(await revisionOn(await diskWith(early!, etcd, early!))).toBe(41);
  });

  it('none count in a copy of both, in place or over the directory', async () => {
    const both = copyAtOnce(await diskWith(early!, asEtcd(late!, lateSnapshot)));
    for (const copies of [[both], [early!, both]]) {
      await expectRefusal(await diskWith(...copies), 'their times do not tell which were put there last');
    }
  });
});

describe('a copy from before the conversion', () => {
  const etcd = (): Files => asEtcd(late!, lateSnapshot);
  /** Converted, and then at revision 82. */
  async function converted(): Promise<MemoryFileSystem> {
    const disk = await diskWith(etcd());
    const member = await start(disk, options);
    await time.until(put(member, 'after', 'the conversion'), 'a write');
    await time.until(member.stop(), 'a stop');
    return disk;
  }

  it('counts if it overwrites', async () => {
    const disk = await converted();
    await putOver(disk, etcd());
    expect(await revisionOn(disk)).toBe(81);
  });

  it('takes no write back if it only adds the missing files', async () => {
    const disk = await converted();
    await putMissing(disk, etcd());
    await expectRefusal(disk, 'is the placeholder of Kontiki');
    for (const path of [...etcd().keys()].slice(1)) await disk.remove(path);
    expect(await revisionOn(disk)).toBe(82);
  });

  it('is not continued by the log of Kontiki if its only segment is the placeholder, but a snapshot is', async () => {
    const snapshot = Buffer.concat([lateSnapshot, hash('sha256', lateSnapshot, 'buffer')]);
    for (const [database, keptIn] of [
      [lateSnapshot, 'replaced'],
      [snapshot, 'etcd-2'],
    ] as const) {
      const disk = await converted();
      await putOver(disk, new Map([[DB, database]]));
      expect(await revisionOn(disk)).toBe(82);
      expect(disk.paths()).toContain(`/data/member/snap/${keptIn}/db`);
    }
  });

  it('has a placeholder that is no log', async () => {
    const disk = await converted();
    for (const path of disk.paths()) if (path.endsWith('.kontiki.wal')) await disk.remove(path);
    await expectRefusal(disk, 'has no log');
    const member = await start(disk, { ...options, clustering: { ...options.clustering, forceNewCluster: true } });
    expect(member.store.revision).toBe(1_000_000_082);
    await time.until(member.stop(), 'a stop');
  });
});

it('a file of another user is not taken for damage', async () => {
  for (const name of ['kontiki-db/index', '.kontiki.wal']) {
    const disk = await diskWith(early!);
    disk.before = ({ kind, path }) => {
      if (kind === 'open' && path.endsWith(name)) throw Object.assign(new Error('EACCES'), { code: 'EACCES', path });
    };
    await expectRefusal(disk, `${name}: permission denied. Give the files`);
  }
});

it('format 1 is checked as it is', async () => {
  const result = await verifyFiles(await diskWith(asFormat1(early!)), dataDirPaths('/data', undefined), {});
  expect(result).toMatchObject({ format: 'kontiki', findings: [], files: early!.size - 2 });
});

it('format 1 stays if --wal-dir is wrong', async () => {
  await expectRefusal(await diskWith(asFormat1(early!)), '/log has no log', withWal('/log'));
});

it('a member has no file that a script could take for the database of etcd', () => {
  expect([...late!.keys()].filter((path) => path.startsWith(DB))).toEqual([]);
});

it('a log of format 1 without its database is refused, and a whole copy counts', async () => {
  const log = new Map([...asFormat1(early!)].filter(([path]) => path.endsWith('.wal')));
  await expectRefusal(await diskWith(late!, log), 'move the log away that is not to be used');
  expect(await revisionOn(await diskWith(late!, withLaterName(asFormat1(early!))))).toBe(41);
});

it('a file db that is no database is refused, and can be removed', async () => {
  const disk = await diskWith(early!, new Map([[DB, new Uint8Array(16_384)]]));
  await expectRefusal(disk, 'To go on with the data of Kontiki, remove that file');
  await disk.remove(DB);
  expect(await revisionOn(disk)).toBe(41);
});

it('an empty file db is removed beside the data of Kontiki, and founds no cluster without it', async () => {
  const empty = new Map([[DB, new Uint8Array(0)]]);
  const disk = await diskWith(early!, empty);
  expect(await revisionOn(disk)).toBe(41);
  expect(disk.paths()).not.toContain(DB);
  await expectRefusal(await diskWith(empty), 'cannot read the log of etcd');
});
