/*
 * The changes that a deployment makes on a machine. Each can be repeated.
 */
import { posix } from 'node:path';
import { BACKUP_HOME, BACKUP_VARIABLES, type DeployRecord, MEMBER_HOME, type Service, UNITS } from '../plan/model.js';
import { MEMBER_VARIABLES, RECORD_FORMAT, RECORDS } from './inspect.js';
import type { RemoteShell } from './remote-shell.js';
import { type Call, scriptOf } from './script.js';
import change from './scripts/change.sh?raw';

const LOG_LINES = 15;
const APT_LOCK_SECONDS = 300;

export async function writeRecord(shell: RemoteShell, { role }: Service, record: DeployRecord): Promise<void> {
  const text = `${JSON.stringify({ format: RECORD_FORMAT, ...record }, undefined, 2)}\n`;
  await shell.run(scriptOf(change, ['replace_file', `${RECORDS}/${role}.json`]), Buffer.from(text));
}

/** @param report  gets a sentence if another program has the lock of the package manager */
export async function installPackage(
  shell: RemoteShell,
  debian: Uint8Array,
  report?: (sentence: string) => void,
): Promise<void> {
  await shell.run(scriptOf(change, ['install_package', 0]), debian).catch((error: Error) => {
    const cause = /Could not get lock.*/.exec(error.message)?.[0];
    if (cause === undefined) throw error;
    report?.(`Waiting up to ${APT_LOCK_SECONDS} s for apt on ${shell.target.machine}: ${cause}`);
    return shell.run(scriptOf(change, ['install_package', APT_LOCK_SECONDS]), debian);
  });
}

export async function enableUnit(shell: RemoteShell, { role }: Service): Promise<void> {
  await shell.run(scriptOf('', ['systemctl', 'enable', '--quiet', UNITS[role]]));
}

/** Writes files of the service, and makes its unit use them. */
export async function copyFiles(shell: RemoteShell, service: Service, files: Service['files']): Promise<void> {
  const writes = [...files].map(
    ([path, content]): Call => [
      path === BACKUP_VARIABLES ? 'write_root_file' : 'write_service_file',
      path,
      content.toString('base64'),
    ],
  );
  const calls: readonly Call[] =
    service.role === 'member'
      ? [['service_directory', MEMBER_HOME], ...writes, ['use_config', MEMBER_VARIABLES, `${service.name}/config.yml`]]
      : [['install', '-d', posix.dirname(BACKUP_HOME)], ['service_directory', BACKUP_HOME], ...writes];
  await shell.run(scriptOf(change, ...calls));
}

/** Creates the backup's directory, or takes over an empty one, such as a new disk. */
export async function createBackupDirectory(shell: RemoteShell, path: string): Promise<void> {
  await shell.run(scriptOf(change, ['backup_directory', path]));
}

/** Starts or restarts the service, and does not wait for it. */
export async function restartUnit(shell: RemoteShell, { role }: Service): Promise<void> {
  await shell.run(scriptOf(change, ['restart_unit', UNITS[role]]));
}

/**
 * Stops the service and begins a reboot. One script does both, so a broken connection cannot leave the service stopped.
 *
 * @throws Error if the machine refuses
 */
export async function orderReboot(shell: RemoteShell, { role }: Service): Promise<void> {
  // The shutdown may end the session before it has replied. Only the boot id shows what has happened.
  const refusal = String(await shell.run(scriptOf(change, ['reboot_machine', UNITS[role]])).catch(() => '')).trim();
  if (refusal !== '') throw new Error(`the machine refuses to reboot, so the service was started again: ${refusal}`);
}

export async function lastLogLines(shell: RemoteShell, { role }: Service): Promise<string> {
  const call = ['journalctl', '--unit', UNITS[role], '--no-pager', '--output', 'cat', '--lines', LOG_LINES];
  return (await shell.run(scriptOf('', call))).toString().trimEnd();
}
