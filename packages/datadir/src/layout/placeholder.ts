/*
 * The conversion of a directory of etcd leaves a placeholder with the name of etcd's oldest segment. A copy from before the conversion has
 * that segment. Putting the copy back overwrites the placeholder; `cp -n` and `rsync -u`, which would not touch a log of etcd, leave it.
 */
import { type FileSystem, fromLatin1, toLatin1 } from '@kontiki/std';
import { isFile, listIfExists } from './data-dir.js';
import { ETCD_NAMES, isSegmentName } from './names.js';

/** A whole record that is no message. etcd refuses that; it would "repair" a record that is cut short, and start without a log. */
const TEXT = 'No log of etcd: the log of Kontiki is in the files *.kontiki.wal.\n'.padEnd(72, '\n');
const CONTENT = String.fromCharCode(TEXT.length).padEnd(8, '\0') + TEXT;

/** The files in the directory of a log that are named like segments of etcd. */
export interface EtcdSegments {
  readonly segments: readonly string[];
  readonly placeholders: readonly string[];
}

export async function listEtcdSegments(fileSystem: FileSystem, directory: string): Promise<EtcdSegments> {
  const [segments, placeholders]: [string[], string[]] = [[], []];
  for (const name of await listIfExists(fileSystem, directory)) {
    if (!isSegmentName(name, ETCD_NAMES)) continue;
    ((await isPlaceholder(fileSystem, `${directory}/${name}`)) ? placeholders : segments).push(name);
  }
  return { segments, placeholders };
}

/** Writes the placeholder for the log in `from` into the directory `to`, which the caller must sync. */
export async function writePlaceholder(fileSystem: FileSystem, from: string, to: string): Promise<void> {
  const name = (await fileSystem.list(from)).find((each) => isSegmentName(each, ETCD_NAMES));
  if (name === undefined) return;
  const file = await fileSystem.open(`${to}/${name}`, 'create');
  try {
    await file.write([fromLatin1(CONTENT)], 0);
    await file.datasync();
  } finally {
    await file.close();
  }
}

async function isPlaceholder(fileSystem: FileSystem, path: string): Promise<boolean> {
  if (!(await isFile(fileSystem, path))) return false;
  const file = await fileSystem.open(path, 'read');
  const bytes = new Uint8Array(CONTENT.length + 1);
  const length = await file.read(bytes, 0).finally(() => file.close());
  return toLatin1(bytes.subarray(0, length)) === CONTENT;
}
