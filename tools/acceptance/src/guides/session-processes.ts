import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

/** Kills all processes of a Unix session, those in the background included, and waits for their end. */
export async function endSession(session: number, path: string): Promise<void> {
  while (killSession(session, path) > 0) await sleep(10);
}

/**
 * Kills all processes of a Unix session.
 *
 * @param path  its `PATH`, which no other session may have. It finds processes that have begun a session of their own
 * @returns how many there were
 */
export function killSession(session: number, path: string): number {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name) && isInSession(name, session, path));
  for (const pid of pids) kill(Number(pid));
  return pids.length;
}

function isInSession(pid: string, session: number, path: string): boolean {
  try {
    // "pid (name) state parent group session …"; the name may contain anything.
    const [state, , , id] = readFileSync(`/proc/${pid}/stat`, 'latin1').split(') ').at(-1)!.split(' ');
    if (state === 'Z') return false;
    return Number(id) === session || `\0${readFileSync(`/proc/${pid}/environ`, 'utf8')}`.includes(`\0PATH=${path}`);
  } catch {
    // It has ended, or belongs to another user.
    return false;
  }
}

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has ended.
  }
}
