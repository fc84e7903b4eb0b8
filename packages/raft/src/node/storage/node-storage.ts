import { type Clock, equals, type FileSystem, type Logger, noopLogger, type Random } from '@kontiki/std';
import { bootstrap } from '../../bootstrap.js';
import type { LogWriter, RecoveredLog } from '../../driver/ports.js';
import { RaftError } from '../../errors.js';
import type { Persist } from '../../ready.js';
import type { ConfState, NodeId } from '../../types.js';
import { Stopwatch } from '../metrics.js';
import { FileLog } from './file-log.js';
import { Identity } from './identity.js';
import { finishRecovery, stepsIn } from './recovered-log.js';
import { SnapshotFiles } from './snapshot-files.js';
import { readFile, writeFile } from './text-file.js';

export interface NodeStorageOptions {
  readonly fileSystem: FileSystem;
  readonly clock: Clock;
  readonly random: Random;
  readonly directory: string;
  readonly id: NodeId;
  readonly cluster: string;
  /** The members with which the cluster begins; empty if this one joins it. Used at the first start only. */
  readonly firstMembers: readonly NodeId[];
  readonly segmentBytes?: number | undefined;
  readonly logger?: Logger;
}

/**
 * The files of a node:
 *
 *   identity.json   whose directory this is, its cluster, and the peers it knows
 *   log/            entries, votes and the positions of snapshots
 *   snapshots/      the states from which the log continues
 *   overflow/       applied entries for members that are behind, with a state machine on disk
 *   refused.txt     why the member has stopped for good, if it has
 */
export class NodeStorage implements LogWriter {
  readonly identity: Identity;
  readonly snapshots: SnapshotFiles;
  readonly recovered: RecoveredLog;
  /** Whether the directory was new. */
  readonly isNew: boolean;
  /** Whether the log had a command at the start, or a snapshot that may contain one. */
  readonly hasCommands: boolean;
  /** Members whose removal the log had at the start. Peers are met before it is applied again. */
  readonly removed: readonly NodeId[];
  readonly directory: string;
  readonly syncTime: Stopwatch;
  readonly #log: FileLog;
  readonly #fileSystem: FileSystem;
  readonly #logger: Logger;

  /** @throws as `startRaftNode` */
  static async open(options: NodeStorageOptions): Promise<NodeStorage> {
    const { fileSystem, clock, directory, segmentBytes, logger = noopLogger } = options;
    const log = await FileLog.open({
      fileSystem,
      clock,
      directory: `${directory}/log`,
      logger,
      ...(segmentBytes && { segmentBytes }),
    });
    try {
      let { recovered } = log;
      let identity = await Identity.read(fileSystem, directory);
      identity?.checkMember(directory, options.id, options.cluster);
      await checkNotRefused(fileSystem, directory);
      const isNew = identity === undefined;
      const isEmpty = recovered.hardState === undefined;
      if (identity === undefined) {
        // The identity is written last: without one, no peer has seen this member yet.
        recovered = await beginLog(log, options);
        identity = Identity.create(fileSystem, directory, options);
      } else if (identity.unfinished !== undefined) {
        if (identity.unfinished === 'restore') {
          throw new RaftError('LOG_LOST', `the restore into ${directory} was interrupted: call restoreRaftNode again`);
        }
        recovered = await finishRecovery(log, identity, clock);
      } else if (isEmpty && identity.firstMembers.length > 0) {
        throw new RaftError(
          'LOG_LOST',
          `the log in ${directory}/log is missing: remove the member, and add it with another id and an empty directory`,
        );
      }
      const snapshots = await SnapshotFiles.open(fileSystem, `${directory}/snapshots`, recovered.snapshot?.index);
      // This also makes the name of that folder durable, in which the log is going to name files.
      await identity.beginRun(options.random);
      return new NodeStorage(log, options, { recovered, identity, snapshots, isNew });
    } catch (error) {
      await log.close();
      throw error;
    }
  }

  private constructor(
    log: FileLog,
    { fileSystem, clock, directory, logger = noopLogger }: NodeStorageOptions,
    { recovered, identity, snapshots, isNew }: Pick<NodeStorage, 'recovered' | 'identity' | 'snapshots' | 'isNew'>,
  ) {
    this.#log = log;
    this.#fileSystem = fileSystem;
    this.#logger = logger;
    this.directory = directory;
    this.syncTime = new Stopwatch(clock);
    this.recovered = recovered;
    this.identity = identity;
    this.snapshots = snapshots;
    this.isNew = isNew;
    this.removed = stepsIn(recovered).flatMap(({ action, node }) => (action === 'remove' ? [node] : []));
    this.hasCommands =
      recovered.snapshot !== undefined ||
      recovered.entries.some(({ kind, data }) => kind === 'normal' && data.length > 0);
  }

  /** The members as of the beginning of the log. */
  get confState(): ConfState {
    return this.recovered.snapshot?.confState ?? { voters: this.identity.firstMembers, learners: [] };
  }

  async append(batch: Persist): Promise<void> {
    const stop = batch.mustSync ? this.syncTime.start() : undefined;
    await this.#log.append(batch);
    stop?.();
    const mark = batch.compacted ?? batch.snapshot?.meta;
    if (mark === undefined) return;
    await this.snapshots
      .removeBefore(mark.index)
      .catch((error: unknown) => this.#logger.warn('cannot remove old snapshots', { error: String(error) }));
  }

  /** Keeps the member from starting again: a supervisor would let it serve its history between the refusals. */
  markRefused({ code, message }: RaftError): Promise<void> {
    return writeFile(this.#fileSystem, refusalIn(this.directory), `${code}: ${message}\n`);
  }

  async close(): Promise<void> {
    await this.identity.settled();
    await this.#log.close();
  }
}

export function refusalIn(directory: string): string {
  return `${directory}/refused.txt`;
}

async function checkNotRefused(fileSystem: FileSystem, directory: string): Promise<void> {
  const path = refusalIn(directory);
  if (!(await fileSystem.exists(path))) return;
  const text = (await readFile(fileSystem, path)).trim();
  throw new RaftError(
    text.startsWith('LOG_LOST') ? 'LOG_LOST' : 'CLUSTER_MISMATCH',
    `this member was refused (${text}). If the mistake was on the other side, correct it there and remove ${path}`,
  );
}

/** The log of a directory without an identity: empty, or as an interrupted first start has left it. */
async function beginLog(log: FileLog, { firstMembers, directory }: NodeStorageOptions): Promise<RecoveredLog> {
  const { recovered } = log;
  const first = bootstrap(firstMembers.map((id) => ({ id })));
  const isOwn = recovered.entries.every(
    ({ data }, at) => at < first.entries.length && equals(data, first.entries[at]!.data),
  );
  const isComplete = recovered.hardState !== undefined;
  if (!isOwn || recovered.snapshot !== undefined || (isComplete && recovered.entries.length < first.entries.length)) {
    throw new RaftError(
      'LOG_LOST',
      `${directory} has a log that does not fit the options, and no identity.json: put that file back, or use an empty directory`,
    );
  }
  if (isComplete || firstMembers.length === 0) return recovered;
  const { entries, hardState } = first;
  await log.append({ entries, hardState, mustSync: true });
  return { entries, hardState };
}
