import { BackupError, damaged, isDamage, missing } from './errors.js';
import { MAX_JSON_BYTES } from './format/checksummed-json.js';
import {
  INDEX_PREFIX,
  indexName,
  isPruneName,
  parseDataName,
  parseIndexName,
  parseRequestName,
} from './format/file-names.js';
import { readFormat1 } from './format/format-1.js';
import { checkFormat, FORMAT, FORMAT_FILE, readFormatFile } from './format/format-file.js';
import { decodeIndexRecord, type FullSnapshot, type IndexRecord, lastPollOf } from './format/index-record.js';
import { isPruned, type PruneRecord, readPruneRecords } from './format/prune-record.js';
import type { ScratchSpace } from './storage/scratch.js';
import { listAll, readUpTo, type Storage, type StoredFile } from './storage/storage.js';

/** Index files that are read at the same time. */
const MAX_READS = 16;
/** How often a backup is listed if its files change meanwhile. */
const MAX_LISTINGS = 5;

/** What a backup says about itself. The contents of its files are not looked at. */
export interface Catalog {
  /** In the order in which they were added, without those that were replaced. */
  readonly records: readonly IndexRecord[];
  /** Why files cannot be used, by their names. */
  readonly damage: ReadonlyMap<string, string>;
  /** The file with the last changes cannot be read, so nobody knows where the backup ends. */
  readonly isEndUnknown: boolean;
  /** Of the last index file; 0 if there is none. */
  readonly lastSequence: number;
  readonly pruned: PruneRecord;
  /** All there are. */
  readonly files: readonly StoredFile[];
}

export interface CatalogOptions {
  readonly storage: Storage;
  readonly scratch: ScratchSpace;
}

/** Index files that were read, by their numbers. It is changed, and has only those that still exist. */
export type IndexCache = Map<number, IndexRecord>;

type ListingOptions = CatalogOptions & { readonly cache?: IndexCache };

/** @throws BackupError `MISMATCH` if there is no backup, or one of a later format */
export async function readCatalog(options: CatalogOptions): Promise<Catalog> {
  const catalog = await readSteadily(options, false);
  if (catalog.files.some(({ name }) => isOfBackup(name))) return catalog;
  const remedy = 'name the place that `backup run --to` writes';
  throw new BackupError('MISMATCH', `${options.storage.location} has no backup: ${remedy}`);
}

/** Only the records from the last full snapshot on, which a writer needs. There may be none. */
export function readCatalogEnd(options: ListingOptions): Promise<Catalog> {
  return readSteadily(options, true);
}

/** @returns undefined if there is none, or it is damaged */
export async function readLastRecord(storage: Storage): Promise<IndexRecord | undefined> {
  const files = await listAll(storage, { prefix: INDEX_PREFIX });
  const last = files.flatMap(({ name }) => parseIndexName(name) ?? []).slice(-1);
  return (await readIndex(storage, last, false, new Map())).records[0];
}

export function isOfBackup(name: string): boolean {
  const parsed = parseIndexName(name) ?? parseDataName(name) ?? parseRequestName(name);
  return name === FORMAT_FILE || isPruneName(name) || parsed !== undefined;
}

/** A file that a writer or a prune removes during the listing looks like a missing one. */
async function readSteadily(options: ListingOptions, isEndEnough: boolean): Promise<Catalog> {
  let catalog = await read(options, isEndEnough);
  for (let listings = 1; catalog.damage.size > 0 && listings < MAX_LISTINGS; listings++) {
    const before = [...catalog.damage.keys()].join();
    catalog = await read(options, isEndEnough);
    if ([...catalog.damage.keys()].join() === before) break;
  }
  return catalog;
}

async function read({ storage, scratch, cache = new Map() }: ListingOptions, isEndEnough: boolean): Promise<Catalog> {
  // Index files first: the file that one names is older than it, so it is in the second listing.
  const indexFiles = await listAll(storage, { prefix: INDEX_PREFIX });
  const files = await listAll(storage);
  const damage = new Map<string, string>();
  const note = ({ file, message }: BackupError): void => void damage.set(file!, message);
  const pruned = await readPruneRecords(storage, files, note);
  const sequences = indexFiles
    .flatMap(({ name }) => parseIndexName(name) ?? [])
    .filter((each) => !isPruned(each, pruned));
  const { records, errors, firstSequence } = await readIndex(storage, sequences, isEndEnough, cache);
  const replaced = new Set(records.flatMap((record) => (record.kind === 'changes' ? record.replaces : [])));
  const lastSequence = Math.max(sequences.at(-1) ?? 0, pruned.below - 1);
  const present = new Set(sequences);
  for (const [sequence, error] of errors) if (!replaced.has(sequence)) note(error);
  // Those before the first one were pruned. One of each gap is named.
  for (const known of new Set([...sequences, ...replaced])) {
    const next = known + 1;
    const isInside = known >= firstSequence && next >= pruned.below && next < lastSequence;
    if (isInside && !present.has(next) && !replaced.has(next)) note(missing(indexName(next)));
  }
  for (const kept of pruned.kept) if (!present.has(kept)) note(missing(indexName(kept)));
  for (const sequence of cache.keys()) if (!present.has(sequence)) cache.delete(sequence);
  const current = records.filter(({ sequence }) => !replaced.has(sequence));
  const sizes = new Map(files.map(({ name, bytes }) => [name, bytes]));
  for (const { file } of current) {
    const bytes = sizes.get(file.name);
    if (bytes === undefined) note(missing(file.name));
    else if (bytes !== file.bytes) note(damaged(file.name, `it has ${bytes} bytes instead of ${file.bytes}`));
  }
  const format = await readFormatFile(storage);
  // Next to a sound index file of this format, a higher number is a flipped bit.
  const isLater = typeof format === 'object' && format.format > FORMAT;
  if (isLater && !records.some(({ sequence }) => sequence === lastSequence)) checkFormat(FORMAT_FILE, format.format);
  if (format === 'damaged' || isLater) note(damaged(FORMAT_FILE, 'the next `backup run` writes it again'));
  const last = records.at(-1);
  const newest = (last?.kind === 'full' && last.overtakenBy) || lastSequence;
  const isLost = (sequence: number): boolean => sequence > 0 && !records.some((each) => each.sequence === sequence);
  const catalog = {
    records: current,
    damage,
    isEndUnknown: [lastSequence, newest].some(isLost),
    lastSequence,
    pruned,
    files,
  };
  if (isEndEnough) return catalog;
  const clusterId = typeof format === 'object' ? format.clusterId.toString(16) : '0';
  const older = await readFormat1(storage, scratch, files, clusterId);
  older.damage.forEach(note);
  const hasFull = current.some(({ kind }) => kind === 'full');
  const isEndUnknown = catalog.isEndUnknown || (older.isEndUnknown && !hasFull);
  return { ...catalog, records: [...older.records, ...current], isEndUnknown };
}

interface Index {
  readonly records: readonly IndexRecord[];
  readonly errors: ReadonlyMap<number, BackupError>;
  /** Of the oldest file that was read. */
  readonly firstSequence: number;
}

/** Reads from the last file backwards. */
async function readIndex(
  storage: Storage,
  sequences: readonly number[],
  isEndEnough: boolean,
  cache: IndexCache,
): Promise<Index> {
  const records: IndexRecord[] = [];
  const errors = new Map<number, BackupError>();
  const readOne = async (sequence: number): Promise<void> => {
    try {
      const record =
        cache.get(sequence) ??
        decodeIndexRecord(sequence, await readUpTo(storage.read(indexName(sequence)), MAX_JSON_BYTES));
      cache.set(sequence, record);
      records.push(record);
    } catch (error) {
      if (!isDamage(error)) throw error;
      errors.set(sequence, error);
    }
  };
  let end = sequences.length;
  while (end > 0 && !(isEndEnough && reachesFullSnapshot(records))) {
    const start = Math.max(0, end - MAX_READS);
    await Promise.all(sequences.slice(start, end).map(readOne));
    end = start;
  }
  return { records: records.sort((a, b) => a.sequence - b.sequence), errors, firstSequence: sequences[end] ?? 0 };
}

/** A full snapshot is added after the changes that were recorded while it was stored. */
function reachesFullSnapshot(records: readonly IndexRecord[]): boolean {
  const isBefore = (record: IndexRecord, full: FullSnapshot): boolean =>
    record !== full && (record.chain < full.chain || lastPollOf(record).number <= full.at.number);
  const fulls = records.filter((record) => record.kind === 'full');
  return fulls.some((full) => records.some((record) => record.sequence < full.sequence && isBefore(record, full)));
}
