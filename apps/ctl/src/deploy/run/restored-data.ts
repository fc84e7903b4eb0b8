/*
 * Writes the members' restored data directories on the operator's machine, one at a time.
 */
import { rm } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { type RestoreOptions, restoreSnapshot, SnapshotReader, verifyDirectory } from '@kontiki/datadir/offline';
import { nodeFileSystem } from '@kontiki/std/node';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import type { MemberUrls } from '../../formats/member-address.js';
import type { FolderContents } from '../folder/wanted.js';
import { dataPathsOf } from '../plan/data-directories.js';
import type { Service, Writer } from '../plan/model.js';
import type { Situation } from '../plan/situation.js';
import type { RemoteShell } from '../remote/remote-shell.js';
import type { Site } from './site.js';

/** The state to restore. Its files are on this machine. */
export interface RestoreSource extends AsyncDisposable {
  /** Names this state for good. */
  readonly point: string;
  readonly title: string;
  readonly revision: number;
  /** The least that takes the revision beyond all that the source has seen. */
  readonly bumpRevision: number;
  readonly notes: readonly string[];
  readonly writer: Writer;
  readonly input: Pick<RestoreOptions, 'file' | 'opened' | 'changes' | 'skipHashCheck'>;
}

export interface SourceOptions {
  readonly site: Site;
  /** The machines before the restore. */
  readonly before: Situation;
  readonly signal: AbortSignal;
  readonly folder: ClusterFolder;
  readonly wanted: FolderContents;
  /** On the backup's machine, if that was reached. */
  readonly shell: RemoteShell | undefined;
  /** A private directory for decrypted files. */
  readonly work: string;
  /** What an earlier run has chosen. */
  readonly point: string | undefined;
  /** Whether the writer must be that of the newest snapshot, even if the point does not need it. */
  readonly needsWriter: boolean;
}

/** @throws Error if the source is damaged, or the key is wrong */
export type OpenSource = (options: SourceOptions) => Promise<RestoreSource>;

export interface RestoredMember {
  /** In the order of the member's directories on its machine. */
  readonly paths: readonly string[];
  /** Hexadecimal. */
  readonly clusterId: string;
  readonly bytes: number;
  readonly isAuthEnabled: boolean;
  readonly users: readonly string[];
}

export interface RestoredCluster {
  readonly source: RestoreSource;
  readonly id: string;
  readonly members: readonly MemberUrls[];
  readonly bumpRevision: number;
  /** A private directory. */
  readonly work: string;
  readonly signal: AbortSignal;
}

export class RestoredData {
  readonly #cluster: RestoredCluster;
  #last: { readonly name: string; readonly member: RestoredMember } | undefined;

  constructor(cluster: RestoredCluster) {
    this.#cluster = cluster;
  }

  /** Restores and verifies the data of a member, in place of that of the previous call. @throws Error */
  async of(service: Service): Promise<RestoredMember> {
    if (this.#last?.name === service.name) return this.#last.member;
    const { source, id, members, bumpRevision, work, signal } = this.#cluster;
    const [dataDirectory, separateLog] = [join(work, 'data'), join(work, 'log')];
    for (const path of [dataDirectory, separateLog]) await rm(path, { recursive: true, force: true });
    const isSeparate = dataPathsOf(service).length > 1;
    const walDirectory = isSeparate
      ? separateLog
      : join(dataDirectory, posix.relative(service.dataDirectory!, service.walDirectory!));
    const { clusterId } = await restoreSnapshot({
      ...source.input,
      dataDirectory,
      walDirectory,
      name: service.name,
      initialCluster: members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(),
      initialAdvertisePeerUrls: members.find(({ name }) => name === service.name)!.peerUrl,
      // A new token keeps out every machine that still has the old data.
      initialClusterToken: `restored-${id}`,
      bumpRevision,
      signal,
    });
    const { findings } = await verifyDirectory({ dataDirectory, walDirectory, signal });
    if (findings.length > 0)
      throw new Error(`the restored data is not sound: ${findings[0]!.problem}. Choose another point`);
    const paths = isSeparate ? [dataDirectory, walDirectory] : [dataDirectory];
    const member = { paths, clusterId: clusterId.toString(16), ...(await readDatabase(dataDirectory)) };
    this.#last = { name: service.name, member };
    return member;
  }
}

async function readDatabase(dataDirectory: string): Promise<Pick<RestoredMember, 'bytes' | 'isAuthEnabled' | 'users'>> {
  const file = await nodeFileSystem.open(join(dataDirectory, 'member', 'snap', 'db'), 'read');
  try {
    const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();
    return {
      bytes: await file.size(),
      isAuthEnabled: (await SnapshotReader.table(file, 'auth')).some(
        ([key, value]) => text(key) === 'authEnabled' && value[0] === 1,
      ),
      users: (await SnapshotReader.table(file, 'authUsers')).map(([name]) => text(name)),
    };
  } finally {
    await file.close();
  }
}
