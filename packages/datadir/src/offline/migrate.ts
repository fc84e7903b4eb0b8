import { compareMinorVersions, formatClusterVersion, type MinorVersion } from '@kontiki/cluster';
import type { Backend } from '@kontiki/mvcc';
import type { Entry } from '@kontiki/raft';
import { type Logger, noopLogger } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import { readEtcdLog } from '../etcd/read-log.js';
import type { CommandOptions } from '../progress.js';
import { findDataDirectory } from './data-directory.js';
import { nodeHost } from './host.js';
import { rewriteDatabase } from './rewrite-database.js';
import { withStoppedMember } from './stopped-member.js';
import {
  isUnnamed,
  parseTargetVersion,
  planMigration,
  printMinor,
  readStorageVersion,
  writeStorageVersion,
} from './storage-version.js';

export interface MigrateOptions extends CommandOptions {
  /** The directory of a stopped etcd or Kontiki. */
  readonly dataDirectory: string;
  /** Where the log is, when it is not in the data directory. */
  readonly walDirectory?: string;
  /** `3.5`, `3.6` or `3.7`. */
  readonly targetVersion: string;
  /** Sets the version even where there is no way to it, or the log has entries that the target version cannot read. */
  readonly force?: boolean;
  /** Gets the log lines of etcdutl. */
  readonly logger?: Logger;
}

/** Storage versions, as `3.6`. Equal: there was nothing to do. */
export interface MigrateResult {
  readonly from: string;
  readonly to: string;
}

/**
 * Changes the storage version of a data directory, for a program of another release to start from it. The database of an etcd is written
 * anew for that, which defragments it.
 * @throws OfflineError with etcdutl's texts
 */
export async function migrate(options: MigrateOptions): Promise<MigrateResult> {
  const { dataDirectory, walDirectory = `${dataDirectory}/member/wal` } = options;
  const to = parseTargetVersion(options.targetVersion);
  let from = to;
  if ((await findDataDirectory(dataDirectory)).kind === 'etcd') {
    await rewriteDatabase(nodeHost, options, async (tables) => {
      from = readStorageVersion(tables);
      return change(tables, to, options, async () => (await readEtcdLog(nodeFileSystem, walDirectory)).entries);
    });
  } else {
    await withStoppedMember('rewrite', options, async ({ backend, log }) => {
      from = readStorageVersion(backend);
      await change(backend, to, options, async () => log.entries);
    });
  }
  return { from: printMinor(from), to: printMinor(to) };
}

/** @returns whether there was anything to change */
async function change(
  rows: Pick<Backend, 'get' | 'put' | 'delete'>,
  to: MinorVersion,
  { force = false, logger = noopLogger }: MigrateOptions,
  readEntries: () => Promise<readonly Entry[]>,
): Promise<boolean> {
  const from = readStorageVersion(rows);
  if (compareMinorVersions(from, to) === 0) {
    logger.info('storage version up-to-date', { 'storage-version': printMinor(from) });
    return false;
  }
  const entries = await readEntries();
  try {
    for (const step of planMigration(from, to, entries)) {
      logger.info('updated storage version', { 'new-storage-version': formatClusterVersion(step) });
    }
  } catch (error) {
    if (!force) throw error;
    logger.info('normal migrate failed, trying with force', { error: (error as Error).message });
    if (isUnnamed(to)) logger.warn('forcefully cleared storage version');
    else logger.warn('forcefully set storage version', { 'storage-version': printMinor(to) });
  }
  writeStorageVersion(rows, to);
  return true;
}
