import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { databaseDirOf, databasesUpTo, MetaTable, sha256, unfinishedOf } from '@kontiki/datadir';
import { type Backend, putRow, rowsOf, tablesOf } from '@kontiki/mvcc';
import { type FileBackend, openFileBackend, streamCopy } from '@kontiki/mvcc/files';
import { encodeRevision } from '@kontiki/mvcc/internal';
import type { SnapshotMessage, SnapshotMeta } from '@kontiki/raft';
import { type FileSystem, noopGauge, noopHistogram, noopLogger, SeededRandom } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import type { PeerSnapshot } from './outgoing-snapshots.js';
import { streamSnapshot } from './snapshot-stream.js';
import { MemberSnapshots } from './snapshots.js';
import { SwappableBackend } from './swappable-backend.js';

const root = mkdtempSync(join(tmpdir(), 'kontiki-snapshots-'));
afterAll(() => rmSync(root, { recursive: true }));
let folders = 0;

const open = (directory: string): Promise<FileBackend> =>
  openFileBackend({ fileSystem: nodeFileSystem, directory, clock: new ManualClock() });

class Host {
  readonly directory: string = join(root, String(++folders));
  snapshots!: MemberSnapshots;
  slot!: SwappableBackend;

  static async start(fileSystem: FileSystem = nodeFileSystem): Promise<Host> {
    const host = new Host();
    await nodeFileSystem.makeDirectory(host.directory);
    const path = `${host.directory}/kontiki-db`;
    host.slot = new SwappableBackend(await open(path));
    host.snapshots = new MemberSnapshots({
      fileSystem,
      directory: host.directory,
      backend: host.slot,
      path,
      createBackend: open,
      openBackend: open,
      removeDatabase: (directory) => rm(directory, { recursive: true, force: true }),
      stream: (view) => streamSnapshot(nodeFileSystem, view, sha256()),
      streamFiles: (view, parts) =>
        streamCopy(view, { fileSystem: nodeFileSystem, clock: new ManualClock(), createHash: sha256, parts }),
      sha256,
      clock: new ManualClock(),
      logger: noopLogger,
      metrics: {
        saveSeconds: noopHistogram,
        fsyncSeconds: noopHistogram,
        writeSeconds: noopHistogram,
        receivedFsyncSeconds: noopHistogram,
        receivedSaveSeconds: noopHistogram,
        installing: noopGauge,
      },
    });
    return host;
  }

  names(): string[] {
    return readdirSync(this.directory).sort();
  }
}

function messageOf(meta: SnapshotMeta): SnapshotMessage {
  return { type: 'snapshot', from: 1n, to: 2n, term: meta.term, snapshot: { meta, data: new Uint8Array(0) } };
}

async function bytesOf({ chunks, release }: Pick<PeerSnapshot, 'chunks' | 'release'>): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  for await (const chunk of chunks) parts.push(chunk);
  await release();
  return Buffer.concat(parts);
}

async function* inPieces(bytes: Uint8Array, size = 1000): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

async function contents(backend: Backend, without: readonly string[] = []): Promise<Record<string, string[]>> {
  const all: Record<string, string[]> = {};
  for (const table of [...tablesOf(backend)].sort()) {
    const records: string[] = [];
    for await (const chunk of rowsOf(backend, table)) {
      for (const [key, value] of chunk) {
        if (!without.includes(Buffer.from(key).toString()))
          records.push(`${Buffer.from(key).toString('hex')}=${Buffer.from(value).toString('hex')}`);
      }
    }
    if (records.length > 0) all[table] = records;
  }
  return all;
}

const record = fc.record({
  table: fc.constantFrom('key', 'lease', 'auth', 'alarm'),
  key: fc.uint8Array({ minLength: 1, maxLength: 20 }),
  value: fc.uint8Array({ maxLength: 6000 }),
});
/** The records of the history have revisions for their keys. */
function write(backend: Backend, records: readonly { table: string; key: Uint8Array; value: Uint8Array }[]): void {
  for (const { table, key, value } of records) {
    const main = backend.history.next + 1;
    putRow(backend, table, table === 'key' ? encodeRevision(main, 0, key.length > 10) : key, value);
  }
}

const meta = (index: number): SnapshotMeta => ({ index, term: 3, confState: { voters: [1n, 2n], learners: [3n] } });

describe('a snapshot', () => {
  it('is synced while it arrives, so that the disk never gets much of it at once', async () => {
    let [unsynced, mostUnsynced] = [0, 0];
    const open: FileSystem['open'] = async (path, mode) => {
      const file = await nodeFileSystem.open(path, mode);
      const [write, datasync] = [file.write.bind(file), file.datasync.bind(file)];
      file.write = (chunks, position) => {
        for (const { length } of chunks) unsynced += length;
        mostUnsynced = Math.max(mostUnsynced, unsynced);
        return write(chunks, position);
      };
      file.datasync = () => {
        unsynced = 0;
        return datasync();
      };
      return file;
    };
    const [from, to] = [await Host.start(), await Host.start({ ...nodeFileSystem, open })];
    write(from.slot, new Array(100).fill({ table: 'key', key: Uint8Array.of(1), value: new Uint8Array(100_000) }));
    const sent = await from.snapshots.open(await from.snapshots.capture(meta(40)));
    await to.snapshots.receive(messageOf(meta(40)), sent.chunks, sent.sha256);
    await Promise.all([from.slot.close(), to.slot.close()]);
    expect(mostUnsynced).toBeGreaterThan(0);
    expect(mostUnsynced).toBeLessThan(4 * 2 ** 20);
  });

  it('brings another member the state of the moment it was captured, whatever is written afterwards', async () => {
    await fc.assert(
      fc.property(fc.array(record, { maxLength: 60 }), fc.array(record, { maxLength: 10 }), async (before, after) => {
        const [from, to] = [await Host.start(), await Host.start()];
        write(from.slot, before);
        new MetaTable(from.slot).saveApplied({ index: 40, term: 3 });
        const expected = await contents(from.slot, ['confState', 'storageVersion']);
        const captured = from.snapshots.capture(meta(40));
        write(from.slot, after);
        const sent = await from.snapshots.open(await captured);
        const bytes = await bytesOf(sent);
        expect(bytes).toHaveLength(sent.sizeBytes);
        await to.snapshots.receive(messageOf(meta(40)), inPieces(bytes), sent.sha256);
        const { backend, removeBefore } = await to.snapshots.openReceived(40);
        expect(await contents(backend, ['confState', 'storageVersion'])).toEqual(expected);
        const table = new MetaTable(backend);
        expect(table.applied()).toEqual({ index: 40, term: 3 });
        expect(table.confState()).toEqual({ voters: [1n, 2n], learners: [3n] });
        const old = to.slot.swap(backend);
        await old.close();
        await removeBefore();
        expect(to.names()).toEqual(['kontiki-db-0000000000000028']);
        await Promise.all([from.slot.close(), to.slot.close()]);
      }),
      { numRuns: 15 },
    );
  });

  it('that was corrupted in transit is refused, and leaves nothing', async () => {
    const [from, to] = [await Host.start(), await Host.start()];
    for (let i = 0; i < 50; i++) from.slot.put('lease', Uint8Array.of(i), new Uint8Array(300).fill(i));
    const sent = await from.snapshots.open(await from.snapshots.capture(meta(9)));
    const bytes = await bytesOf(sent);
    const hash = sent.sha256();
    const random = new SeededRandom(7);
    for (let i = 0; i < 40; i++) {
      const bad = Uint8Array.from(bytes);
      bad[random.int(bad.length)]! ^= 1 << random.int(8);
      await expect(to.snapshots.receive(messageOf(meta(9)), inPieces(bad), () => hash)).rejects.toThrow(/SHA-256/);
    }
    await expect(
      to.snapshots.receive(messageOf(meta(9)), inPieces(bytes.subarray(0, 9000)), () => hash),
    ).rejects.toThrow();
    // An etcd gives no hash: the file must at least be whole.
    await expect(
      to.snapshots.receive(messageOf(meta(9)), inPieces(bytes.subarray(0, 9000)), () => undefined),
    ).rejects.toThrow();
    await expect(
      to.snapshots.receive(messageOf(meta(9)), inPieces(new Uint8Array(0)), () => undefined),
    ).rejects.toThrow();
    const broken = (async function* () {
      yield bytes.subarray(0, 5000);
      throw new Error('the connection broke');
    })();
    await expect(to.snapshots.receive(messageOf(meta(9)), broken, () => hash)).rejects.toThrow('the connection broke');
    expect(to.names()).toEqual(['kontiki-db']);
    await to.snapshots.receive(messageOf(meta(9)), inPieces(bytes), () => hash);
    expect(to.names()).toEqual(['kontiki-db', 'kontiki-db-0000000000000009']);
    await Promise.all([from.slot.close(), to.slot.close()]);
  });

  it('of a later state than it was sent for is refused', async () => {
    const [from, to] = [await Host.start(), await Host.start()];
    new MetaTable(from.slot).saveApplied({ index: 41, term: 3 });
    const sent = await from.snapshots.open(await from.snapshots.capture(meta(40)));
    const receiving = to.snapshots.receive(messageOf(meta(40)), sent.chunks, sent.sha256);
    await expect(receiving).rejects.toThrow('applied index 41 of the snapshot is higher than its announced index 40');
    await sent.release();
    await Promise.all([from.slot.close(), to.slot.close()]);
  });

  it('is refused at its beginning if the disk has no space for it, and leaves nothing', async () => {
    const from = await Host.start();
    for (let i = 0; i < 50; i++) from.slot.put('lease', Uint8Array.of(i), new Uint8Array(20_000).fill(i));
    const sent = await from.snapshots.open(await from.snapshots.capture(meta(9)));
    const [bytes, { sizeBytes }] = [await bytesOf(sent), sent];
    let availableBytes = 2 * sizeBytes - 1;
    const to = await Host.start({ ...nodeFileSystem, availableBytes: async () => availableBytes });
    let received = 0;
    const counted = async function* (): AsyncGenerator<Uint8Array> {
      for await (const piece of inPieces(bytes)) {
        received += piece.length;
        yield piece;
      }
    };
    await expect(to.snapshots.receive(messageOf(meta(9)), counted(), () => undefined)).rejects.toThrow(
      `not enough disk space: a snapshot of ${sizeBytes} bytes needs ${2 * sizeBytes} bytes, ${availableBytes} are available`,
    );
    expect(received).toBeLessThan(10_000);
    expect(to.names()).toEqual(['kontiki-db']);
    availableBytes++;
    await to.snapshots.receive(messageOf(meta(9)), counted(), () => undefined);
    expect(to.names()).toEqual(['kontiki-db', 'kontiki-db-0000000000000009']);
    await Promise.all([from.slot.close(), to.slot.close()]);
  });

  it('for a client leaves no file behind', async () => {
    const host = await Host.start();
    const file = await host.snapshots.export();
    expect(await bytesOf(file)).toHaveLength(file.sizeBytes);
    expect(host.names()).toEqual(['kontiki-db']);
    await host.slot.close();
  });

  it('replaces a database that stays until its last read has ended, whatever is saved meanwhile', async () => {
    const [from, to] = [await Host.start(), await Host.start()];
    const sent = await from.snapshots.open(await from.snapshots.capture(meta(9)));
    await to.snapshots.receive(messageOf(meta(9)), sent.chunks, sent.sha256);
    const { backend, removeBefore } = await to.snapshots.openReceived(9);
    const before = to.slot.swap(backend);
    await to.snapshots.save(meta(12));
    expect(to.names()).toEqual(['kontiki-db', 'kontiki-db-0000000000000009']);
    await before.close();
    await Promise.all([removeBefore(), to.snapshots.save(meta(13))]);
    expect(to.names()).toEqual(['kontiki-db-0000000000000009']);
    await sent.release();
    await Promise.all([from.slot.close(), to.slot.close()]);
  });

  it('that raft had no use for goes with the next save', async () => {
    const [from, to] = [await Host.start(), await Host.start()];
    const sent = await from.snapshots.open(await from.snapshots.capture(meta(9)));
    await to.snapshots.receive(messageOf(meta(9)), sent.chunks, sent.sha256);
    await to.snapshots.save(meta(8));
    expect(to.names()).toEqual(['kontiki-db', 'kontiki-db-0000000000000009']);
    await to.snapshots.save(meta(12));
    expect(to.names()).toEqual(['kontiki-db']);
    await sent.release();
    await Promise.all([from.slot.close(), to.slot.close()]);
  });
});

describe('databases side by side', () => {
  it('those ahead of the log, and unfinished ones, are not for use', async () => {
    const directory = join(root, String(++folders));
    for (const path of [`${directory}/kontiki-db`, ...[5, 9, 12].map((index) => databaseDirOf(directory, index))]) {
      await nodeFileSystem.makeDirectory(path);
    }
    const making = unfinishedOf(databaseDirOf(directory, 7));
    await nodeFileSystem.makeDirectory(making);
    expect(await databasesUpTo(nodeFileSystem, directory, 9)).toEqual({
      candidates: [`${directory}/kontiki-db`, databaseDirOf(directory, 5), databaseDirOf(directory, 9)],
      unfinished: [databaseDirOf(directory, 12), making],
    });
  });

  it('a new member has none and begins with the first', async () => {
    const directory = join(root, String(++folders));
    await nodeFileSystem.makeDirectory(directory);
    expect((await databasesUpTo(nodeFileSystem, directory, 0)).candidates).toEqual([`${directory}/kontiki-db`]);
    expect(existsSync(`${directory}/kontiki-db`)).toBe(false);
  });
});
