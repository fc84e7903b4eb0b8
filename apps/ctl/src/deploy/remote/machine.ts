/*
 * The changes that a deployment makes on a machine. Each can be repeated.
 */
import { shellWord } from '@kontiki/diagnosis/shell';
import { BACKUP_HOME, BACKUP_VARIABLES, type DeployRecord, MEMBER_HOME, type Service, UNITS } from '../plan/model.js';
import { MEMBER_VARIABLES, RECORD_FORMAT, RECORDS } from './inspect.js';
import type { RemoteShell } from './ssh.js';

const LOG_LINES = 15;
export const AS_SERVICE = 'runuser -u kontiki --';
/** Writes standard input to the file `$1`, in one step and durably. */
const REPLACE = shellWord(
  'umask 077; d=$(dirname "$1"); mkdir -p "$d" && cat > "$1.new" && sync "$1.new" && mv -f "$1.new" "$1" && sync "$d"',
);

export async function writeRecord(shell: RemoteShell, { role }: Service, record: DeployRecord): Promise<void> {
  const text = `${JSON.stringify({ format: RECORD_FORMAT, ...record }, undefined, 2)}\n`;
  await shell.run(`sh -c ${REPLACE} sh ${RECORDS}/${role}.json`, Buffer.from(text));
}

export async function installPackage(shell: RemoteShell, debian: Uint8Array): Promise<void> {
  // On Ubuntu, needrestart would restart the member without regard for the quorum.
  const script = `mv "$WORK/input" "$WORK/kontiki.deb" && touch "$WORK/input" && cd "$WORK"
    export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
    apt-get install --yes --quiet --reinstall --allow-downgrades --no-remove \\
      -o DPkg::Lock::Timeout=300 -o APT::Sandbox::User=root ./kontiki.deb < /dev/null >&2`;
  await shell.run(script, debian);
}

/** Writes files of the service, and makes its unit use them. */
export async function copyFiles(shell: RemoteShell, service: Service, files: Service['files']): Promise<void> {
  const own = (directory: string): string => `install -d -m 700 -o kontiki -g kontiki ${shellWord(directory)}`;
  const variable = shellWord(`ETCD_CONFIG_FILE=${service.name}/config.yml`);
  const isMember = service.role === 'member';
  const writes = [...files].map(([path, content]) => {
    // Root must not follow a link that the service's user has placed in its own directory.
    const user = path === BACKUP_VARIABLES ? '' : AS_SERVICE;
    return `base64 -d <<< '${content.toString('base64')}' | ${user} sh -c ${REPLACE} sh ${shellWord(path)}`;
  });
  const link = `touch ${MEMBER_VARIABLES}
    [ "$(grep ETCD_CONFIG_FILE= ${MEMBER_VARIABLES} | tail -n 1)" = ${variable} ] ||
      { printf '\\n%s\\n' ${variable} >> ${MEMBER_VARIABLES}; sync ${MEMBER_VARIABLES}; }`;
  const lines = isMember
    ? [own(MEMBER_HOME), ...writes, link]
    : ['install -d /etc/kontiki', own(BACKUP_HOME), ...writes];
  await shell.run(lines.join('\n'));
}

/** Creates the backup's directory, or takes over an empty one, such as a new disk. */
export async function createBackupDirectory(shell: RemoteShell, path: string): Promise<void> {
  await shell.run(`d=${shellWord(path)}
    [ -e "$d" ] && [ -n "$(ls -A -I lost+found "$d")" ] || install -d -m 700 -o kontiki -g kontiki "$d"`);
}

/** Starts or restarts the service, and does not wait for it. */
export async function restartUnit(shell: RemoteShell, { role }: Service): Promise<void> {
  await shell.run(`systemctl enable --quiet ${UNITS[role]}\nsystemctl restart --no-block ${UNITS[role]}`);
}

export async function lastLogLines(shell: RemoteShell, { role }: Service): Promise<string> {
  const script = `journalctl --unit ${UNITS[role]} --no-pager --output cat --lines ${LOG_LINES}`;
  return (await shell.run(script)).toString().trimEnd();
}
