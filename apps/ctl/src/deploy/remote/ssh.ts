/*
 * Starts the system's `ssh`, so that the user's configuration, agent and known host keys apply.
 */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';

/** A remote command prints this line first. It ends whatever the user's start-up files print. */
export const READY = 'kontiki-ready';
/** The exit code of `ssh` itself. */
export const SSH_FAILED = 255;

const SLOW_LOGIN_MS = 3000;

/** `ssh` could not connect or log in, or its connection broke. */
export class UnreachableError extends Error {
  override readonly name = 'UnreachableError';
}

export interface SshTarget {
  readonly machine: string;
  readonly user: string;
  /** A socket in a private directory. Through it, further connections need no login. */
  readonly controlPath: string | undefined;
  /** Whether a login fails instead of asking for a password or a confirmation. */
  readonly isBatch?: boolean;
}

/** @param isMaster  whether this process creates the control socket */
export function startSsh(
  { machine, user, controlPath, isBatch }: SshTarget,
  isMaster: 'yes' | 'no',
  command: string,
): ChildProcessWithoutNullStreams {
  const shared = controlPath === undefined ? [] : ['-S', controlPath.replaceAll('%', '%%')];
  const settings = [
    ...['ConnectTimeout=20', 'ServerAliveInterval=15', 'RemoteCommand=none'],
    // A quieter level hides the server's messages about the login, and a louder one buries the errors.
    'LogLevel=INFO',
    // The machine needs neither the user's agent nor forwarded ports.
    ...['ForwardAgent=no', 'ClearAllForwardings=yes'],
    ...(isBatch ? ['BatchMode=yes'] : []),
    ...(controlPath === undefined ? [] : [`ControlMaster=${isMaster}`, 'ControlPersist=no']),
  ];
  const login = user === '' ? [] : ['-l', user];
  const options = ['-T', ...login, ...shared, ...settings.flatMap((each) => ['-o', each])];
  const ssh = spawn('ssh', [...options, '--', machine, command]);
  // The end of its output shows that it has exited.
  ssh.stdin.on('error', () => {});
  return ssh;
}

/**
 * Says that a slow login is awaited, and from then on passes on what `ssh` prints, such as a URL at which to confirm it.
 *
 * @returns ends that
 */
export function reportSlowLogin(
  ssh: ChildProcessWithoutNullStreams,
  machine: string,
  report: (text: string) => void,
): () => void {
  let [held, isSlow] = ['', false];
  const onData = (text: string): void => {
    held += text.replaceAll('\r', '');
    const end = held.lastIndexOf('\n') + 1;
    if (!isSlow || end === 0) return;
    report(held.slice(0, end).replace(/^(?=.)/gm, '  '));
    held = held.slice(end);
  };
  const timer = setTimeout(() => {
    isSlow = true;
    report(`Waiting for ssh to log in to ${machine}\n`);
    onData('');
  }, SLOW_LOGIN_MS);
  ssh.stderr.setEncoding('utf8').on('data', onData);
  return () => {
    clearTimeout(timer);
    ssh.stderr.off('data', onData);
  };
}
