import { storageVersionOf } from '@kontiki/cluster';
import {
  correctMembers,
  databaseDirOf,
  findV2Data,
  listDatabases,
  loadSnapshotFile,
  type MemberBackend,
  MetaTable,
  openSnapshotFile,
  readMembers,
  type Sha256,
  sizeFromFront,
  unfinishedOf,
} from '@kontiki/datadir';
import type { CopiedPart, ReadView } from '@kontiki/mvcc/files';
import type { SnapshotMessage, SnapshotMeta, SnapshotStore } from '@kontiki/raft';
import type { SnapshotFilesPort } from '@kontiki/rafthttp';
import { assert, type Clock, equals, type File, type FileSystem, type Logger } from '@kontiki/std';
import type { SnapshotMetrics } from '../observability/server-metrics.js';
import { IncomingFiles } from './incoming-files.js';
import { OutgoingSnapshots, type PeerSnapshot } from './outgoing-snapshots.js';
import type { SnapshotStream } from './snapshot-stream.js';
import type { SwappableBackend } from './swappable-backend.js';
import { timed } from './timed.js';

/** Must reject if the received database of the snapshot at `index` may not replace the one in use. */
export type SnapshotCheck = (received: MemberBackend, index: number) => Promise<void>;

export interface MemberSnapshotsOptions {
  readonly fileSystem: FileSystem;
  /** `member/snap`: databases and snapshot files. */
  readonly directory: string;
  /** The database in use, and its path: see `DatabaseDir`. */
  readonly backend: SwappableBackend;
  readonly path: string;
  /** Opens a database that is being made, or creates it. It is removed if its commits fail. */
  createBackend(directory: string): Promise<MemberBackend>;
  /** Opens a complete database, to use it. */
  openBackend(directory: string): Promise<MemberBackend>;
  removeDatabase(directory: string): Promise<void>;
  /** Generates a snapshot while it is read. */
  stream(view: ReadView): Promise<SnapshotStream>;
  streamFiles(view: ReadView, parts: readonly CopiedPart[]): AsyncIterable<Uint8Array>;
  /** Called for a received snapshot with data of etcd's v2 API. Must throw unless that data may be left out. */
  discardV2Data?(path: string): void;
  readonly check?: SnapshotCheck;
  sha256(): Sha256;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: SnapshotMetrics;
}

/** Of temporary files, which a start removes. */
export const SUFFIX = '.snap.db';
/** A received file is synced after so many bytes. Otherwise the system writes gigabytes at once, and every log on that disk waits. */
export const SYNC_BYTES: number = 2 * 2 ** 20;
const NOTHING = new Uint8Array(0);

/** Bytes of a received file after which its size is known. */
const FRONT_BYTES = 4096;

/**
 * Snapshots of raft. Saving one is an fsync of the database, after which the log up to there can be released. One for another member is streamed
 * from the database, see {@link OutgoingSnapshots}. The receiving member stores its files beside the database in use, or converts
 * a file in etcd's format, and then passes the message to raft.
 */
export class MemberSnapshots implements SnapshotStore {
  /** Snapshots between members of Kontiki. */
  readonly files: SnapshotFilesPort = {
    open: (data) => this.#outgoing.openFiles(data),
    accept: (offer) => this.#incoming.accept(offer),
    receive: (message, body) => this.#whileReceiving(this.#receiveFiles(message, body)),
  };
  readonly #options: MemberSnapshotsOptions;
  readonly #outgoing: OutgoingSnapshots;
  readonly #incoming: IncomingFiles;
  /** The database in use. */
  #path: string;
  /** Replaced databases that may still be read. The caller of {@link openReceived} removes them. */
  readonly #replaced = new Set<string>();
  #files = 0;
  #transfers = 0;

  constructor(options: MemberSnapshotsOptions) {
    this.#options = options;
    this.#outgoing = new OutgoingSnapshots({ ...options, writeSeconds: options.metrics.writeSeconds });
    this.#incoming = new IncomingFiles(options);
    this.#path = options.path;
  }

  /** Whether a snapshot of the leader is arriving, or being made into a database. */
  get isReceiving(): boolean {
    return this.#transfers > 0;
  }

  async save(meta: SnapshotMeta): Promise<void> {
    const { clock, backend, metrics } = this.#options;
    await timed(clock, [metrics.saveSeconds, metrics.fsyncSeconds], () => backend.commit({ sync: true }));
    await this.#removeSuperseded(meta.index);
  }

  /** Captures the state as of this call for other members. @returns the name to be passed to {@link open} */
  capture(meta: SnapshotMeta): Promise<Uint8Array> {
    return this.#outgoing.capture(meta);
  }

  /** Opens a captured snapshot by the name that {@link capture} returned. @throws Error if it was released */
  open(data: Uint8Array): Promise<PeerSnapshot> {
    return this.#outgoing.open(data);
  }

  /** Ends all transfers to other members. */
  abortTransfers(reason: string): void {
    this.#outgoing.abort(reason);
  }

  /** Ends a transfer of files to this member, and removes them. */
  stop(): Promise<void> {
    return this.#incoming.stop();
  }

  /** Streams the state as of this call, for backups. */
  export(): Promise<SnapshotStream> {
    return this.#outgoing.export();
  }

  /**
   * Receives a snapshot in etcd's format: checks the file, creates a database from it and fsyncs that.
   * @param sha256  called after the end of `body`: the hash of the file, from the sender; undefined if the sender gave none
   * @returns the `data` of the message that is passed to raft
   * @throws Error if the snapshot is invalid, or the disk has no space for it. All its files are removed then
   */
  receive(
    message: SnapshotMessage,
    body: AsyncIterable<Uint8Array>,
    sha256: () => Uint8Array | undefined,
  ): Promise<Uint8Array> {
    return this.#whileReceiving(this.#receiveEtcdFile(message, body, sha256));
  }

  #whileReceiving(transfer: Promise<Uint8Array>): Promise<Uint8Array> {
    this.#transfers++;
    return transfer.finally(() => this.#transfers--);
  }

  async #receiveEtcdFile(
    { snapshot }: SnapshotMessage,
    body: AsyncIterable<Uint8Array>,
    sha256: () => Uint8Array | undefined,
  ): Promise<Uint8Array> {
    const { fileSystem, directory, clock, metrics } = this.#options;
    const v2Path = findV2Data({ v2Store: snapshot.data, entries: [] });
    if (v2Path !== undefined) this.#options.discardV2Data?.(v2Path);
    await this.#incoming.discard();
    const number = ++this.#files;
    const path = `${directory}/received-${number}${SUFFIX}`;
    await this.#make(path, async (file) => {
      const sizeBytes = await this.#receiveToFile(file, body, sha256);
      await timed(clock, [metrics.receivedSaveSeconds], async () => {
        const reader = await openSnapshotFile(file);
        const making = unfinishedOf(`${databaseDirOf(directory, snapshot.meta.index)}-${number}`);
        await this.#options.removeDatabase(making);
        await this.#build(snapshot, making, (backend) => loadSnapshotFile(reader, backend));
      });
      this.#logReceived(snapshot.meta, sizeBytes, 'etcd');
    });
    await fileSystem.remove(path);
    return NOTHING;
  }

  async #receiveFiles({ snapshot }: SnapshotMessage, body: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
    const { clock, metrics } = this.#options;
    const sizeBytes = await this.#incoming.receive(body, (making) =>
      timed(clock, [metrics.receivedSaveSeconds], () => this.#build(snapshot, making)),
    );
    this.#logReceived(snapshot.meta, sizeBytes, 'files');
    return NOTHING;
  }

  #logReceived({ index }: SnapshotMeta, sizeBytes: number, format: 'etcd' | 'files'): void {
    const fields = { 'snapshot-index': index, 'size-bytes': sizeBytes, format };
    this.#options.logger.info('received a snapshot from the leader', fields);
  }

  /** Opens the database of a received snapshot that raft has accepted. It is the one in use from then on. */
  async openReceived(
    index: number,
  ): Promise<{ readonly backend: MemberBackend; readonly removeBefore: () => Promise<void> }> {
    const before = this.#path;
    const path = databaseDirOf(this.#options.directory, index);
    const backend = await this.#options.openBackend(path);
    this.#path = path;
    this.#replaced.add(before);
    const removeBefore = async (): Promise<void> => {
      await this.#options.removeDatabase(before);
      this.#replaced.delete(before);
    };
    return { backend, removeBefore };
  }

  /**
   * Completes the database in `making`, beside the one in use. It gets its name only when it is complete and durable.
   * @param fill  absent if it has the content already
   */
  async #build(
    { meta, data }: SnapshotMessage['snapshot'],
    making: string,
    fill?: (backend: MemberBackend) => Promise<void>,
  ): Promise<void> {
    const { fileSystem, directory, createBackend, removeDatabase } = this.#options;
    const path = databaseDirOf(directory, meta.index);
    // The leader sent the same snapshot twice.
    if (await fileSystem.exists(path)) return;
    try {
      const backend = await createBackend(making);
      try {
        await fill?.(backend);
        // The table of a leader of etcd 3.5 may be outdated.
        const members = await readMembers(backend, { confState: meta.confState, v2Store: data, entries: [] });
        await correctMembers(backend, members, { keepsIdentity: true });
        const table = new MetaTable(backend);
        const { index } = table.applied();
        if (index > meta.index) {
          throw new Error(
            `the applied index ${index} of the snapshot is higher than its announced index ${meta.index}`,
          );
        }
        table.saveApplied(meta);
        table.saveConfState(meta.confState);
        // A snapshot of etcd 3.5 has no storage version.
        if (table.storageVersion() === undefined) table.saveStorageVersion(storageVersionOf(undefined));
        const { clock, metrics } = this.#options;
        await timed(clock, [metrics.receivedFsyncSeconds], () => backend.commit({ sync: true }));
        assert(backend.pending.changes === 0, 'a database would get its name before it is written');
        await this.#options.check?.(backend, meta.index);
      } finally {
        await backend.close();
      }
      await fileSystem.rename(making, path);
      await fileSystem.syncDirectory(directory);
    } catch (error) {
      await removeDatabase(making);
      throw error;
    }
  }

  async #receiveToFile(
    file: File,
    body: AsyncIterable<Uint8Array>,
    sha256: () => Uint8Array | undefined,
  ): Promise<number> {
    const hash = this.#options.sha256();
    let sizeBytes = 0;
    let syncedBytes = 0;
    for await (const chunk of body) {
      hash.update(chunk);
      await file.write([chunk], sizeBytes);
      const isFront = sizeBytes < FRONT_BYTES;
      sizeBytes += chunk.length;
      if (isFront && sizeBytes >= FRONT_BYTES) await this.#checkSpace(await sizeFromFront(file));
      if (sizeBytes - syncedBytes < SYNC_BYTES) continue;
      await file.datasync();
      syncedBytes = sizeBytes;
    }
    const expected = sha256();
    if (expected !== undefined && !equals(hash.digest(), expected)) {
      throw new Error(`the snapshot of ${sizeBytes} bytes was corrupted in transit: its SHA-256 differs`);
    }
    return sizeBytes;
  }

  /** @param sizeBytes  of the snapshot; undefined if it is unknown, because the file is invalid */
  async #checkSpace(sizeBytes: number | undefined): Promise<void> {
    const { fileSystem, directory } = this.#options;
    const availableBytes = await fileSystem.availableBytes?.(directory);
    if (sizeBytes === undefined || availableBytes === undefined) return;
    // The file, and the database that is created from it.
    const neededBytes = 2 * sizeBytes;
    if (neededBytes <= availableBytes) return;
    throw new Error(
      `not enough disk space: a snapshot of ${sizeBytes} bytes needs ${neededBytes} bytes, ${availableBytes} are available`,
    );
  }

  /** Creates a file and removes it again if `work` fails. */
  async #make<T>(path: string, work: (file: File) => Promise<T>): Promise<T> {
    const { fileSystem } = this.#options;
    const file = await fileSystem.open(path, 'create');
    try {
      return await work(file).finally(() => file.close());
    } catch (error) {
      await fileSystem.remove(path);
      throw error;
    }
  }

  /** Removes databases of snapshots that raft did not need, because the log had reached their index. */
  async #removeSuperseded(index: number): Promise<void> {
    const { fileSystem, directory, removeDatabase } = this.#options;
    for (const database of await listDatabases(fileSystem, directory)) {
      if (database.path === this.#path || this.#replaced.has(database.path)) continue;
      if (database.index <= index) await removeDatabase(database.path);
    }
  }
}

/** Removes snapshot files that an earlier process left. */
export async function removeStaleSnapshots(fileSystem: FileSystem, directory: string): Promise<void> {
  for (const name of await fileSystem.list(directory)) {
    if (name.endsWith(SUFFIX)) await fileSystem.remove(`${directory}/${name}`);
  }
}
