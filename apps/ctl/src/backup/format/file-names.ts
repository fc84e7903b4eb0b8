/*
 * The files of a backup; apps/ctl/docs/backup-format.md describes them.
 *
 *   backup.json                                                              the format
 *   index-0000000007.json                                                    what one file has; it adds that to the backup
 *   full-0000000000001234-20261220T173000123Z-7-3fa2b1c0.db[.gz][.age]       a snapshot
 *   changes-0000000000001000-20261220T170000123Z-8-91d04e7a.log[.gz][.age]   changes
 *   pruned-5c01d2aa.json                                                     which old index files a prune has kept
 *   request-86400000-0b7e44f1                                                asks the service for a backup
 *
 * After the revision and the time come the number of the next index file when the file was begun, and random digits.
 * Names of format 1 end after the time.
 */
import { formatTime } from '../format-time.js';
import { uniqueName } from '../hashes.js';
import { COMPRESSED_SUFFIX } from '../storage/compression.js';
import { ENCRYPTED_SUFFIX } from '../storage/encryption.js';
import { REQUEST_PREFIX } from '../storage/storage.js';

export const INDEX_PREFIX = 'index-';

export function indexName(sequence: number): string {
  return `${INDEX_PREFIX}${String(sequence).padStart(10, '0')}.json`;
}

/** @returns undefined for a file of another kind */
export function parseIndexName(name: string): number | undefined {
  const [, sequence] = /^index-(\d{10})\.json$/.exec(name) ?? [];
  return sequence === undefined ? undefined : Number(sequence);
}

export interface DataName {
  readonly kind: 'full' | 'changes';
  readonly revision: number;
  readonly timeMs: number;
  /** 0 for a file of format 1. */
  readonly sequence: number;
}

/** Another name at each call. */
export function newDataName(
  { kind, revision, timeMs, sequence }: DataName,
  { isCompressed, isEncrypted }: { readonly isCompressed: boolean; readonly isEncrypted: boolean },
): string {
  const time = formatTime(timeMs).replace(/[-:.]/g, '');
  const suffix = `${kind === 'full' ? '.db' : '.log'}${isCompressed ? COMPRESSED_SUFFIX : ''}${isEncrypted ? ENCRYPTED_SUFFIX : ''}`;
  return `${kind}-${String(revision).padStart(16, '0')}-${time}-${sequence}-${uniqueName()}${suffix}`;
}

const DATA_NAME =
  /^(full|changes)-(\d{16})-(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)(\d{3})Z(?:-(\d+)-[\da-f]{8})?\.(db|log|log\.open)(?:\.gz)?(?:\.age)?$/;

/** @returns undefined for a file of another kind */
export function parseDataName(name: string): DataName | undefined {
  const [, kind, revision, year, month, day, hour, minute, second, ms, sequence = 0, suffix] =
    DATA_NAME.exec(name) ?? [];
  const timeMs = new Date(`${year}-${month}-${day}T${hour}:${minute}:${second}.${ms}Z`).getTime();
  if (Number.isNaN(timeMs) || (kind === 'full') !== (suffix === 'db')) return undefined;
  return { kind: kind as DataName['kind'], revision: Number(revision), timeMs, sequence: Number(sequence) };
}

export function isCompressedName(name: string): boolean {
  return name.endsWith(COMPRESSED_SUFFIX) || name.endsWith(COMPRESSED_SUFFIX + ENCRYPTED_SUFFIX);
}

export function newPruneName(): string {
  return `pruned-${uniqueName()}.json`;
}

export function isPruneName(name: string): boolean {
  return /^pruned-[\da-f]{8}\.json$/.test(name);
}

/** @param fullEveryMs  a full snapshot is wanted if the last one has this age */
export function newRequestName(fullEveryMs: number): string {
  return `${REQUEST_PREFIX}${Math.ceil(fullEveryMs)}-${uniqueName()}`;
}

/** @returns undefined for a file of another kind */
export function parseRequestName(name: string): { readonly fullEveryMs: number } | undefined {
  const [, fullEveryMs] = /^request-(\d+)-[\da-f]{8}$/.exec(name) ?? [];
  return fullEveryMs === undefined ? undefined : { fullEveryMs: Number(fullEveryMs) };
}
