/*
 * Deletes the oldest files of an audit log. Each deletion is recorded first, so a kill leaves at most a recorded file
 * that still exists. The next pass records and deletes it again.
 */
import { unlink } from 'node:fs/promises';
import { basename } from 'node:path';
import { describeFile, type ListedFile, lastLineOf, MAX_OPEN_FILES } from './file-list.js';
import type { ChainPosition } from './hash-chain.js';

export interface ExpiryRecord {
  readonly event: 'expired';
  readonly firstLine: number;
  readonly lastLine: number;
  readonly lastHash: string;
  readonly file: string;
}

/** An uncompressed file that the member has rotated. Its name is never used again, and its end is cheap to read. */
const OWN_FILE = /T\d\d-\d\d-\d\d\.\d{3}(?!.*\.gz$)/;
const RECORD = /^\{"time":"[^"]*","event":"expired","firstLine":\d+,"lastLine":(\d+),"lastHash":"([\w-]{43})"/;

/** @returns the last line of the expired file, if this line records an expiry */
export function expiryOf(line: string): ChainPosition | undefined {
  const match = RECORD.exec(line);
  return match === null ? undefined : { number: Number(match[1]), hash: match[2]! };
}

/**
 * Deletes files until the rest fits into `maxBytes`.
 *
 * @param files   oldest first
 * @param record  must resolve only when the records are durable
 * @returns false if another program has moved a file, so that they have to be listed again
 */
export async function expire(
  files: readonly ListedFile[],
  maxBytes: number,
  record: (records: readonly ExpiryRecord[]) => Promise<void>,
): Promise<boolean> {
  let total = files.reduce((sum, { bytes }) => sum + bytes, 0);
  const due: ListedFile[] = [];
  for (const file of files) {
    if (total > maxBytes) due.push(file);
    total -= file.bytes;
  }
  while (due.length > 0) {
    const areOwn = due.slice(0, MAX_OPEN_FILES).every(({ path }) => OWN_FILE.test(basename(path)));
    const group = due.splice(0, areOwn ? MAX_OPEN_FILES : 1);
    const records = await Promise.all(group.map(recordOf));
    if (!records.every((each) => each !== undefined)) return false;
    await record(records);
    for (const { path, first } of group) {
      // logrotate may have given the name to a newer file meanwhile.
      if (!areOwn && (await describeFile(path))?.first.hash !== first.hash) return false;
      await unlink(path);
    }
  }
  return true;
}

async function recordOf(listed: ListedFile): Promise<ExpiryRecord | undefined> {
  const last = await lastLineOf(listed);
  const file = basename(listed.path);
  return last && { event: 'expired', firstLine: listed.first.number, lastLine: last.number, lastHash: last.hash, file };
}
