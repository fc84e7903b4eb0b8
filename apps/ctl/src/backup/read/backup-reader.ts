import { OfflineError, SnapshotReader } from '@kontiki/datadir/offline';
import { type Catalog, type CatalogOptions, readCatalog } from '../catalog.js';
import { BackupError, damaged, isBackupError, isDamage } from '../errors.js';
import { type Entry, readSegment } from '../format/changes-file.js';
import { isCompressedName } from '../format/file-names.js';
import type { DataFile, FullSnapshot, IndexRecord, Segment } from '../format/index-record.js';
import { Checksum } from '../hashes.js';
import { decompress } from '../storage/compression.js';
import type { Decryptor } from '../storage/encryption.js';
import { chunksOf, type Extent, Scratch } from '../storage/scratch.js';

export interface ReaderOptions extends CatalogOptions {
  readonly decryptor?: Decryptor | undefined;
  /** Called with the bytes of the backup that were read since the last call. */
  readonly onRead?: (bytes: number) => void;
}

/**
 * Reads the files of a backup, verified, decrypted and decompressed. Methods throw a BackupError `CORRUPT` or `MISSING` with the name
 * of a file that cannot be used.
 */
export class BackupReader {
  readonly options: ReaderOptions;

  constructor(options: ReaderOptions) {
    this.options = options;
  }

  /**
   * Runs `work` with the catalog. If it meets a damaged or missing file, it is run again with a catalog that knows of
   * that: another way may lead to the same point, or a writer may have replaced the file.
   */
  async despiteDamage<T>(work: (catalog: Catalog) => Promise<T>): Promise<T> {
    const found = new Map<string, string>();
    for (let catalog = await readCatalog(this.options); ;) {
      try {
        return await work(withDamage(catalog, found));
      } catch (error) {
        if (!isDamage(error) || found.has(error.file)) throw error;
        found.set(error.file, error.message);
        // Files do not change, so only one that is gone shows that the catalog is out of date.
        if (error.code === 'MISSING') catalog = await readCatalog(this.options);
      }
    }
  }

  /** @throws BackupError `KEY` unless the file can be decrypted, or is not encrypted */
  checkKey({ name, recipients }: DataFile): void {
    const own = this.options.decryptor?.recipients;
    if (recipients.length === 0 || own?.some((recipient) => recipients.includes(recipient))) return;
    const remedy =
      own === undefined ? 'name its secret key with --identity-file' : `--identity-file is for ${own.join()}`;
    throw new BackupError('KEY', `${name} is encrypted for ${recipients.join(' and ')}: ${remedy}`);
  }

  /** Appends the contents of a file to a temporary one. */
  async copy({ file }: IndexRecord, scratch: Scratch): Promise<Extent> {
    return scratch.append(this.#contents(file));
  }

  /** The contents of a file, which stay readable if it is removed. */
  async open(record: IndexRecord): Promise<Extent & AsyncDisposable> {
    const { storage, scratch: space } = this.options;
    const { name, recipients } = record.file;
    if (storage.open !== undefined && recipients.length === 0 && !isCompressedName(name)) {
      const file = await storage.open(name);
      try {
        const extent = { file, start: 0, end: await file.size() };
        await drain(this.#verified(record.file, chunksOf(extent)));
        return { ...extent, [Symbol.asyncDispose]: () => file.close() };
      } catch (error) {
        await file.close();
        throw error;
      }
    }
    const scratch = await Scratch.create(space);
    try {
      await this.copy(record, scratch);
      return scratch;
    } catch (error) {
      await scratch[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** Opens a full snapshot, which is sound then. */
  async openSnapshot(full: FullSnapshot): Promise<Extent & AsyncDisposable> {
    const opened = await this.open(full);
    // What has the checksum of its index file was verified before it was stored.
    if (full.file.sha256 !== '') return opened;
    try {
      const snapshot = await SnapshotReader.open(opened.file);
      await snapshot.check();
      if (snapshot.revision === full.at.revision) return opened;
      throw damaged(full.file.name, `it has revision ${snapshot.revision}`);
    } catch (error) {
      await opened[Symbol.asyncDispose]();
      throw error instanceof OfflineError ? damaged(full.file.name, error.message) : error;
    }
  }

  async *entries(segment: Segment): AsyncGenerator<Entry, void, undefined> {
    await using opened = await this.open(segment);
    yield* readSegment(segment, opened);
  }

  /** Reads a file completely. Without a secret key, an encrypted one is only compared with its checksum. */
  async verify(record: IndexRecord): Promise<void> {
    const { storage, decryptor } = this.options;
    const { file } = record;
    if (file.sha256 !== '') {
      await drain(decryptor === undefined ? this.#verified(file, storage.read(file.name)) : this.#contents(file));
    } else if (record.kind === 'changes') await drain(this.entries(record));
    else await (await this.openSnapshot(record))[Symbol.asyncDispose]();
  }

  async *#contents(file: DataFile): AsyncGenerator<Uint8Array, void, undefined> {
    const { storage, decryptor } = this.options;
    this.checkKey(file);
    const stored = this.#verified(file, storage.read(file.name));
    try {
      const plain = file.recipients.length === 0 ? stored : decryptor!.decrypt(file.name, stored);
      yield* isCompressedName(file.name) ? decompress(file.name, plain) : plain;
    } catch (error) {
      // The key is the right one.
      throw isBackupError(error, 'KEY')
        ? damaged(file.name, 'its header is not for the key that it was written for')
        : error;
    }
  }

  async *#verified(file: DataFile, chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
    const checksum = new Checksum();
    for await (const chunk of checksum.of(chunks)) {
      this.options.onRead?.(chunk.length);
      yield chunk;
    }
    if (file.sha256 !== '' && checksum.hex() !== file.sha256) throw damaged(file.name, 'its SHA-256 is another one');
  }
}

/** Adds damage that was found by reading, as far as its files are still part of the backup. */
export function withDamage(catalog: Catalog, found: ReadonlyMap<string, string | undefined>): Catalog {
  const damage = new Map(catalog.damage);
  for (const { file } of catalog.records) {
    const reason = found.get(file.name);
    if (reason !== undefined) damage.set(file.name, reason);
  }
  return { ...catalog, damage };
}

async function drain(items: AsyncIterable<unknown>): Promise<void> {
  for await (const _ of items);
}
