/*
 * Files in `member/snap` that keep a finding about the member's data beyond a restart. That a mark exists is what
 * counts; its text is the reason, for people.
 *
 *   corrupt       The database is corrupt. The member runs, but does not serve it until it is sound again.
 *   refused.txt   The data contradicts that of the cluster. The member does not start, and never removes the mark.
 *   removed.txt   A member of its own cluster has told it of its removal. It starts only to join again, or by a force.
 *   exported.txt  etcd may have gone on with its data. The member does not start, and never removes the mark.
 */
import type { FileSystem } from '@kontiki/std';

export const CORRUPT = 'corrupt';
const MAX_REASON_BYTES = 4096;

/** @param directory  `member/snap` @returns the reason; `undefined` if there is no mark */
export function readCorruptionMark(fileSystem: FileSystem, directory: string): Promise<string | undefined> {
  return readMark(fileSystem, `${directory}/${CORRUPT}`, 'it was found corrupt before this start');
}

/** Sets the mark durably, unless it is set. @param reason  `undefined` removes it */
export async function setCorruptionMark(
  fileSystem: FileSystem,
  directory: string,
  reason: string | undefined,
): Promise<void> {
  const path = `${directory}/${CORRUPT}`;
  if (reason !== undefined) await writeMark(fileSystem, directory, path, reason);
  else if (await fileSystem.exists(path)) await fileSystem.remove(path);
}

export function refusalMarkIn(directory: string): string {
  return markIn(directory, 'refused');
}

/** @returns the reason; `undefined` if there is no mark */
export function readRefusalMark(fileSystem: FileSystem, directory: string): Promise<string | undefined> {
  return readMark(fileSystem, refusalMarkIn(directory), 'its data contradicts that of its cluster');
}

/** Sets the mark durably, unless it is set. */
export function setRefusalMark(fileSystem: FileSystem, directory: string, reason: string): Promise<void> {
  return writeMark(fileSystem, directory, refusalMarkIn(directory), reason);
}

/** The marks that keep a member from running. */
export type StartMark = 'refused' | 'removed' | 'exported';

export function markIn(directory: string, mark: StartMark): string {
  return `${directory}/${mark}.txt`;
}

/** Sets the mark durably, unless it is set. */
export function setRemovalMark(fileSystem: FileSystem, directory: string): Promise<void> {
  return writeMark(fileSystem, directory, markIn(directory, 'removed'), 'this member was removed from its cluster');
}

/** Sets the mark durably, unless it is set. @param target  the directory of etcd */
export function setExportMark(fileSystem: FileSystem, directory: string, target: string): Promise<void> {
  return writeMark(fileSystem, directory, markIn(directory, 'exported'), `this member was exported to ${target}`);
}

/** Removes the mark durably, if it is set. */
export async function removeMark(fileSystem: FileSystem, directory: string, mark: StartMark): Promise<void> {
  if (!(await fileSystem.exists(markIn(directory, mark)))) return;
  await fileSystem.remove(markIn(directory, mark));
  await fileSystem.syncDirectory(directory);
}

/** @param defaultReason  for a mark whose text was lost in a crash */
async function readMark(fileSystem: FileSystem, path: string, defaultReason: string): Promise<string | undefined> {
  if (!(await fileSystem.exists(path))) return undefined;
  const file = await fileSystem.open(path, 'read');
  const bytes = new Uint8Array(MAX_REASON_BYTES);
  const length = await file.read(bytes, 0).finally(() => file.close());
  return new TextDecoder().decode(bytes.subarray(0, length)).replaceAll('\0', '').trim() || defaultReason;
}

async function writeMark(fileSystem: FileSystem, directory: string, path: string, reason: string): Promise<void> {
  if (await fileSystem.exists(path)) return;
  const file = await fileSystem.open(path, 'create');
  try {
    // The name first: on a full disk it may fit when the text does not.
    await fileSystem.syncDirectory(directory);
    await file.write([new TextEncoder().encode(`${reason}\n`)], 0);
    await file.datasync();
  } finally {
    await file.close();
  }
}
