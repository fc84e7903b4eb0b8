/*
 * `backup.json` names the format, so that a version that does not know it refuses the backup instead of reading a part.
 */
import { BackupError, isBackupError } from '../errors.js';
import { readUpTo, type Storage } from '../storage/storage.js';

/** Of backups that this version writes, and the latest that it reads. */
export const FORMAT = 3;
export const FORMAT_FILE = 'backup.json';
const MAX_BYTES = 4096;

export interface FormatFile {
  readonly format: number;
  /** Of the first cluster that was backed up. */
  readonly clusterId: bigint;
}

export function encodeFormatFile({ format, clusterId }: FormatFile): Uint8Array {
  return Buffer.from(`${JSON.stringify({ format, clusterId: clusterId.toString(16) }, null, 2)}\n`);
}

/** Later formats are told by their index files too, so nothing depends on this file. */
export async function readFormatFile(storage: Storage): Promise<FormatFile | 'missing' | 'damaged'> {
  const bytes = await readUpTo(storage.read(FORMAT_FILE), MAX_BYTES).catch((error: unknown) => {
    if (!isBackupError(error, 'MISSING')) throw error;
  });
  if (bytes === undefined) return 'missing';
  const [, format, id] = /^\{\s*"format": (\d+),\s*"clusterId": "([\da-f]{1,16})"/.exec(bytes.toString()) ?? [];
  if (format === undefined) return 'damaged';
  const file = { format: Number(format), clusterId: BigInt(`0x${id}`) };
  return file.format > FORMAT || bytes.equals(encodeFormatFile(file)) ? file : 'damaged';
}

/** @throws BackupError `MISMATCH` */
export function checkFormat(name: string, format: number): void {
  if (format <= FORMAT) return;
  const message = `${name} has format ${format}, and this version reads up to ${FORMAT}: use a newer kontikictl`;
  // Unlike an index file, it has no checksum.
  const doubt = name === FORMAT_FILE ? `. If no newer one has written there, the file is damaged: remove ${name}` : '';
  throw new BackupError('MISMATCH', message + doubt);
}
