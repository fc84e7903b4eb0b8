/*
 * A deployment's checks of the backup: it records, and the operator's key opens its files.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { decodeSecret } from '@kontiki/daemon/flags';
import { ageDecryptor } from '../../backup/storage/age.js';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { BACKUP_KEY_FILE } from '../../cluster-folder/names.js';
import { type BackupCommand, type BackupSettings, isBucket } from '../folder/deploy-settings.js';
import type { RemoteShell } from '../remote/remote-shell.js';
import { scriptOf } from '../remote/script.js';
import functions from '../remote/scripts/backup.sh?raw';

/** More than the header and the first authenticated chunk of an age file. */
const FRONT_BYTES = 256 * 1024;

/** Whether the service has recorded a restore point since then, by the clock of its machine. */
export async function hasRecorded(
  shell: RemoteShell,
  { metrics }: BackupSettings,
  sinceSeconds: number,
): Promise<boolean> {
  return (await newestPointSeconds(shell, metrics)) >= sinceSeconds;
}

/** The age of the service's newest restore point; `undefined` if it tells none. */
export async function lagSecondsOf(shell: RemoteShell, metrics: string): Promise<number | undefined> {
  const seconds = await newestPointSeconds(shell, metrics);
  return seconds > 0 ? Number(await shell.run('date +%s')) - seconds : undefined;
}

async function newestPointSeconds(shell: RemoteShell, metrics: string): Promise<number> {
  const [, host, port] = /^\[?(.*?)\]?:(\d+)$/.exec(metrics)!;
  const script = scriptOf(functions, ['backup_metrics', host || '127.0.0.1', port!]);
  // It does not listen yet.
  const text = await shell.run(script).catch(() => '');
  return Number(/^kontiki_backup_newest_point_timestamp_seconds (\S+)/m.exec(text.toString())?.[1]);
}

/** Reads all files of the backup, as the service's user. @returns the verdict. @throws Error if nothing can be restored */
export async function verifyBackup(shell: RemoteShell, { variables, readFlags }: BackupCommand): Promise<string> {
  const exports = Object.entries(variables).map(([name, value]) => `${name}=${value}`);
  const script = scriptOf(functions, ['export', ...exports], ['verify_backup', ...readFlags]);
  return shell.run(script).then(
    (verdict) => verdict.toString().trim(),
    (error: Error) => {
      // The service has just recorded a new point, and no run of a command can repair older files.
      if (!/^can restore /m.test(error.message)) throw error;
      return `Warning: the backup runs, but ${error.message.replace(/^Error: /, '')}`;
    },
  );
}

/** Decrypts the start of the newest snapshot here, if the secret key is in the folder. @returns sentences. @throws Error */
export async function tryBackupKey(
  shell: RemoteShell,
  folder: ClusterFolder,
  backup: BackupSettings,
): Promise<readonly string[]> {
  const file = folder.at(BACKUP_KEY_FILE);
  if (!existsSync(file)) return [];
  const decryptor = await ageDecryptor(file, decodeSecret(await readFile(file)));
  if (!decryptor.recipients.some((each) => backup.recipients.includes(each))) {
    throw new Error(`the backup is not encrypted for ${file}: correct backup-recipient, or move that file away`);
  }
  const advice = 'Move it to a safe place, such as a password manager: nothing can be restored without it.';
  if (isBucket(backup.to)) return [`The backup is encrypted for ${file}. ${advice}`];
  const front = await shell.run(scriptOf(functions, ['newest_snapshot_head', backup.to, FRONT_BYTES]));
  const chunks = (async function* (): AsyncGenerator<Uint8Array> {
    yield front;
  })();
  for await (const _ of decryptor.decrypt('the first snapshot', chunks)) break;
  return [`${file} decrypts the snapshot. ${advice}`];
}
