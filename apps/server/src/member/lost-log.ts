import { hexId } from '@kontiki/cluster';
import { RaftError } from '@kontiki/raft';

/** Adds the member's id and the commands that replace it to raft's error LOG_LOST. Returns other errors unchanged. */
export function explainLostLog(error: unknown, memberId: bigint): unknown {
  if (!(error instanceof RaftError) || error.code !== 'LOG_LOST') return error;
  const id = hexId(memberId);
  return new RaftError(
    'LOG_LOST',
    `member ${id}: ${error.message}. To replace it, run "kontikictl member rebuild ${id}" against the other members, ` +
      'move its data directory away, and start it with the settings that the command prints',
  );
}
