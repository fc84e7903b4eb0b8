import { statfs } from 'node:fs/promises';
import { describeFile, listRotated } from './file-list.js';

/** What `kontikictl doctor` needs to tell when an audit log will fill its disk. */
export interface AuditDiskUsage {
  readonly bytes: number;
  readonly maxBytes: number | undefined;
  readonly freeBytes: number;
  /** The size and the age of the newest files. They cover a day, unless the log is younger. */
  readonly recentBytes: number;
  readonly recentSeconds: number;
  /** False if files were deleted or moved away. */
  readonly hasFirstLine: boolean;
}

const RECENT_MS = 86_400_000;

/** @returns `undefined` if the log is in no regular file */
export async function measureDiskUsage(
  { path, maxBytes }: { readonly path: string; readonly maxBytes?: number | undefined },
  nowMs: number,
): Promise<AuditDiskUsage | undefined> {
  const files = [...(await listRotated(path)), await describeFile(path)].filter((file) => file !== undefined);
  if (files.length === 0) return undefined;
  const ages = files.map(({ first }) => nowMs - Date.parse(first.time));
  const recent = Math.max(
    0,
    ages.findLastIndex((ageMs) => ageMs >= RECENT_MS),
  );
  const bytesFrom = (start: number): number => files.slice(start).reduce((sum, { bytes }) => sum + bytes, 0);
  const { bavail, bsize } = await statfs(files.at(-1)!.path);
  return {
    bytes: bytesFrom(0),
    maxBytes,
    freeBytes: bavail * bsize,
    recentBytes: bytesFrom(recent),
    recentSeconds: Math.max(1, Math.round(ages[recent]! / 1000) || 0),
    hasFirstLine: files[0]!.first.number === 1,
  };
}
