/* Procedures on the directory of a member that does not run. Each leaves the single member of a new cluster. */
import { PATH } from '@kontiki/std';
import { nodeFileSystem, systemClock, systemRandom } from '@kontiki/std/node';
import { RaftError } from '../errors.js';
import { checker, invalid } from '../options.js';
import type { LogIndex, NodeId } from '../types.js';
import { checkNodeId } from './check-options.js';
import { withBlocks } from './encoding/blocks.js';
import type { NodePorts } from './options.js';
import { FileLog } from './storage/file-log.js';
import { Identity } from './storage/identity.js';
import { NodeRecords } from './storage/node-records.js';
import { refusalIn } from './storage/node-storage.js';
import { finishRecovery, firstTerm, stepsIn } from './storage/recovered-log.js';
import { readSavedSnapshot } from './storage/saved-snapshot.js';
import { SnapshotFiles } from './storage/snapshot-files.js';

export interface RecoverOptions {
  readonly id: NodeId;
  readonly directory: string;
  /** Only tells what the directory has, to compare those that are left. Default false. */
  readonly dryRun?: boolean;
  /** For simulations. */
  readonly ports?: Pick<NodePorts, 'fileSystem' | 'clock' | 'random'>;
}

export interface RestoreOptions extends Omit<RecoverOptions, 'dryRun'> {
  /** The path of a file of `saveSnapshot`. */
  readonly snapshot: string;
  /** The name with which the member is going to be started. A snapshot does not contain it. Default ''. */
  readonly cluster?: string;
}

/** The last entry that the new cluster has of the old one. The best directory has the highest term, and then the highest index. */
export interface NewCluster {
  readonly index: LogIndex;
  readonly term: number;
}

const SYSTEM = { fileSystem: nodeFileSystem, clock: systemClock, random: systemRandom };

/**
 * Makes a stopped member the only one of a new cluster, after the majority of the old one was lost for good. Commands that only the
 * others had are lost. If it is interrupted, the directory is unchanged, or the next start finishes the recovery.
 *
 * @throws RaftError INVALID_OPTIONS; DirectoryLockedError if the member runs
 */
export async function recoverRaftNode(options: RecoverOptions): Promise<NewCluster> {
  const { id, directory, dryRun = false, ports = SYSTEM } = checked(options, ['dryRun']);
  if (typeof dryRun !== 'boolean') throw invalid(`dryRun must be true or false, is '${dryRun}' (${typeof dryRun})`);
  const { fileSystem, clock, random } = ports;
  const empty = invalid(`${directory} has nothing to recover: choose the directory of a member that has taken part`);
  if ((await Identity.read(fileSystem, directory)) === undefined) throw empty;
  const log = await FileLog.open({ fileSystem, clock, directory: `${directory}/log` });
  try {
    // Read again, now that the directory is locked.
    const identity = (await Identity.read(fileSystem, directory))!;
    identity.checkMember(directory, id);
    const { entries, snapshot } = log.recovered;
    const last = entries.at(-1) ?? snapshot;
    if (last === undefined || identity.unfinished === 'restore') throw empty;
    const steps = stepsIn(log.recovered).filter(({ node }) => node === id);
    const { voters, learners } = snapshot?.confState ?? { voters: [id], learners: [] };
    const wasAdded = [...voters, ...learners].includes(id) || steps.length > 0;
    if (!wasAdded || steps.some(({ action }) => action === 'remove')) {
      throw invalid(
        `member ${id} was removed from its cluster, or had not finished joining it: recover from the directory of another member`,
      );
    }
    if (!dryRun) {
      if (identity.unfinished === undefined)
        await identity.succeed(identity.cluster.id ?? '', 'recovery', last.index, random);
      if (await fileSystem.exists(refusalIn(directory))) await fileSystem.remove(refusalIn(directory));
      await finishRecovery(log, identity, clock);
    }
    return { index: last.index, term: last.term };
  } finally {
    await log.close();
  }
}

/**
 * Creates the directory of the only member of a new cluster, whose state is that of a snapshot. A state machine on disk must be
 * empty at the first start. If it is interrupted, the member does not start until it was called again.
 *
 * @throws RaftError INVALID_OPTIONS, LOG_LOST if the file is corrupt; the error of the file system
 */
export async function restoreRaftNode(options: RestoreOptions): Promise<Pick<NewCluster, 'index'>> {
  const { id, directory, snapshot: path, cluster = '', ports = SYSTEM } = checked(options, ['snapshot', 'cluster']);
  const { fileSystem, clock, random } = ports;
  checker.value('snapshot', path, PATH);
  return readSavedSnapshot(fileSystem, path, async ({ index, clusterId, content }) => {
    const log = await FileLog.open({ fileSystem, clock, directory: `${directory}/log` });
    try {
      const before = await Identity.read(fileSystem, directory);
      const { entries, snapshot: mark } = log.recovered;
      if (before === undefined ? entries.length > 0 || mark !== undefined : before.unfinished !== 'restore') {
        throw new RaftError('INVALID_OPTIONS', `${directory} belongs to a member: restore into an empty directory`);
      }
      const identity = Identity.create(fileSystem, directory, { id, cluster, firstMembers: [id], random });
      const snapshots = await SnapshotFiles.open(fileSystem, `${directory}/snapshots`, undefined);
      await identity.succeed(clusterId ?? '', 'restore', 0, random);
      await snapshots.save(index, withBlocks([NodeRecords.of(identity.cluster.id!).encode()], content));
      const compacted = { index, term: 1, confState: { voters: [id], learners: [] } };
      await log.append({
        entries: [],
        hardState: { term: firstTerm(clock, 0), vote: id, commit: index },
        compacted,
        mustSync: true,
      });
      await identity.finish();
      return { index };
    } finally {
      await log.close();
    }
  });
}

/** An option that is ignored may be a mistyped `dryRun`, and these procedures cannot be undone. */
function checked<Options extends Pick<RecoverOptions, 'id' | 'directory'>>(
  options: Options,
  further: readonly (keyof Options & string)[],
): Options {
  if (typeof options !== 'object' || options === null) throw invalid('an object with id and directory is needed');
  const names = ['id', 'directory', ...further];
  const given = Object.entries(options).flatMap(([name, value]) => (value === undefined ? [] : [name]));
  const unknown = given.find((name) => name !== 'ports' && !names.includes(name));
  if (unknown !== undefined) throw invalid(`there is no option ${unknown}, only ${names.join(', ')}`);
  checkNodeId(options.id);
  checker.value('directory', options.directory, PATH);
  return options;
}
