/*
 * deploy.yml, which says where the backup goes, and the backup service's variables that follow from it.
 */
import { posix } from 'node:path';
import { parseLongDuration } from '@kontiki/daemon/flags';
import { BACKUP, DEFAULT_BACKUP_METRICS, DEPLOY_FILE, VARIABLES_FILE } from '../../cluster-folder/names.js';
import { parseSettings, unquoted } from '../../cluster-folder/settings-text.js';
import { parseHost } from '../../formats/member-address.js';
import { BACKUP_HOME, MEMBER_HOME } from '../plan/model.js';

const DEFAULT_DESTINATION = '/var/lib/kontiki-backup';
const HOUR_MS = 3_600_000;
const KEYS = ['machine', 'to', 'recipient', 'keep', 'metrics', 'variables', 'client', 'flags'] as const;
/** The unit of the backup cannot write there, or sees a temporary directory. */
const CLOSED = ['/boot', '/dev', '/etc', '/home', '/root', '/run', '/tmp', '/usr', '/var/tmp', MEMBER_HOME];
/** A space may follow `=` only if one precedes it, as in the files of AWS. In a shell, it would end an empty value. */
const ASSIGNMENT = /^(AWS_\w+|(?:https?|no)_proxy)(?:\s+=\s*|=)(?:'([^']*)'|"([^"]*)"|([^\s"';]*))(?:\s+|$)/i;
/** A shell would replace these. */
const NEEDS_SHELL = /^\$|\$[({]|[`\\]/;

export interface BackupSettings {
  /** A member's name, or a destination for `ssh`. */
  readonly machine: string;
  /** A directory, or s3://bucket/prefix. */
  readonly to: string;
  readonly recipients: readonly string[];
  readonly keep: string;
  readonly metrics: string;
  /** A file with variables for object storage, relative to the folder; or empty. */
  readonly variables: string;
  /** The subfolder with its certificate. */
  readonly client: string;
  readonly flags: readonly string[];
}

export function deployText(backup: Pick<BackupSettings, 'machine' | 'to' | 'recipients' | 'variables'>): string {
  const { machine, to, recipients, variables } = backup;
  return `# The backup service. After a change, run: kontikictl cluster deploy

# A member's name, or a host that ssh can reach.
backup-machine: ${JSON.stringify(machine)}
# A directory on that machine, or s3://bucket/prefix.
backup-to: ${JSON.stringify(to)}
# The public keys of age that the backup is encrypted for.
backup-recipient: ${JSON.stringify(recipients)}
# For how long every change can be undone.
backup-keep: 7d
# Where Prometheus scrapes it, without TLS.
backup-metrics: ${DEFAULT_BACKUP_METRICS}
# For s3://: a file in this folder with lines such as AWS_ACCESS_KEY_ID=… Without keys, the machine's instance role is used.
${variables === '' ? `# backup-variables: ${VARIABLES_FILE}` : `backup-variables: ${variables}`}
# The client in this folder whose certificate it uses.
backup-client: ${BACKUP}
# Further flags of \`kontikictl backup run\`, each as one word.
# backup-flags: [--keep-weekly=8]
`;
}

/** @returns `undefined` if the text has no settings. @throws Error */
export function parseDeploySettings(text: string, warn?: (sentence: string) => void): BackupSettings | undefined {
  // Other messages quote the values.
  const secret = text.split('\n').findIndex((line) => /^(?!\s*#).*AGE-SECRET-KEY-/i.test(line));
  if (secret >= 0)
    throw new Error(`line ${secret + 1} has a secret key: give its public key, which \`age-keygen -y\` prints`);
  const settings = parseSettings(text, ({ key, line, isSame }) => {
    // Whoever has the first key could not decrypt the backup.
    if (key === 'backup-recipient' && !isSame)
      throw new Error(`line ${line} repeats ${key}: list all recipients in one line, as in [age1…, age1…]`);
    warn?.(`line ${line} repeats ${key}, and the last value counts`);
  });
  if (settings.size === 0) return undefined;
  const known = KEYS.map((key) => `backup-${key}`);
  const unknown = [...settings.keys()].find((key) => !known.includes(key));
  if (unknown !== undefined) throw new Error(`it cannot have ${unknown}: its keys are ${known.join(', ')}`);
  const one = (key: (typeof KEYS)[number]): string => unquoted(settings.get(`backup-${key}`) ?? '');
  const list = (key: (typeof KEYS)[number]): readonly string[] =>
    settings.get(`backup-${key}`)?.startsWith('[') ? (JSON.parse(one(key)) as string[]).map(String) : [one(key)];
  const backup = {
    machine: one('machine'),
    to: one('to') || DEFAULT_DESTINATION,
    recipients: list('recipient').filter((each) => each !== ''),
    keep: one('keep') || '7d',
    metrics: one('metrics') || DEFAULT_BACKUP_METRICS,
    variables: one('variables'),
    client: one('client') || BACKUP,
    flags: list('flags').filter((each) => each !== ''),
  };
  checkBackup(backup);
  return backup;
}

function checkBackup({ machine, to, recipients, keep, metrics, variables, flags }: BackupSettings): void {
  if (machine === '') throw new Error('backup-machine is missing: name a member, or a host that ssh can reach');
  parseHost(machine.replace(/^\w[\w.-]*@/, ''));
  if (recipients.length === 0) throw new Error('backup-recipient is missing: `age-keygen` creates a key');
  if (parseLongDuration(keep) === undefined)
    throw new Error(`backup-keep must be a number of days or hours, as in 14d or 12h, not ${keep}`);
  // 7m are minutes, and would prune nearly everything.
  if ((parseLongDuration(keep) ?? 0) < HOUR_MS)
    throw new Error(`backup-keep must be at least 1h, as in 7d, not ${keep}`);
  if (!/^[^/]*:\d+$/.test(metrics) || Number(metrics.split(':').at(-1)) > 65_535)
    throw new Error(`backup-metrics must be an address such as ${DEFAULT_BACKUP_METRICS}`);
  const word = flags.find((flag) => !flag.startsWith('--'));
  if (word !== undefined)
    throw new Error(`backup-flags has ${word}: write each flag as one word, such as --keep-weekly=8`);
  if ([to, ...flags].some((text) => /\p{Cc}/u.test(text))) throw new Error('a value has a control character');
  if (isBucket(to)) return;
  if (!to.startsWith('/')) throw new Error(`backup-to must be an absolute path or s3://bucket/prefix, not ${to}`);
  if (variables !== '') throw new Error('backup-variables is only for s3://bucket/prefix');
  const closed = CLOSED.find((directory) => `${posix.normalize(to)}/`.startsWith(`${directory}/`));
  if (closed !== undefined) {
    throw new Error(`the backup service cannot write below ${closed}: choose a directory such as /srv/backup`);
  }
}

export function isBucket(to: string): boolean {
  return to.startsWith('s3://');
}

/** Reads lines such as `export AWS_REGION="eu-west-1" AWS_PROFILE=a # comment`. @throws Error */
export function parseVariables(text: string, warn?: (sentence: string) => void): Readonly<Record<string, string>> {
  const variables: Record<string, string> = {};
  for (const [i, line] of text.split(/\r\n?|\n/).entries()) {
    let rest = line.trim().replace(/^export\s+/, '');
    while (!/^(?:#|$)/.test(rest)) {
      const [all, given, single, double, plain] = ASSIGNMENT.exec(rest) ?? [];
      // The line may be a secret.
      if (all === undefined || NEEDS_SHELL.test(double ?? plain ?? '')) {
        throw new Error(
          `line ${i + 1} is not of the form AWS_NAME=VALUE: put a value with spaces or special characters in single quotes`,
        );
      }
      const name = /^aws/i.test(given!) ? given!.toUpperCase() : given!;
      if (name in variables) warn?.(`line ${i + 1} repeats ${name}, and the last value counts`);
      variables[name] = single ?? double ?? plain ?? '';
      rest = rest.slice(all.length);
    }
  }
  if (!variables['AWS_ACCESS_KEY_ID'] !== !variables['AWS_SECRET_ACCESS_KEY'])
    throw new Error('it needs both AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or neither');
  const url = Object.keys(variables).find(
    (name) => name.startsWith('AWS_ENDPOINT_URL') && !/^(?:https?:\/\/.|$)/.test(variables[name]!),
  );
  if (url !== undefined) throw new Error(`${url} must be a URL such as https://s3.example.com`);
  return variables;
}

/** How `kontikictl backup` is run on the backup's machine. */
export interface BackupCommand {
  readonly variables: Readonly<Record<string, string>>;
  readonly serviceFlags: readonly string[];
  /** Those of a command that reads the backup. */
  readonly readFlags: readonly string[];
}

export function backupCommand(
  { to, recipients, keep, metrics, flags }: BackupSettings,
  endpoints: readonly string[],
  storage: BackupCommand['variables'],
): BackupCommand {
  const role = isBucket(to) && storage['AWS_ACCESS_KEY_ID'] === undefined ? ['--s3-metadata-service'] : [];
  const shared = [...role, ...flags.filter((flag) => /^--(?:s3-|temp-dir)/.test(flag))];
  const own = [`--to=${to}`, ...recipients.map((recipient) => `--recipient=${recipient}`)];
  return {
    variables: {
      ETCDCTL_ENDPOINTS: endpoints.toSorted().join(),
      ETCDCTL_CACERT: `${BACKUP_HOME}/ca.crt`,
      ETCDCTL_CERT: `${BACKUP_HOME}/client.crt`,
      ETCDCTL_KEY: `${BACKUP_HOME}/client.key`,
      ...storage,
    },
    serviceFlags: [...own, `--keep=${keep}`, `--listen-metrics=${metrics}`, ...role, ...flags],
    readFlags: [`--from=${to}`, ...shared],
  };
}

/** The file that the backup's unit reads. systemd removes one level of quotes there, and one when it splits the flags. */
export function variablesText({ variables, serviceFlags }: BackupCommand): string {
  const quoted = (text: string): string =>
    /^[\w./:,@=+-]+$/.test(text) ? text : `"${text.replace(/["\\$`]/g, '\\$&')}"`;
  const all = { ...variables, BACKUP_FLAGS: serviceFlags.map(quoted).join(' ') };
  const lines = Object.entries(all).map(([name, value]) => `${name}=${quoted(value)}\n`);
  return `# Written by \`kontikictl cluster deploy\`, from ${DEPLOY_FILE} in the cluster folder.\n${lines.join('')}`;
}
