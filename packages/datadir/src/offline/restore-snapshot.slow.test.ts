import { lstatSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseReader, fileSource } from '@kontiki/bbolt';
import { all, type Backend, MvccStore, rowsOf } from '@kontiki/mvcc';
import { decodeRevision, encodeKeyValue, HISTORY_TABLE, isTombstone } from '@kontiki/mvcc/internal';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { kv } from '@kontiki/proto';
import { nodeFileSystem } from '@kontiki/std/node';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { loadSnapshotFile, openSnapshotFile } from '../snapshot/snapshot-file.js';
import { hashKv, type RecordedChanges, restoreSnapshot, snapshotStatus, verifyDirectory } from './index.js';
import { makeRandomStore, steps, writeSnapshot } from './testing/random-store.js';

const isWindows = process.platform === 'win32';

const folder = mkdtempSync(join(tmpdir(), 'kontiki-restore-'));
afterAll(() => rmSync(folder, { recursive: true }));
const file = join(folder, 'snapshot.db');
const member = { name: 'm1', initialCluster: 'm1=http://localhost:2380' };
let folders = 0;
const freshFolder = (): string => join(folder, String(++folders));

/** A store with what a data directory of etcd has in its database. */
async function openRestored(dataDirectory: string): Promise<{ store: MvccStore; close(): Promise<void> }> {
  const clock = new ManualClock();
  const backend = await openMemoryBackend({ clock });
  const database = await nodeFileSystem.open(join(dataDirectory, 'member/snap/db'), 'read');
  await loadSnapshotFile(await openSnapshotFile(database), backend);
  await database.close();
  const store = await MvccStore.open({ backend, clock, compactionPauseMs: 0 });
  return {
    store,
    async close() {
      await store.close();
      await backend.close();
    },
  };
}

async function countVersions(path: string): Promise<number> {
  const file = await nodeFileSystem.open(path, 'read');
  const reader = await DatabaseReader.open(await fileSource(file));
  let count = 0;
  for await (const records of reader.records(Buffer.from(HISTORY_TABLE))) count += records.length;
  await file.close();
  return count;
}

/** The changes after a revision, as a watch reports them. */
async function readEvents(backend: Backend, after: number): Promise<readonly RecordedChanges[]> {
  const changes: RecordedChanges[] = [];
  for await (const records of rowsOf(backend, HISTORY_TABLE)) {
    for (const [key, value] of records) {
      const modRevision = decodeRevision(key).main;
      if (modRevision <= after) continue;
      const type = isTombstone(key) ? kv.Event_EventType.DELETE : kv.Event_EventType.PUT;
      const keyValue = { ...kv.KeyValue.decode(new Uint8Array(value)), modRevision };
      changes.push({ events: [{ type, kv: keyValue, prevKv: undefined }], leases: [] });
    }
  }
  return changes;
}

describe('a restored directory', () => {
  it('has the keys and revisions of the snapshot, and with bumpRevision a later latest revision', async () => {
    await fc.assert(
      fc.property(steps, fc.constantFrom(0, 1, 1000), async (history, bumpRevision) => {
        const { backend, model } = await makeRandomStore(history);
        await writeSnapshot(file, backend);
        await backend.close();
        const dataDirectory = freshFolder();
        await restoreSnapshot({ ...member, file, dataDirectory, bumpRevision, markCompacted: bumpRevision > 0 });
        const { store, close } = await openRestored(dataDirectory);
        const kvs = store.range(all()).kvs.filter(({ key }) => key.length > 0);
        expect(kvs.map(encodeKeyValue)).toEqual(model.range(all()).kvs.map(encodeKeyValue));
        if (bumpRevision === 0) expect(await hashKv({ path: dataDirectory })).toEqual(model.hash());
        else expect(store.compactedRevision).toBe(store.revision);
        const latest = (await snapshotStatus(file)).revision;
        expect(store.revision).toBe(bumpRevision === 0 ? model.revision : latest + bumpRevision);
        expect(await hashKv({ path: dataDirectory })).toEqual(await store.hash());
        await close();
      }),
      { numRuns: 8 },
    );
  });

  it('has the state after the recorded changes', async () => {
    await fc.assert(
      fc.property(steps, steps, fc.constantFrom(0, 1000), async (before, after, bumpRevision) => {
        const changes = after.filter(({ kind }) => kind === 'put' || kind === 'delete');
        const early = await makeRandomStore(before);
        await writeSnapshot(file, early.backend);
        const { revision } = early.model;
        await early.backend.close();
        const late = await makeRandomStore([...before, ...changes]);
        const events = await readEvents(late.backend, revision);
        await late.backend.close();
        const dataDirectory = freshFolder();
        await restoreSnapshot({
          ...member,
          file,
          dataDirectory,
          bumpRevision,
          markCompacted: bumpRevision > 0,
          changes: {
            read: async function* () {
              yield* events;
            },
          },
        });
        if (bumpRevision === 0) {
          expect(await hashKv({ path: dataDirectory })).toEqual(late.model.hash());
          return;
        }
        const { store, close } = await openRestored(dataDirectory);
        const kvs = store.range(all()).kvs.filter(({ key }) => key.length > 0);
        expect(kvs.map(encodeKeyValue)).toEqual(late.model.range(all()).kvs.map(encodeKeyValue));
        expect(store.revision).toBe(late.model.revision + bumpRevision);
        await close();
        // One for each key, the last one, and the one with the new revision.
        expect(await countVersions(join(dataDirectory, 'member/snap/db'))).toBeLessThanOrEqual(kvs.length + 2);
      }),
      { numRuns: 12 },
    );
  });
});

describe('restoreSnapshot', () => {
  beforeAll(async () => {
    const { backend } = await makeRandomStore([{ kind: 'put', key: 'a', bytes: 20_000 }]);
    await writeSnapshot(file, backend);
    await backend.close();
  });

  it('writes into directories that a killed member, a mount, a conversion or a rebuild have left', async () => {
    const [dataDirectory, walDirectory] = [freshFolder(), freshFolder()];
    for (const name of ['lost+found', 'member.etcd/snap', 'member.removed-1', 'member/snap'])
      mkdirSync(join(dataDirectory, name), { recursive: true });
    mkdirSync(join(walDirectory, 'lost+found'), { recursive: true });
    for (const directory of [dataDirectory, walDirectory]) writeFileSync(join(directory, 'LOCK.3'), '');
    const { ino } = statSync(walDirectory);
    await restoreSnapshot({ ...member, file, dataDirectory, walDirectory: `${walDirectory}/` });
    expect(readdirSync(dataDirectory)).toEqual(['lost+found', 'member', 'member.etcd', 'member.removed-1']);
    expect(statSync(walDirectory).ino).toBe(ino);
    expect((await verifyDirectory({ dataDirectory, walDirectory })).findings).toEqual([]);
  });

  it.skipIf(isWindows)('follows the links that operators made, and replaces none', async () => {
    const [link, target] = [freshFolder(), freshFolder()];
    mkdirSync(target);
    symlinkSync(target, link);
    await restoreSnapshot({ ...member, file, dataDirectory: link, walDirectory: join(target, 'member/wal') });
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
    expect((await verifyDirectory({ dataDirectory: link })).findings).toEqual([]);

    const [dataDirectory, disk] = [freshFolder(), freshFolder()];
    for (const directory of [dataDirectory, disk]) mkdirSync(directory);
    symlinkSync(disk, join(dataDirectory, 'member'));
    await expect(restoreSnapshot({ ...member, file, dataDirectory })).rejects.toMatchObject({ code: 'OFFLINE_EXISTS' });
  });

  it('refuses the directory of a running member whose data was moved away', async () => {
    const dataDirectory = freshFolder();
    mkdirSync(dataDirectory);
    const lock = await nodeFileSystem.lock(dataDirectory);
    await expect(restoreSnapshot({ ...member, file, dataDirectory })).rejects.toMatchObject({ code: 'OFFLINE_IN_USE' });
    await lock.release();
  });

  it('keeps what etcd, which ignores the lock, has written meanwhile', async () => {
    const dataDirectory = freshFolder();
    const onProgress = (): void => {
      mkdirSync(join(dataDirectory, 'member/snap'), { recursive: true });
      writeFileSync(join(dataDirectory, 'member/snap/db'), 'theirs');
    };
    await expect(restoreSnapshot({ ...member, file, dataDirectory, onProgress })).rejects.toThrow('not empty');
    expect(statSync(join(dataDirectory, 'member/snap/db')).size).toBe(6);
  });

  it('leaves nothing if it fails', async () => {
    const dataDirectory = freshFolder();
    const stop = new AbortController();
    const options = { ...member, file, dataDirectory, signal: stop.signal };
    const onProgress = ({ phase }: { readonly phase: string }): void => {
      if (phase === 'write') stop.abort(new Error('enough'));
    };
    await expect(restoreSnapshot({ ...options, onProgress })).rejects.toThrow('enough');
    expect(readdirSync(dataDirectory)).toEqual([]);
  });

  it('refuses what etcdutl refuses, with the same messages', async () => {
    const options = { ...member, file, dataDirectory: freshFolder() };
    const errorOf = (more: object): Promise<string> =>
      restoreSnapshot({ ...options, ...more }).then(
        () => 'none',
        (error: Error) => error.message,
      );
    expect(await errorOf({ markCompacted: false })).toBe('--mark-compacted required if --revision-bump > 0');
    expect(await errorOf({ bumpRevision: 0, markCompacted: true })).toContain('--mark-compacted');
    expect(await errorOf({ bumpRevision: Number.MAX_SAFE_INTEGER })).toContain('from 0 to');
    // The remedy follows.
    expect(await errorOf({ name: 'm2' })).toMatch(
      /^couldn't find local name "m2" in the initial cluster configuration: /,
    );
    expect(await errorOf({ initialAdvertisePeerUrls: 'http://localhost:1' })).toContain('but missing from');
    expect(await errorOf({ dataDirectory: folder })).toBe(`data-dir "${folder}" not empty or could not be read`);
    expect(await errorOf({ walDirectory: folder })).toBe(`wal-dir "${folder}" exists`);
    const restored = freshFolder();
    await restoreSnapshot({ ...options, dataDirectory: restored });
    const bare = join(restored, 'member/snap/db');
    expect(await errorOf({ file: bare })).toBe('snapshot missing hash but --skip-hash-check=false');
    expect(await errorOf({ file: bare, skipHashCheck: true })).toBe('none');
  });
});
