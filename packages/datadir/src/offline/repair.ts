import { verifyFileBackend } from '@kontiki/mvcc/files';
import type { FileSystem } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import { EMPTY_DATABASE, findReplayObstacle } from '../database/replay-database.js';
import { OfflineError } from '../errors.js';
import { type DataDirPaths, dataDirPaths } from '../layout/data-dir.js';
import { isDatabaseName } from '../layout/database-dirs.js';
import { freeName } from '../layout/move-files.js';
import { BEFORE_REPAIR, NAMES } from '../layout/names.js';
import { REBUILD_OR_RESTORE } from '../layout/remedies.js';
import { scanRetainedLog } from '../log/retained-log.js';
import { admitCommand, findNames } from './data-directory.js';
import { type VerifyOptions, verifyFiles } from './verify-directory.js';
import { whileLocked } from './while-locked.js';

export type RepairResult =
  | { readonly kind: 'not needed' }
  | { readonly kind: 'repaired'; readonly keptIn: string; readonly entries: number; readonly sizeBytes: number };

/**
 * Sets the damaged database of a stopped member aside, if the log has every write since the member was empty. The next
 * start builds the database again. The log is not changed, and an interrupted repair can be repeated.
 *
 * @throws OfflineError, WalError; nothing is changed then
 */
export function repair(options: VerifyOptions): Promise<RepairResult> {
  const paths = dataDirPaths(options.dataDirectory.replace(/(.)\/+$/, '$1'), options.walDirectory);
  return whileLocked(paths, () => repairFiles(nodeFileSystem, paths));
}

/** {@link repair} on directories that are locked. */
export async function repairFiles(fileSystem: FileSystem, paths: DataDirPaths): Promise<RepairResult> {
  const { snap, wal } = paths;
  const refusal = (reason: string, remedy: string = REBUILD_OR_RESTORE): OfflineError =>
    new OfflineError('OFFLINE_CORRUPT', `${reason}. Nothing was changed. ${remedy}`);
  const damage = (await verifyFiles(fileSystem, paths, {})).findings.filter(({ severity }) => severity === 'damaged');
  if (damage.length === 0) return { kind: 'not needed' };
  await admitCommand(fileSystem, paths, 'repair', undefined);
  if ((await findNames(fileSystem, paths)) !== NAMES)
    throw refusal(`${paths.root} has the format of etcd or of an earlier release`);
  const other = damage.find(({ path }) => !path.startsWith(`${snap}/`));
  if (other !== undefined) throw refusal(other.problem, other.remedy);

  const retained = await scanRetainedLog({ fileSystem, directory: wal });
  const databases = (await fileSystem.list(snap)).filter((name) => isDatabaseName(name));
  let obstacle = await findReplayObstacle(fileSystem, snap, retained, EMPTY_DATABASE);
  // What is readable of a database may show that it has writes which the log lacks.
  for (const name of databases) {
    const { tables = EMPTY_DATABASE } = await verifyFileBackend({ fileSystem, directory: `${snap}/${name}` });
    obstacle ??= await findReplayObstacle(fileSystem, snap, retained, tables);
  }
  if (obstacle !== undefined) throw refusal(`the database cannot be rebuilt from the log in ${wal}: ${obstacle}`);

  const keptIn = `${snap}/${BEFORE_REPAIR}`;
  await fileSystem.makeDirectory(keptIn);
  await fileSystem.syncDirectory(snap);
  for (const name of databases)
    await fileSystem.rename(`${snap}/${name}`, await freeName(fileSystem, `${keptIn}/${name}`));
  for (const directory of [keptIn, snap]) await fileSystem.syncDirectory(directory);
  return { kind: 'repaired', keptIn, entries: retained.terms.length, sizeBytes: retained.sizeBytes };
}
