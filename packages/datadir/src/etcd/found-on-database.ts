/*
 * `--force-new-cluster` on a database without a log: a snapshot or a copied database that was put in the place of `member/snap/db`.
 */

import { clusterId, hexId, type Member, memberId, type Sha1 } from '@kontiki/cluster';
import type { Backend } from '@kontiki/mvcc';
import { readFileBackend } from '@kontiki/mvcc/files';
import { NO_NODE } from '@kontiki/raft';
import type { Clock, FileSystem, Logger } from '@kontiki/std';
import { DataDirError, type DataDirPaths, listIfExists } from '../layout/data-dir.js';
import { listDatabases } from '../layout/database-dirs.js';
import { listEtcdSegments } from '../layout/placeholder.js';
import { hasLog } from '../log/open-log.js';
import { createRaftLog } from '../log/raft-log.js';
import { LeasesTable } from '../tables/leases.js';
import { MembersTable } from '../tables/members.js';
import { MetaTable } from '../tables/meta.js';

export interface FoundingOptions {
  readonly fileSystem: FileSystem;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly sha1: Sha1;
  openBackend(directory: string): Promise<Backend>;
  /** The name of the only member. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  /** `--initial-cluster-token`. */
  readonly token: string;
  /** Called when it is certain that a cluster is founded. */
  beforeChange(): Promise<void>;
}

/** The files of a database. */
const DATABASE_FILE = /\.kvs(\.tmp)?$|^(index|kept)(\.tmp)?$|^LOCK\./;

/**
 * Makes a database without a log that of a new cluster of one member, with the ids that a restore would give it. Does nothing if there is a log,
 * or no data. The log is written last and atomically, so after a crash this is done again.
 *
 * @throws DataDirError if it is not clear which data is meant; nothing has changed then
 */
export async function foundOnDatabase({ snap, wal }: DataDirPaths, options: FoundingOptions): Promise<void> {
  const { fileSystem, clock, logger, sha1, name, peerUrls } = options;
  if (await hasLog(fileSystem, wal)) return;
  const path = await findOnlyDatabase(fileSystem, snap);
  if (path === undefined) return;
  await checkWhole(fileSystem, path);
  const id = memberId(peerUrls, options.token, sha1);
  const confState = { voters: [id], learners: [] };
  const backend = await options.openBackend(path);
  const meta = new MetaTable(backend);
  const applied = meta.applied();
  // etcd 3.4 stored no term.
  const snapshot = { index: Math.max(applied.index, 1), term: Math.max(applied.term, 1), confState };
  try {
    if (applied.index === 0 && backend.history.next === 1) return;
    await options.beforeChange();
    await new LeasesTable(backend).discardRemainingTimes();
    await replaceMembers(backend, { id, name, peerUrls, isLearner: false, clientUrls: [] });
    meta.saveApplied(snapshot);
    meta.saveConfState(confState);
  } finally {
    await backend.close();
  }
  const metadata = { nodeId: id, clusterId: clusterId([id], sha1) };
  const hardState = { term: snapshot.term, vote: NO_NODE, commit: snapshot.index };
  for (const each of (await listEtcdSegments(fileSystem, wal)).placeholders) await fileSystem.remove(`${wal}/${each}`);
  await createRaftLog({ fileSystem, clock, directory: wal }, { metadata, snapshot, entries: [], hardState });
  logger.warn('founded a new cluster of one member on a database that had no log', {
    database: path,
    'applied-index': snapshot.index,
    'local-member-id': hexId(id),
    'cluster-id': hexId(metadata.clusterId),
  });
}

async function findOnlyDatabase(fileSystem: FileSystem, snap: string): Promise<string | undefined> {
  const paths: string[] = [];
  for (const { path } of await listDatabases(fileSystem, snap)) if (await fileSystem.exists(path)) paths.push(path);
  const [path] = paths;
  if (path === undefined) return undefined;
  if (paths.length > 1) {
    throw new DataDirError(
      `--force-new-cluster: there is no log that tells which of ${paths.join(' and ')} is in use. Move all but one away`,
    );
  }
  // `cp FILE` onto the name of a directory puts the file into it.
  const foreign = (await listIfExists(fileSystem, path)).find((name) => !DATABASE_FILE.test(name));
  if (foreign === undefined) return path;
  throw new DataDirError(
    `--force-new-cluster: ${path}/${foreign} is not a part of the database ${path}, which is a directory. To start from ` +
      `it, put it in the place of that directory; to start from the database, move it away`,
  );
}

/** Opening a database cuts off a damaged end, which is right only if a log has the changes in it. */
async function checkWhole(fileSystem: FileSystem, directory: string): Promise<void> {
  if (!(await fileSystem.list(directory)).some((name) => name.endsWith('.kvs'))) return;
  const content = await readFileBackend({ fileSystem, directory }).catch((error: Error) => {
    throw new DataDirError(`--force-new-cluster: ${error.message}. Nothing was changed`);
  });
  await content.close();
}

async function replaceMembers(backend: Backend, self: Member): Promise<void> {
  for (const table of ['members', 'members_removed']) {
    for await (const rows of backend.scan(table)) for (const [key] of rows) backend.delete(table, key);
  }
  new MembersTable(backend).saveMember(self);
}
