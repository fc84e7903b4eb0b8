/*
 * A member that gets proof that its data is not that of its cluster records it, and refuses to start from then on. The
 * proof comes from other members and need not come again, so after a restart the member could serve that data.
 */
import { hexId, type Membership } from '@kontiki/cluster';
import { DataDirError, readRefusalMark, refusalMarkIn, setRefusalMark } from '@kontiki/datadir';
import { RaftError } from '@kontiki/raft';
import { messageOf } from '@kontiki/std';
import type { MemberFiles, RecoveryContext } from './context.js';
import { isRemovedByOthers, removalError } from './removal.js';
import type { Started } from './start.js';

/** Records the finding durably. @returns the error with which the member stops */
export async function recordRefusal(
  { dependencies, onStop }: RecoveryContext,
  storage: MemberFiles,
  finding: string,
): Promise<Error> {
  const recording = setRefusalMark(dependencies.fileSystem, storage.dataDir.snap, finding).then(
    () => refusalError(storage, finding),
    (error: unknown) =>
      new DataDirError(
        `${refusalError(storage, finding).message}. That file could not be written (${messageOf(error)}), so keep the member from being restarted`,
      ),
  );
  // Before the lock of the directory is released.
  onStop(async () => void (await recording));
  return recording;
}

/**
 * Must be called before raft starts.
 * @throws RaftError LOG_LOST if a refusal is recorded; MemberRemovedError if a removal is, or if the operator has removed or rebuilt the member since
 */
export async function checkNotStopped(
  context: RecoveryContext,
  storage: MemberFiles & Pick<Started, 'stoppedBy'>,
  membership: Membership,
): Promise<void> {
  if (storage.stoppedBy === undefined) return;
  if (storage.stoppedBy === 'removed') throw await removalError(context, storage, membership, () => true);
  if (await isRemovedByOthers(context, storage, membership)) throw await removalError(context, storage, membership);
  throw refusalError(storage, (await readRefusalMark(context.dependencies.fileSystem, storage.dataDir.snap))!);
}

function refusalError({ memberId, dataDir }: MemberFiles, finding: string): RaftError {
  const id = hexId(memberId);
  const directories = dataDir.isWalSeparate ? 'data and WAL directories' : 'data directory';
  return new RaftError(
    'LOG_LOST',
    `member ${id} refuses to run on the data in ${dataDir.root}: ${finding}. First check that this is the right ` +
      'directory, and that its disk is mounted. If other members were restored or started from old copies, this may be ' +
      'the only current data: follow "Members hold different data" in docs/troubleshooting.md instead. ' +
      '"kontikictl doctor" shows what the other members hold. Nothing was deleted here: to recover the keys, follow ' +
      '"Read the data of a refused member" in docs/reference/data-directory.md. ' +
      'To replace the member while a majority is healthy, first stop its ' +
      'service, because a restart on an empty directory could found a new cluster. Then run ' +
      `"kontikictl member rebuild ${id}" against the other members (unless you have already added it anew), move its ${directories} away without deleting ` +
      'anything, and start it with the settings that the command prints. To undo this refusal, because you have put ' +
      'its latest files back, or because the other machines are the stale ones and you have stopped them for good, ' +
      `delete ${refusalMarkIn(dataDir.snap)} instead`,
  );
}
