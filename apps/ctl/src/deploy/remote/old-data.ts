/*
 * Finds and fetches the data that a restore has renamed aside on a member's machine.
 */
import { createHash } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { posix } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { limitsIn } from '../../cluster-folder/setting-values.js';
import { BEFORE_RESTORE, STAGED } from '../plan/data-directories.js';
import { configOf, type Service } from '../plan/model.js';
import { oldPathOf } from '../plan/way-back.js';
import { readLog } from './member-data.js';
import { remoteBackup } from './remote-backup.js';
import type { RemoteShell } from './remote-shell.js';
import { type Call, scriptOf } from './script.js';
import functions from './scripts/old-data.sh?raw';

async function run(shell: RemoteShell, ...calls: readonly Call[]): Promise<string> {
  return (await shell.run(scriptOf(functions, ...calls))).toString();
}

/**
 * @param paths  the member's directories, without links
 * @returns the member with the directories that it had before the restore `id`; undefined if they have no data
 */
export async function findOldData(
  shell: RemoteShell,
  service: Service,
  { paths, id }: { readonly paths: readonly string[]; readonly id: string },
): Promise<Service | undefined> {
  const existing = (await run(shell, ...paths.map((path) => ['list_paths', path + BEFORE_RESTORE]))).split('\0');
  const [dataDirectory, separateLog] = paths.map((path) => oldPathOf(path, existing, id));
  const walDirectory =
    separateLog ?? posix.join(dataDirectory!, posix.relative(service.dataDirectory!, service.walDirectory!));
  const hasData = (await run(shell, ['has_member', dataDirectory!])) !== '';
  return hasData ? { ...service, dataDirectory, walDirectory } : undefined;
}

export interface FetchOptions {
  /** The member's present data directory, beside which the machine needs room. */
  readonly beside: string;
  /** The last index of the log, if the database has not reached it. */
  readonly replayedIndex: number | undefined;
  /** On this machine. */
  readonly file: string;
  readonly signal: AbortSignal;
}

/** Copies the database of a stopped member into a file, in the format of a snapshot without a checksum. */
export async function fetchOldData(
  shell: RemoteShell,
  old: Service,
  { beside, replayedIndex, file, signal }: FetchOptions,
): Promise<void> {
  // With this name, the next restore removes what a broken connection has left.
  const directory = `${beside}${STAGED}old`;
  await run(shell, ['begin_private', directory]);
  try {
    const { quota } = limitsIn(configOf(old));
    const replays = replayedIndex !== undefined;
    if (replays) {
      await run(shell, ['replay_log', directory, old.dataDirectory!, old.walDirectory!, quota]);
      const copy = { ...old, dataDirectory: `${directory}/copy`, walDirectory: `${directory}/copy/member/wal` };
      const { appliedIndex = 0, problem = 'it has stopped early' } = await readLog(shell, copy, { state: 'stopped' });
      if (appliedIndex < replayedIndex)
        throw new Error(`a copy of ${old.dataDirectory} on ${old.machine} has not applied its log: ${problem}`);
    }
    const checksum = await run(shell, [
      'write_database',
      directory,
      replays ? `${directory}/copy` : old.dataDirectory!,
    ]);
    const hash = createHash('sha256');
    const chunks = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
      for await (const chunk of remoteBackup(shell, directory).read('file/member/snap/db')) {
        hash.update(chunk);
        yield chunk;
      }
    };
    await pipeline(chunks, createWriteStream(file, { mode: 0o600 }), { signal });
    if (!checksum.includes(hash.digest('hex')))
      throw new Error(`the old data of ${old.name} has changed on its way here: check the disks of ${old.machine}`);
  } finally {
    // A broken connection has its own error.
    await run(shell, ['remove_private', directory]).catch(() => undefined);
  }
}
