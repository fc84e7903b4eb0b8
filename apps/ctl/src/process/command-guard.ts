/*
 * Kills a command when this process is killed, which Node cannot ask the system for. A shell waits for the end of a
 * pipe that only this process holds. Unlike a second Node process, it needs almost no memory and no time to start, and
 * `killall kontikictl` does not hit it.
 */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';

/**
 * Its input is the id of the command. The processes are stopped first, so that none starts another one or loses its
 * parent during the search. They get no time to exit: only the dead process knew how much of its lease is left.
 */
const SCRIPT = `
trap '' HUP INT QUIT TERM
mark=$1 system=$2 tree= proc=
read -r found
read -r rest
# A container that shares the host's /proc has other process ids than are listed there.
read -r self rest </proc/self/stat && [ "$self" = $$ ] && proc=yes
parents() {
  [ "$system" = linux ] || { /bin/ps -A -o pid= -o ppid=; return; }
  [ -n "$proc" ] && for folder in /proc/[0-9]*; do
    while read -r name value; do
      [ "$name" = PPid: ] && { echo "\${folder#/proc/} $value"; break; }
    done <"$folder/status"
  done
}
[ -n "$proc" ] && for file in $(grep -lF "$mark" /proc/[0-9]*/environ); do
  file=\${file#/proc/}
  found="$found \${file%/*}"
done
while [ -n "$found" ]; do
  kill -s STOP $found
  for pid in $found; do tree="$tree $pid"; done
  found=$(parents | while read -r pid parent; do
    case "$tree " in (*" $pid "*) ;; (*" $parent "*) echo "$pid" ;; esac
  done)
done
[ -z "$tree" ] || kill -s KILL $tree
`;

export interface CommandGuard extends Disposable {
  /** For the command. On Linux, its processes are also found by these: before {@link track}, and without a parent. */
  readonly env: Readonly<Record<string, string>>;
  /** Names the command, which is killed with its descendants. */
  track(pid: number): void;
}

/**
 * Must be called before the command is started, and disposed when it has ended.
 *
 * @param onProblem  called if there is no guard
 * @returns `undefined` on Windows, where Node has the system kill its children
 */
export function guardCommand(onProblem: (error: Error) => void): CommandGuard | undefined {
  if (process.platform === 'win32') return undefined;
  const mark = randomUUID();
  // Detached, so that it outlives a kill of our process group.
  const shell = spawn('/bin/sh', ['-c', SCRIPT, 'guard', mark, process.platform], {
    cwd: '/',
    env: { PATH: `/usr/bin:/bin:${process.env['PATH'] ?? ''}` },
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  }).on('error', onProblem);
  shell.stdin?.on('error', () => {});
  return {
    env: { LOCK_GUARD_ID: mark },
    track: (pid) => void shell.stdin?.write(`${pid}\n`),
    [Symbol.dispose]: () => void shell.kill('SIGKILL'),
  };
}
