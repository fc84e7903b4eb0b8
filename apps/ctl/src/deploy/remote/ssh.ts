/*
 * Starts the system's `ssh`, so that the user's configuration, agent and known host keys apply.
 */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';

/** A remote command prints this line first. It ends whatever the user's start-up files print. */
export const READY = 'kontiki-ready';
/** The exit code of `ssh` itself. */
export const SSH_FAILED = 255;

/** `ssh` could not connect or log in, or its connection broke. */
export class UnreachableError extends Error {}

export interface SshTarget {
  readonly machine: string;
  readonly user: string;
  /** A socket in a private directory. Through it, further connections need no login. */
  readonly controlPath: string | undefined;
}

/** @param isMaster  whether this process creates the control socket */
export function startSsh(
  { machine, user, controlPath }: SshTarget,
  isMaster: 'yes' | 'no',
  command: string,
): ChildProcessWithoutNullStreams {
  const shared = controlPath === undefined ? [] : ['-S', controlPath.replaceAll('%', '%%')];
  const settings = [
    ...['ConnectTimeout=20', 'ServerAliveInterval=15', 'RemoteCommand=none'],
    // The machine needs neither the user's agent nor forwarded ports.
    ...['ForwardAgent=no', 'ClearAllForwardings=yes'],
    ...(controlPath === undefined ? [] : [`ControlMaster=${isMaster}`, 'ControlPersist=no']),
  ];
  const login = user === '' ? [] : ['-l', user];
  const options = ['-T', ...login, ...shared, ...settings.flatMap((each) => ['-o', each])];
  const ssh = spawn('ssh', [...options, '--', machine, command]);
  // The end of its output shows that it has exited.
  ssh.stdin.on('error', () => {});
  return ssh;
}
