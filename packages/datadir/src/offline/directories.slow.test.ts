import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { chown } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { single } from '@kontiki/mvcc';
import type { LogFields } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { MetaTable } from '../tables/meta.js';
import {
  defragment,
  exportEtcdDirectory,
  type HashKvResult,
  hashKv,
  migrate,
  type Progress,
  restoreSnapshot,
  snapshotStatus,
  verifyDirectory,
} from './index.js';
import { writeMemberDirectory } from './testing/member-directory.js';
import { makeRandomStore, writeSnapshot } from './testing/random-store.js';

const folder = mkdtempSync(join(tmpdir(), 'kontiki-offline-'));
afterAll(() => rmSync(folder, { recursive: true }));

describe('a data directory of Kontiki', () => {
  const directory = join(folder, 'kontiki');
  let served: HashKvResult;

  beforeAll(async () => {
    served = await writeMemberDirectory(directory, async (store) => {
      for (let i = 0; i < 60; i++) store.put(`key/${i % 7}`, new Uint8Array(3000).fill(i));
      store.deleteRange(single('key/3'));
      await store.compact(50).done;
      return store.hash();
    });
  });

  it('is refused while a server runs on it', async () => {
    const lock = await nodeFileSystem.lock(directory);
    const message = expect.stringContaining('stop the server first');
    const inUse = expect.objectContaining({ code: 'OFFLINE_IN_USE', message });
    await expect(hashKv({ path: directory })).rejects.toEqual(inUse);
    await expect(defragment({ dataDirectory: directory })).rejects.toEqual(inUse);
    await expect(migrate({ dataDirectory: directory, targetVersion: '3.6' })).rejects.toEqual(inUse);
    await expect(exportEtcdDirectory({ from: directory, to: join(folder, 'none') })).rejects.toEqual(inUse);
    await expect(verifyDirectory({ dataDirectory: directory })).rejects.toEqual(inUse);
    await expect(snapshotStatus(join(directory, 'member/snap/db'))).rejects.toEqual(inUse);
    expect(existsSync(join(folder, 'none'))).toBe(false);
    await lock.release();
  });

  it('is exported to one of etcd with the same keys', async () => {
    const to = join(folder, 'exported');
    const progress: Progress[] = [];
    const onProgress = (report: Progress): number => progress.push(report);
    const mark = join(directory, 'member/snap/exported.txt');
    expect(existsSync(mark)).toBe(false);
    const { revision } = await exportEtcdDirectory({ from: directory, to, version: '3.6', onProgress });
    expect(revision).toBe(served.hashRevision);
    expect(await hashKv({ path: to })).toEqual(served);
    expect(progress.at(-1)!.doneBytes).toBe(progress.at(-1)!.totalBytes);
    const codeOf = (from: string, to: string, version?: '3.5'): Promise<string> =>
      exportEtcdDirectory({ from, to, ...(version && { version }) }).then(
        () => 'none',
        ({ code }: { readonly code: string }) => code,
      );
    expect(await codeOf(directory, to)).toBe('OFFLINE_EXISTS');
    expect(await codeOf(to, join(folder, 'again'))).toBe('OFFLINE_NOT_FOUND');
    expect(await codeOf(directory, join(folder, 'old'), '3.5')).toBe('OFFLINE_OPTION');
    // The exports that failed have left the mark of the one that succeeded.
    expect(readFileSync(mark, 'utf8')).toContain(to);
  });

  it('has a database that is read and restored like a snapshot, in its place or copied', async () => {
    const copy = join(folder, 'copy.db');
    cpSync(join(directory, 'member/snap/kontiki-db'), copy, { recursive: true });
    const expected = { revision: served.hashRevision, totalKeys: 6, version: '3.7.0' };
    for (const [i, file] of [join(directory, 'member/snap/db'), copy].entries()) {
      expect(await hashKv({ path: file })).toEqual(served);
      expect(await snapshotStatus(file)).toMatchObject(expected);
      const dataDirectory = join(folder, `restored-${i}`);
      await expect(restoreSnapshot({ file, dataDirectory })).rejects.toThrow('--skip-hash-check');
      await restoreSnapshot({ file, dataDirectory, skipHashCheck: true, bumpRevision: 0 });
      expect(await hashKv({ path: dataDirectory })).toEqual(served);
    }
    const segment = join(copy, readdirSync(copy)[0]!);
    writeFileSync(segment, readFileSync(segment).fill(1, 100, 110));
    await expect(snapshotStatus(copy)).rejects.toMatchObject({
      code: 'OFFLINE_CORRUPT',
      message: expect.stringContaining(segment),
    });
    await expect(snapshotStatus(directory)).rejects.toThrow('is a directory without a database');
  });

  it('has a database that any path to it names, also after it was replaced by a snapshot', async () => {
    vi.spyOn(process, 'cwd').mockReturnValue(directory);
    try {
      for (const path of ['member/snap/db', './member/snap/db/', 'member/../member/snap/db'])
        expect(await hashKv({ path })).toEqual(served);
      const snap = join(directory, 'member/snap');
      renameSync(join(snap, 'kontiki-db'), join(snap, 'kontiki-db-0000000000000000'));
      expect(await hashKv({ path: 'member/snap/db' })).toEqual(served);
      expect(await hashKv({ path: join(snap, 'kontiki-db-0000000000000000') })).toEqual(served);
      renameSync(join(snap, 'kontiki-db-0000000000000000'), join(snap, 'kontiki-db-0000000000000009'));
      await expect(hashKv({ path: directory })).rejects.toThrow('no database in');
      expect((await snapshotStatus(join(snap, 'db'))).revision).toBe(served.hashRevision);
      renameSync(join(snap, 'kontiki-db-0000000000000009'), join(snap, 'kontiki-db'));
    } finally {
      vi.restoreAllMocks();
    }
  });

  it('is smaller after defragment, and has the storage version set by migrate', async () => {
    const { sizeBytesBefore, sizeBytesAfter } = await defragment({ dataDirectory: directory });
    expect(sizeBytesAfter).toBeLessThan(sizeBytesBefore / 2);
    expect(await migrate({ dataDirectory: directory, targetVersion: '3.6' })).toEqual({ from: '3.7', to: '3.6' });
    expect(await migrate({ dataDirectory: directory, targetVersion: '3.6' })).toEqual({ from: '3.6', to: '3.6' });
    expect(await hashKv({ path: directory })).toEqual(served);
  });
});

it('defragment leaves no compacted value, also if the member has stopped during the compaction', async () => {
  const dataDirectory = join(folder, 'secret');
  const served = await writeMemberDirectory(dataDirectory, async (store) => {
    store.put('password', Buffer.from('hunter2'));
    store.put('password', Buffer.from('another'));
    // A reader keeps the compaction from removing anything.
    store.planned.reader(2);
    store.compact(store.revision);
    return store.revision;
  });
  const before = await hashKv({ path: dataDirectory });
  await defragment({ dataDirectory });
  const database = join(dataDirectory, 'member/snap/kontiki-db');
  const holding = (text: string) =>
    readdirSync(database).some((name) => readFileSync(join(database, name)).includes(text));
  expect([holding('hunter2'), holding('another')]).toEqual([false, true]);
  expect(await hashKv({ path: dataDirectory })).toMatchObject({
    compactRevision: served,
    hashRevision: before.hashRevision,
  });
});

describe('a data directory of etcd', () => {
  const original = join(folder, 'etcd');
  let copies = 0;
  const copy = (): string => {
    const directory = join(folder, `copy-${++copies}`);
    cpSync(original, directory, { recursive: true });
    return directory;
  };

  beforeAll(async () => {
    const { backend } = await makeRandomStore([{ kind: 'put', key: 'a', bytes: 10_000 }]);
    new MetaTable(backend).saveStorageVersion('3.7.0');
    const file = join(folder, 'snapshot.db');
    await writeSnapshot(file, backend);
    await backend.close();
    await restoreSnapshot({ file, dataDirectory: original });
  });

  it('is migrated one minor version at a time, as by etcdutl', async () => {
    const dataDirectory = copy();
    const lines: string[] = [];
    const info = (message: string, fields: LogFields = {}): number =>
      lines.push(`${message} ${JSON.stringify(fields)}`);
    const logger = { debug: info, info, warn: info, error: info };
    const to = async (targetVersion: string, force = false): Promise<string> => {
      try {
        const { from, to } = await migrate({ dataDirectory, targetVersion, force, logger });
        return `${from} -> ${to}`;
      } catch (error) {
        return (error as Error).message;
      }
    };
    expect(await to('3.5')).toBe('3.7 -> 3.5');
    expect(lines.splice(0)).toEqual([
      'updated storage version {"new-storage-version":"3.6.0"}',
      'updated storage version {"new-storage-version":"3.5.0"}',
    ]);
    expect(await to('3.7')).toBe('3.5 -> 3.7');
    expect(await to('3.7')).toBe('3.7 -> 3.7');
    expect(lines.at(-1)).toBe('storage version up-to-date {"storage-version":"3.7"}');
    expect(await to('3.8')).toBe('cannot create migration plan: version "3.8.0" is not supported');
    expect(await to('4.0')).toBe('cannot create migration plan: changing major storage version is not supported');
    expect(await to('3.4')).toBe('target version "3.4" not supported. Minimal "3.5"');
    expect(await to('3')).toBe('wrong target version format, expected "X.Y", got "3"');
    expect(await to('3.x')).toBe('failed to parse target version: strconv.ParseInt: parsing "x": invalid syntax');
    expect(await to('3.8', true)).toBe('3.7 -> 3.8');
    expect(await hashKv({ path: dataDirectory })).toEqual(await hashKv({ path: original }));
  });

  it('keeps its database until the new one is complete', async () => {
    const dataDirectory = copy();
    const snap = join(dataDirectory, 'member/snap');
    const before = readFileSync(join(snap, 'db'));
    const stop = new AbortController();
    const onProgress = (): void => stop.abort(new Error('enough'));
    await expect(defragment({ dataDirectory, onProgress, signal: stop.signal })).rejects.toThrow('enough');
    expect(readFileSync(join(snap, 'db')).equals(before)).toBe(true);
    writeFileSync(join(snap, 'tmp-db-of-a-run-that-was-killed'), '');
    await defragment({ dataDirectory });
    expect(readdirSync(snap).filter((name) => !name.endsWith('.snap'))).toEqual(['db']);
    expect(await hashKv({ path: dataDirectory })).toEqual(await hashKv({ path: original }));
  });

  it.skipIf(process.getuid?.() !== 0)('keeps its owner if the command runs as root', async () => {
    const dataDirectory = copy();
    const all = (): string[] => [
      dataDirectory,
      ...readdirSync(dataDirectory, { recursive: true }).map((name) => join(dataDirectory, String(name))),
    ];
    for (const path of all()) await chown(path, 12_345, 12_345);
    await defragment({ dataDirectory });
    expect(all().map((path) => statSync(path).uid)).toEqual(all().map(() => 12_345));
  });

  it('is reported if there is no database in it', async () => {
    const message = `stat ${folder}/member/snap/db: no such file or directory`;
    const missing = expect.objectContaining({ code: 'OFFLINE_NOT_FOUND', message });
    await expect(defragment({ dataDirectory: folder })).rejects.toEqual(missing);
    await expect(migrate({ dataDirectory: folder, targetVersion: '3.6' })).rejects.toEqual(missing);
    await expect(hashKv({ path: folder })).rejects.toEqual(missing);
  });
});
