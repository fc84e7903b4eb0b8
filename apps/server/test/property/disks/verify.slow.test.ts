/** The offline check of a data directory finds every flipped bit, and every cut that loses something, and names the file. */

import { dataDirPaths, type Progress } from '@kontiki/datadir';
import type { VerifyResult } from '@kontiki/datadir/offline';
import { verifyFiles } from '@kontiki/datadir/testing';
import { SeededRandom } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { OPTIONS, start, time, withWal } from '@kontiki-tools/sim';
import * as fc from 'fast-check';
import { beforeAll, expect, it } from 'vitest';
import { exportSnapshot, photograph } from './disk-states.js';
import { Promises } from './promises.js';
import { put } from './requests.js';

const PATHS = dataDirPaths('/data', '/log');
const options = withWal('/log', { ...OPTIONS, member: { ...OPTIONS.member, maxWalFiles: 4 } });
const promises = new Promises();
/** A member that was stopped cleanly, with several files of each kind. */
const stopped = new MemoryFileSystem();
let files: readonly string[];
let snapshot: Uint8Array;

beforeAll(async () => {
  const member = await start(stopped, options);
  for (let i = 0; i < 90; i++) {
    const [key, value] = [`k${i % 20}`, `v${i}`];
    promises.acknowledged(key, value, await time.until(put(member, key, `${value} ${'x'.repeat(150)}`), 'a write'));
  }
  snapshot = await exportSnapshot(member);
  await time.until(member.stop(), 'a stop');
  // The origin is a file without contents, and a member needs nothing of the file that describes its place.
  files = stopped.paths().filter((path) => !/origin|kontiki-place/.test(path));
  // Of the zeros that a log reserves at its end, a few are enough.
  for (const path of files.filter((one) => one.endsWith('.wal'))) {
    stopped.alter(path, (bytes) => bytes.slice(0, bytes.findLastIndex((one) => one !== 0) + 600));
  }
});

function copy(): MemoryFileSystem {
  const disk = new MemoryFileSystem();
  for (const path of files) disk.alter(path, () => stopped.contents(path));
  return disk;
}

const READS: ReadonlySet<string> = new Set(['open', 'list', 'exists', 'size', 'read', 'close']);

async function verify(disk: MemoryFileSystem): Promise<VerifyResult> {
  disk.before = ({ kind }) => {
    if (!READS.has(kind)) throw new Error(`the check changes the disk: ${kind}`);
  };
  return verifyFiles(disk, PATHS, {}).finally(() => {
    disk.before = () => {};
  });
}

async function expectAllData(disk: MemoryFileSystem): Promise<void> {
  const member = await start(disk, options);
  expect([promises.checkHistory(member.store), member.store.revision]).toEqual([undefined, 91]);
  await time.until(member.stop(), 'a stop');
}

/** A file, and the place of a byte in it. Half of the places are near the end of its data, where a crash looks the same. */
const places = fc.tuple(fc.nat(), fc.nat(), fc.boolean()).map(([file, byte, isNearEnd]) => {
  const path = files[file % files.length]!;
  const bytes = stopped.contents(path);
  const used = Math.min(bytes.length, bytes.findLastIndex((one) => one !== 0) + 16);
  return { path, at: isNearEnd ? Math.max(0, used - 1 - (byte % 200)) : byte % used };
});

it('a sound directory has no findings, and the progress reaches its end', async () => {
  for (const kind of ['.wal', '.kvs']) expect(files.filter((path) => path.endsWith(kind)).length).toBeGreaterThan(2);
  expect(files).toContain('/data/member/snap/kontiki-db/index');
  const reports: Progress[] = [];
  const result = await verifyFiles(copy(), PATHS, { onProgress: (report) => reports.push(report) });
  expect(result).toMatchObject({ findings: [], format: 'kontiki', files: files.length });
  expect(result.member!.appliedIndex).toBe(result.member!.lastIndex);
  expect(reports.at(-1)!.doneBytes).toBeGreaterThanOrEqual(result.sizeBytes);
});

it('a flipped bit in any byte of any file is found, in that file only', async () => {
  await fc.assert(
    fc.property(places, fc.nat(7), async ({ path, at }, bit) => {
      const disk = copy();
      disk.alter(path, (bytes) => bytes.with(at, bytes[at]! ^ (1 << bit)));
      const { findings } = await verify(disk);
      expect(findings.map((finding) => finding.path)).toEqual([path]);
      if (findings[0]!.severity === 'repairable') await expectAllData(disk);
    }),
    { numRuns: Number(process.env['KONTIKI_HISTORIES'] ?? 300) },
  );
});

it('a file that is cut at any byte is found, unless the member starts with all its data', async () => {
  await fc.assert(
    fc.property(places, async ({ path, at }) => {
      const disk = copy();
      disk.alter(path, (bytes) => bytes.slice(0, at));
      const { findings } = await verify(disk);
      if (findings.length > 0) expect(findings.map((finding) => finding.path)).toContain(path);
      if (findings.every(({ severity }) => severity === 'repairable')) await expectAllData(disk);
    }),
    { numRuns: Number(process.env['KONTIKI_HISTORIES'] ?? 200) },
  );
});

it('a missing file is found, unless the member starts with all its data', async () => {
  let found = 0;
  for (const path of files) {
    const disk = copy();
    await disk.remove(path);
    if ((await verify(disk)).findings.length === 0) await expectAllData(disk);
    else found++;
  }
  // The index and the oldest segment of the log are not needed.
  expect(found).toBe(files.length - 2);
});

it('all files are named if all are damaged, and none is changed', async () => {
  const disk = copy();
  for (const path of files) disk.alter(path, (bytes) => bytes.with(40, bytes[40]! ^ 1));
  const before = photograph(disk);
  expect((await verify(disk)).findings.map(({ path }) => path)).toEqual(files);
  expect(photograph(disk)).toEqual(before);
});

it('a file that the disk cannot read is named', async () => {
  const disk = copy();
  const broken = files.find((path) => path.endsWith('.kvs'));
  disk.before = ({ kind, path }) => {
    if (kind === 'read' && path === broken) throw Object.assign(new Error('EIO'), { code: 'EIO' });
  };
  const { findings } = await verifyFiles(disk, PATHS, {});
  expect(findings).toMatchObject([{ path: broken, problem: expect.stringContaining('the disk reports an error') }]);
});

it.each([
  ['/data/member/snap/corrupt', 'damaged'],
  ['/data/member/rejoin.json', 'repairable'],
])('what the member has noted in %s is reported', async (path, severity) => {
  const disk = copy();
  disk.alter(path, () => new Uint8Array(0));
  expect((await verify(disk)).findings).toMatchObject([{ path, severity }]);
});

it('what a crash leaves is never called damage', async () => {
  for (let end = 1; end < 400; end += 29) {
    const disk = copy();
    const member = await start(disk, options);
    let left: MemoryFileSystem | undefined;
    let operations = 0;
    disk.before = () => {
      if (++operations === end) left = disk.powerCut(new SeededRandom(end), 'any');
    };
    member.failed.catch(() => {});
    while (left === undefined) {
      const written = put(member, 'k', 'x'.repeat(700)).catch(() => {});
      await time.until(Promise.race([written, member.failed.catch(() => {})]), 'a write');
    }
    void member.stop().catch(() => {});
    expect((await verify(left)).findings.filter(({ severity }) => severity === 'damaged')).toEqual([]);
  }
});

it('a directory of etcd is checked, and an unfinished restore or conversion is named', async () => {
  const ofEtcd = (): MemoryFileSystem => {
    const disk = new MemoryFileSystem();
    for (const path of files)
      if (path.endsWith('.wal')) disk.alter(path.replace('.kontiki', ''), () => stopped.contents(path));
    disk.alter('/data/member/snap/db', () => snapshot);
    return disk;
  };
  expect(await verify(ofEtcd())).toMatchObject({ format: 'etcd', findings: [] });
  for (const [path, change] of [
    ['/data/member/snap/db', (bytes: Uint8Array) => bytes.slice(0, 9000)],
    ['/data/member/snap/0000000000000001-0000000000000001.snap', () => Uint8Array.of(8, 1, 18, 1, 0)],
    ['/log/ffffffffffffffff-0000000000000000.wal', () => new Uint8Array(0)],
    ['/log/etcd.tmp', () => new Uint8Array(0)],
  ] as const) {
    const disk = ofEtcd();
    disk.alter(path, change);
    expect((await verify(disk)).findings).toMatchObject([{ path }]);
  }
});
