/*
 * `member/snap/forced.json` records that `--force-new-cluster` has acted, so that a flag that stays set does not act again.
 */
import { type FileSystem, replaceFile } from '@kontiki/std';
import { DataDirError } from './data-dir.js';

/** Far more than a path and the addresses of any member. */
const MAX_RECORD_BYTES = 2 ** 20;

export interface ForceRecord {
  /** Absolute. Together with `peerListeners`, it tells the forced member from a copy of its files. */
  readonly dataDirectory: string;
  /** `--listen-peer-urls`, sorted. */
  readonly peerListeners: readonly string[];
  /** Present from before the first change until the revision is raised. The member serves nobody meanwhile. */
  readonly bump?: PendingBump;
}

export interface PendingBump {
  readonly amount: number;
  /** The operator has named no amount, so `raisedRevision` decides. Release 0.7.0 ignores this, and adds `amount`. */
  readonly isDefault?: true;
  /** The new revision. It is known once the log is applied, and recorded before the database gets it. */
  readonly revision?: number;
}

/** @param snap  `member/snap` */
export function forceRecordIn(snap: string): string {
  return `${snap}/forced.json`;
}

/** @throws DataDirError if the record is damaged */
export async function readForceRecord(fileSystem: FileSystem, snap: string): Promise<ForceRecord | undefined> {
  const path = forceRecordIn(snap);
  if (!(await fileSystem.exists(path))) return undefined;
  const file = await fileSystem.open(path, 'read');
  const bytes = new Uint8Array(MAX_RECORD_BYTES);
  const length = await file.read(bytes, 0).finally(() => file.close());
  try {
    const record: ForceRecord = JSON.parse(new TextDecoder().decode(bytes.subarray(0, length)));
    const { dataDirectory, peerListeners, bump } = record;
    const numbers = bump === undefined ? [] : [bump.amount, bump.revision ?? 0];
    if (typeof dataDirectory === 'string' && Array.isArray(peerListeners) && numbers.every(Number.isSafeInteger)) {
      return record;
    }
    throw new Error('a field is missing');
  } catch (cause) {
    throw new DataDirError(
      `${path} is damaged, so it is unknown whether --force-new-cluster has acted already. Delete that file, and ` +
        'remove the flag unless you want to remove all other members now',
      { cause },
    );
  }
}

/** Atomic and durable. The directory must be locked. */
export function writeForceRecord(fileSystem: FileSystem, snap: string, record: ForceRecord): Promise<void> {
  const path = forceRecordIn(snap);
  return replaceFile(fileSystem, path, new TextEncoder().encode(`${JSON.stringify(record)}\n`), `${path}.tmp`);
}

/** The next start with the flag forces again. */
export async function removeForceRecord(fileSystem: FileSystem, snap: string): Promise<void> {
  if (!(await fileSystem.exists(forceRecordIn(snap)))) return;
  await fileSystem.remove(forceRecordIn(snap));
  await fileSystem.syncDirectory(snap);
}
