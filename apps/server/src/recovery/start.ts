/*
 * Collects the facts for `decideStart`, and carries out its decision.
 */
import type { Member } from '@kontiki/cluster';
import {
  DataDirError,
  type DataDirPaths,
  forceRecordIn,
  type MemberBackend,
  MembersTable,
  MetaTable,
  markIn,
  type RaftLog,
  type RecoveredRaftLog,
  readLoggedMembers,
  removeMark,
} from '@kontiki/datadir';
import { type FileSystem, pause } from '@kontiki/std';
import { differsFromStored } from '../membership/check-settings.js';
import type { RecoveryContext } from './context.js';
import { decideStart, type Question, type Refusal, type StartFacts } from './decide-start.js';
import type { ForcedStart } from './forced-start.js';

const REQUEST_MS = 2000;
/** A server that responds with an error may be starting, and is asked so often. */
const ATTEMPTS = 5;
const RETRY_MS = 1000;
/** In the data directory, it lets a member with `--force-new-cluster` bootstrap a cluster once. */
const NEW_CLUSTER = 'new-cluster';

/** The open files of a member. */
interface OpenFiles {
  readonly log: RecoveredRaftLog;
  readonly raftLog: RaftLog;
  readonly backend: MemberBackend;
  /** Whether this start has created the log, or completed the join of a removed member. */
  readonly isNew: boolean;
}

export interface Started {
  /** The log with which the member goes on. */
  readonly log: RecoveredRaftLog;
  /** The mark that keeps it from running. */
  readonly stoppedBy?: 'refused' | 'removed';
}

/**
 * Must be called before the log of a new member is created.
 * @param isBootstrap  whether it founds a cluster, and does not join one
 * @throws DataDirError
 */
export async function prepareNewMember(
  fileSystem: FileSystem,
  paths: DataDirPaths,
  force: ForcedStart,
  isBootstrap: boolean,
): Promise<void> {
  const isEmpty = isBootstrap && !(await fileSystem.exists(`${paths.root}/${NEW_CLUSTER}`));
  const decision = decideStart({ ...force.facts, data: isEmpty ? 'empty' : 'new' });
  if (decision.kind === 'refuse') throw refusalError(decision.refusal, paths);
  // They are about an earlier member, whose data is gone.
  for (const mark of ['removed', 'exported'] as const) await removeMark(fileSystem, paths.snap, mark);
}

/** Forces a new cluster if this start is to do so. @throws DataDirError */
export async function startFromFiles(
  context: RecoveryContext,
  paths: DataDirPaths,
  force: ForcedStart,
  files: OpenFiles,
): Promise<Started> {
  const { options, dependencies } = context;
  const { fileSystem } = dependencies;
  const { log, backend } = files;
  const meta = new MetaTable(backend);
  const logged = readLoggedMembers(log, meta.confState() ?? { voters: [], learners: [] }, meta.applied().index);
  const { members, identity } = await new MembersTable(backend).load();
  const stored = new Map<bigint, StoredMember>(members.map((member) => [member.id, member]));
  for (const [id, peerUrls] of logged.peerUrls) stored.set(id, { name: stored.get(id)?.name ?? '', peerUrls });
  const own = stored.get(log.metadata.nodeId);
  const [refused, removed, exported] = await Promise.all(
    (['refused', 'removed', 'exported'] as const).map((mark) => fileSystem.exists(markIn(paths.snap, mark))),
  );
  const answers: Partial<Record<Question, boolean>> = {};
  const facts: StartFacts = {
    ...force.facts,
    data: files.isNew ? 'new' : 'present',
    marks: { refused: refused!, removed: removed!, exported: exported! },
    cluster: logged.isAlone ? 'alone' : logged.hasAllWrites && logged.otherVoters.length === 1 ? 'pair' : 'several',
    isRenamed: own !== undefined && differsFromStored(options, own),
    answers,
  };
  let decision = decideStart(facts);
  for (; decision.kind === 'ask'; decision = decideStart(facts)) {
    answers[decision.question] = await (decision.question === 'partner is gone'
      ? isGone(context, stored.get(logged.otherVoters[0]!)?.peerUrls ?? [])
      : runsAt(context, own!.peerUrls, log.metadata.nodeId, identity));
  }
  if (decision.kind === 'refuse') throw refusalError(decision.refusal, paths, own);
  if (decision.kind === 'stay stopped') return { log, stoppedBy: decision.mark };
  if (decision.kind === 'force') return { log: await force.apply(files, logged, removed!) };
  if (facts.hasForceFlag && !files.isNew) {
    dependencies
      .logger('cluster')
      .warn('--force-new-cluster has acted already, so this member starts normally; remove the flag', {
        remedy: force.repeatAdvice,
      });
  }
  // A rejoin has set the record aside with the old data.
  await (files.isNew && facts.hasForceFlag ? force.record(undefined) : force.finish());
  if (await fileSystem.exists(`${paths.root}/${NEW_CLUSTER}`)) await fileSystem.remove(`${paths.root}/${NEW_CLUSTER}`);
  return { log };
}

type StoredMember = Pick<Member, 'name' | 'peerUrls'>;

/** Whether nothing at an address responds as a member with data. */
async function isGone(
  { dependencies: { remote, clock } }: RecoveryContext,
  peerUrls: readonly string[],
): Promise<boolean> {
  for (let attempt = 1; ; attempt++) {
    try {
      // A member that has begun without data lists no client URLs until it has been part of a quorum.
      return (await remote.members(peerUrls, REQUEST_MS)).members.every(({ clientUrls }) => clientUrls.length === 0);
    } catch (error) {
      const { code } = error as { readonly code?: string };
      if (code === 'REMOTE_UNREACHABLE' || code === 'REMOTE_TIMEOUT') return true;
      if (attempt === ATTEMPTS) return false;
    }
    await pause(clock, RETRY_MS);
  }
}

/** Whether a member with this id and this cluster's identity responds. This process answers no requests yet. */
async function runsAt(
  { dependencies: { remote } }: RecoveryContext,
  peerUrls: readonly string[],
  id: bigint,
  identity: string | undefined,
): Promise<boolean> {
  const report = await remote.identity(peerUrls, REQUEST_MS).catch(() => undefined);
  return report?.memberId === id && (identity === undefined || report.identity === identity);
}

function refusalError(refusal: Refusal, { root, snap }: DataDirPaths, own?: StoredMember): DataDirError {
  const messages: Readonly<Record<Refusal, string>> = {
    'nothing to force':
      `--force-new-cluster: ${root} has no data, so the new cluster would be empty. Check --data-dir, and that its disk ` +
      `is mounted. To create an empty cluster, remove the flag; if you cannot, create the file ${root}/${NEW_CLUSTER}`,
    exported:
      `the data in ${root} was exported to etcd, which may have acknowledged later writes. To move back, start on ` +
      `etcd's directory. If etcd has never run on the export as this member, delete ${markIn(snap, 'exported')}`,
    'forced elsewhere':
      '--force-new-cluster has acted already, in another directory or with other --listen-peer-urls, and the cluster ' +
      'has other members. To start as one of them, remove the flag. To remove them all, and lose the writes that only ' +
      `they have, delete ${forceRecordIn(snap)}`,
    clone:
      `the data in ${root} is that of member ${own?.name}, which is running at ${own?.peerUrls}. To add this machine ` +
      'to the cluster, run "kontikictl member add", and start it with an empty data directory. If the member has moved ' +
      'here, stop it on the old machine',
  };
  return new DataDirError(messages[refusal]);
}
