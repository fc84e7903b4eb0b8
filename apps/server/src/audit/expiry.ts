/*
 * Deletes the oldest files of an audit log. Each deletion is recorded first, so a kill leaves at most a recorded file
 * that still exists. The next pass records and deletes it again.
 */
import { rm } from 'node:fs/promises';
import { basename } from 'node:path';
import { describeFile, type ListedFile, lastLineOf } from './file-list.js';
import type { ChainPosition } from './hash-chain.js';

export interface ExpiryRecord {
  readonly event: 'expired';
  readonly firstLine: number;
  readonly lastLine: number;
  readonly lastHash: string;
  readonly file: string;
}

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
 * @param record  must resolve only when the record is durable
 * @returns false if another program has moved a file, so that they have to be listed again
 */
export async function expire(
  files: readonly ListedFile[],
  maxBytes: number,
  record: (fields: ExpiryRecord) => Promise<void>,
): Promise<boolean> {
  let total = files.reduce((sum, { bytes }) => sum + bytes, 0);
  for (const file of files) {
    if (total <= maxBytes) break;
    const { path, first, bytes } = file;
    const last = await lastLineOf(file);
    if (last === undefined) return false;
    const lines = { firstLine: first.number, lastLine: last.number, lastHash: last.hash };
    await record({ event: 'expired', ...lines, file: basename(path) });
    // logrotate may have given the name to a newer file meanwhile.
    if ((await describeFile(path))?.first.hash !== first.hash) return false;
    await rm(path, { force: true });
    total -= bytes;
  }
  return true;
}
