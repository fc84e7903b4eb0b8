/*
 * The file `member/snap/corrupt` says that the database beside it was found corrupt, so that the member does not serve
 * it after a restart. That it exists is what counts; its text is the reason, for people.
 */
import type { FileSystem } from '@kontiki/std';

const NAME = 'corrupt';
const MAX_REASON_BYTES = 4096;

/** @param directory  `member/snap` @returns the reason; `undefined` if there is no mark */
export async function readCorruptionMark(fileSystem: FileSystem, directory: string): Promise<string | undefined> {
  if (!(await fileSystem.exists(`${directory}/${NAME}`))) return undefined;
  const file = await fileSystem.open(`${directory}/${NAME}`, 'read');
  const bytes = new Uint8Array(MAX_REASON_BYTES);
  const length = await file.read(bytes, 0).finally(() => file.close());
  return new TextDecoder().decode(bytes.subarray(0, length)).trim() || 'it was found corrupt before this start';
}

/** Sets the mark durably, unless it is set. @param reason  `undefined` removes it */
export async function setCorruptionMark(
  fileSystem: FileSystem,
  directory: string,
  reason: string | undefined,
): Promise<void> {
  const path = `${directory}/${NAME}`;
  if ((await fileSystem.exists(path)) === (reason !== undefined)) return;
  if (reason === undefined) return fileSystem.remove(path);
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
