import { type Clock, type FileSystem, type Logger, noopLogger, type Random } from '@kontiki/std';
import { bootstrap } from '../bootstrap.js';
import type { LogWriter, RecoveredLog } from '../driver/ports.js';
import { RaftError } from '../errors.js';
import type { Persist } from '../ready.js';
import type { ConfState, NodeId } from '../types.js';
import { FileLog } from './file-log.js';
import { Identity } from './identity.js';
import { SnapshotFiles } from './snapshot-files.js';

export interface NodeStorageOptions {
  readonly fileSystem: FileSystem;
  readonly clock: Clock;
  readonly random: Random;
  readonly directory: string;
  readonly id: NodeId;
  readonly cluster: string;
  /** The members with which the cluster begins; empty if this one joins it. Used at the first start only. */
  readonly firstMembers: readonly NodeId[];
  readonly logger?: Logger;
}

/**
 * The files of a node:
 *
 *   identity.json   whose directory this is, and the peers it knows
 *   log/            entries, votes and the positions of snapshots
 *   snapshots/      the states from which the log continues
 */
export class NodeStorage implements LogWriter {
  readonly identity: Identity;
  readonly snapshots: SnapshotFiles;
  readonly recovered: RecoveredLog;
  /** Whether the directory was new. */
  readonly isNew: boolean;
  readonly #log: FileLog;
  readonly #logger: Logger;

  /** @throws as `startRaftNode` */
  static async open(options: NodeStorageOptions): Promise<NodeStorage> {
    const { fileSystem, clock, directory, logger = noopLogger } = options;
    const log = await FileLog.open({ fileSystem, clock, directory: `${directory}/log`, logger });
    try {
      let { recovered } = log;
      let identity = await Identity.read(fileSystem, directory, options);
      const isNew = identity === undefined;
      const isEmpty = recovered.hardState === undefined;
      if (identity === undefined) {
        // The identity is written last: without one, no peer has seen this member yet.
        if (isEmpty && options.firstMembers.length > 0) recovered = await writeFirstEntries(log, options.firstMembers);
        identity = await Identity.create(fileSystem, directory, options);
      } else if (isEmpty && identity.firstMembers.length > 0) {
        throw new RaftError(
          'LOG_LOST',
          `the log in ${directory}/log is missing: remove the member, and add it with another id and an empty directory`,
        );
      }
      const snapshots = await SnapshotFiles.open(fileSystem, `${directory}/snapshots`, recovered.snapshot?.index);
      // The log is going to name files in that folder.
      await fileSystem.syncDirectory(directory);
      return new NodeStorage(log, recovered, { identity, snapshots, isNew, logger });
    } catch (error) {
      await log.close();
      throw error;
    }
  }

  private constructor(
    log: FileLog,
    recovered: RecoveredLog,
    parts: Pick<NodeStorage, 'identity' | 'snapshots' | 'isNew'> & { readonly logger: Logger },
  ) {
    this.#log = log;
    this.#logger = parts.logger;
    this.recovered = recovered;
    this.identity = parts.identity;
    this.snapshots = parts.snapshots;
    this.isNew = parts.isNew;
  }

  /** The members as of the beginning of the log. */
  get confState(): ConfState {
    return this.recovered.snapshot?.confState ?? { voters: this.identity.firstMembers, learners: [] };
  }

  async append(batch: Persist): Promise<void> {
    await this.#log.append(batch);
    const mark = batch.compacted ?? batch.snapshot?.meta;
    if (mark === undefined) return;
    await this.snapshots
      .removeBefore(mark.index)
      .catch((error: unknown) => this.#logger.warn('cannot remove old snapshots', { error: String(error) }));
  }

  close(): Promise<void> {
    return this.#log.close();
  }
}

async function writeFirstEntries(log: FileLog, members: readonly NodeId[]): Promise<RecoveredLog> {
  const { entries, hardState } = bootstrap(members.map((id) => ({ id })));
  await log.append({ entries, hardState, mustSync: true });
  return { entries, hardState };
}
