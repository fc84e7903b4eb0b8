/*
 * A deployment's checks of the backup: it records, and the operator's key opens its files.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { decodeSecret } from '@kontiki/daemon/flags';
import { shellWord } from '@kontiki/diagnosis/shell';
import { ageDecryptor } from '../../backup/storage/age.js';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { BACKUP_KEY_FILE } from '../../cluster-folder/names.js';
import { type BackupCommand, type BackupSettings, isBucket } from '../folder/deploy-settings.js';
import { AS_SERVICE } from '../remote/machine.js';
import type { RemoteShell } from '../remote/ssh.js';

/** More than the header and the first authenticated chunk of an age file. */
const FRONT_BYTES = 256 * 1024;

/** Whether the service has recorded a restore point since then, by the clock of its machine. */
export async function hasRecorded(
  shell: RemoteShell,
  { metrics }: BackupSettings,
  sinceSeconds: number,
): Promise<boolean> {
  const [, host, port] = /^\[?(.*?)\]?:(\d+)$/.exec(metrics)!;
  const script = `exec 3<>${shellWord(`/dev/tcp/${host || '127.0.0.1'}/${port}`)}
    printf 'GET /metrics HTTP/1.0\\r\\n\\r\\n' >&3; timeout 10 cat <&3`;
  // It does not listen yet.
  const text = await shell.run(script).catch(() => '');
  return Number(/^kontiki_backup_newest_point_timestamp_seconds (\S+)/m.exec(text.toString())?.[1]) >= sinceSeconds;
}

/** Reads all files of the backup, as the service's user. @returns the verdict. @throws Error */
export async function verifyBackup(shell: RemoteShell, { variables, readFlags }: BackupCommand): Promise<string> {
  const exports = Object.entries(variables).map(([name, value]) => `${name}=${shellWord(value)}`);
  const script = `export TMPDIR=/var/tmp ${exports.join(' ')}
    ${AS_SERVICE} kontikictl backup verify ${readFlags.map(shellWord).join(' ')} > "$WORK/verdict" ||
      { cat "$WORK/verdict" >&2; exit 1; }
    cat "$WORK/verdict"`;
  return (await shell.run(script)).toString().trim();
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
  const newest = `"$(ls -t ${shellWord(backup.to)}/full-*.age | sed -n 1p)"`;
  const front = await shell.run(`${AS_SERVICE} head -c ${FRONT_BYTES} ${newest}`);
  const chunks = (async function* (): AsyncGenerator<Uint8Array> {
    yield front;
  })();
  for await (const _ of decryptor.decrypt('the first snapshot', chunks)) break;
  return [`${file} decrypts the snapshot. ${advice}`];
}
