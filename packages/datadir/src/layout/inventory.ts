import type { FileSystem, FileTimes } from '@kontiki/std';
import { arrivalOf, type Parts } from './arrival.js';
import { type DataDirPaths, isFile, listIfExists } from './data-dir.js';
import { isDatabaseName, isUnfinishedName } from './database-dirs.js';
import { hasEtcdDatabase, isSnapshotFile } from './etcd-database.js';
import { ETCD_NAMES, isSegmentName, NAMES, type Names, UPGRADE_MARK } from './names.js';
import { listEtcdSegments } from './placeholder.js';

export type Paths = Pick<DataDirPaths, 'snap' | 'wal'>;

/** The files that follow one naming scheme. */
export interface Files {
  readonly databases: readonly string[];
  /** Databases that were being received or removed. */
  readonly unfinished: readonly string[];
  /** Log segments, oldest first. */
  readonly log: readonly string[];
}

/** Everything about a data directory that decides its format. */
export interface Inventory extends Paths {
  /** The files of etcd or of format 1, without placeholders and without a blank `db`. */
  readonly earlier: Files;
  /** The files of format 2. */
  readonly current: Files;
  /** What the file `db` is. `none` includes a blank one beside a database of Kontiki. */
  readonly etcdFile: 'none' | 'database' | 'snapshot';
  /** See placeholder.ts. */
  readonly placeholders: readonly string[];
  readonly hasUpgradeMark: boolean;
  /** Whether `member/wal` has a log with etcd's names, wherever `--wal-dir` points. */
  readonly hasDefaultEtcdLog: boolean;
  readonly times: { readonly earlier: Parts; readonly current: Parts; readonly placeholders: FileTimes | undefined };
}

/** Changes nothing. The last two facts matter, and are read, only if there are files of both naming schemes. */
export async function readInventory(fileSystem: FileSystem, { snap, wal }: Paths): Promise<Inventory> {
  const isEtcd = await hasEtcdDatabase(fileSystem, snap);
  const hasBlankFile = !isEtcd && (await isFile(fileSystem, `${snap}/db`));
  const inSnap = (await listIfExists(fileSystem, snap)).filter((name) => !(hasBlankFile && name === 'db'));
  const filesOf = (names: Names, log: readonly string[]): Files => ({
    databases: inSnap.filter((name) => isDatabaseName(name, names)),
    unfinished: inSnap.filter((name) => isUnfinishedName(name, names)),
    log: log.filter((name) => isSegmentName(name, names)),
  });
  const { segments, placeholders } = await listEtcdSegments(fileSystem, wal);
  const [earlier, current] = [filesOf(ETCD_NAMES, segments), filesOf(NAMES, await listIfExists(fileSystem, wal))];
  const isMixed = current.databases.length > 0 && (isEtcd || segments.length > 0);
  const timeOf = async (directory: string, names: readonly string[]): Promise<FileTimes | undefined> =>
    isMixed ? arrivalOf(fileSystem, directory, names) : undefined;
  const timesOf = async ({ databases, log }: Files): Promise<Parts> => [
    await timeOf(snap, databases),
    await timeOf(wal, log),
  ];
  return {
    snap,
    wal,
    earlier,
    current,
    etcdFile: !isEtcd ? 'none' : (await isSnapshotFile(fileSystem, `${snap}/db`)) ? 'snapshot' : 'database',
    placeholders,
    hasUpgradeMark: inSnap.includes(UPGRADE_MARK),
    hasDefaultEtcdLog:
      isMixed && (await listEtcdSegments(fileSystem, snap.replace(/snap$/, 'wal'))).segments.length > 0,
    times: {
      earlier: await timesOf(earlier),
      current: await timesOf(current),
      placeholders: await timeOf(wal, placeholders),
    },
  };
}
