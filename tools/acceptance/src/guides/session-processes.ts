import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

/** Kills all processes of a Unix session, those in the background included, and waits for their end. */
export async function endSession(session: number): Promise<void> {
  while (killSession(session) > 0) await sleep(10);
}

/** Kills all processes of a Unix session. @returns how many there were */
export function killSession(session: number): number {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name) && isInSession(name, session));
  for (const pid of pids) kill(Number(pid));
  return pids.length;
}

function isInSession(pid: string, session: number): boolean {
  try {
    // "pid (name) state parent group session …"; the name may contain anything.
    const [state, , , id] = readFileSync(`/proc/${pid}/stat`, 'latin1').split(') ').at(-1)!.split(' ');
    return Number(id) === session && state !== 'Z';
  } catch {
    // It has ended.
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
