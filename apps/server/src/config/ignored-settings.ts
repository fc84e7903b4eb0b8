/*
 * As in etcd, a configuration file replaces all flags and variables, and a misspelt variable has no effect. This finds
 * the settings that are unsafe to ignore.
 */
import { parseInitialCluster } from '@kontiki/cluster';
import { type EndpointUrl, isSecure } from '@kontiki/daemon/flags';
import { envName, FLAGS, type FlagName, type Settings } from '@kontiki/daemon/settings';
import { type Environment, PREFIXES } from './environment.js';
import { misspeltVariables } from './misspelt-variables.js';
import type { BootstrapConflict, ServerOptions } from './options.js';

/** A configuration file, and the sources that it replaces. */
export interface ReplacedSources {
  readonly path: string;
  readonly typed: Settings;
  readonly env: Environment;
}

interface Protection {
  /** The flags that ask for it. */
  readonly flags: readonly FlagName[];
  readonly isOn: boolean;
  /** The keys of a configuration file that turn it on. */
  readonly remedy: string;
}

interface IgnoredSetting {
  readonly name: FlagName;
  /** The name of the flag or variable. */
  readonly source: string;
  readonly value: unknown;
  /** The right name, if it is a misspelt variable. */
  readonly meant?: string;
}

/**
 * An ignored `--force-new-cluster` stops the start. Obeying it instead would let a forgotten variable remove all other members.
 * So does an ignored amount for a force, whose default would drop the history.
 * @returns the problem, if any
 */
export function ignoredRecoveryProblem(sources: ReplacedSources, { clustering }: ServerOptions): string | undefined {
  const [amount] = findIgnored(sources, 'force-new-cluster-bump-amount');
  if (amount !== undefined && clustering.forceNewCluster && clustering.forceBumpAmount === undefined) {
    return `${describe(amount, sources)}. Nothing was changed. Set "${amount.name}" in that file, or remove ${amount.source}`;
  }
  const forced = findIgnored(sources, 'force-new-cluster').find(({ value }) => value === true);
  if (forced === undefined || clustering.forceNewCluster) return undefined;
  return (
    `${describe(forced, sources)}. Nothing was changed. To recover from the loss of the quorum, add the line ` +
    `"force-new-cluster: true" to that file for one start. Otherwise remove ${forced.source}`
  );
}

/** An ignored setting for client TLS or authentication stops the start, unless the file turns that protection on too. */
export function ignoredProtectionProblem(sources: ReplacedSources, options: ServerOptions): string | undefined {
  for (const { flags, isOn, remedy } of protectionsOf(options)) {
    const ignored = isOn ? undefined : flags.flatMap((name) => findIgnored(sources, name)).find(asksForProtection);
    if (ignored !== undefined)
      return `${describe(ignored, sources)}. Set ${remedy} in that file, or remove ${ignored.source}`;
  }
  return undefined;
}

/**
 * Why no new member is created: an ignored setting would have put its data elsewhere, or protected it. A member that has
 * data starts nevertheless.
 *
 * @param sources  without a path if no configuration file is in use
 * @param given    the settings that are in effect
 */
export function ignoredSettingProblem(
  sources: Omit<ReplacedSources, 'path'> & { readonly path?: string },
  given: Settings,
  options: ServerOptions,
): string | undefined {
  const { path, env } = sources;
  const { member, clustering } = options;
  // The shipped systemd unit sets this default, and makes it the working directory.
  const isChosen = (value: unknown): boolean => Boolean(value) && value !== env['STATE_DIRECTORY'];
  const directories = { 'data-dir': member.dataDirectory, 'wal-dir': member.walDirectory };
  const places = (['data-dir', 'wal-dir'] as const).map((name) => ({
    flags: [name],
    isOn: (path === undefined ? isChosen : Boolean)(given.get(name)?.value),
    remedy: `"${name}"`,
    matters: ({ value }: IgnoredSetting) => isChosen(value) && value !== directories[name],
  }));
  const rules: readonly (Protection & { matters?(setting: IgnoredSetting): boolean })[] = [
    ...places,
    { flags: ['config-file'], isOn: path !== undefined, remedy: '' },
    {
      flags: ['initial-cluster-state'],
      // With a file, findBootstrapConflicts has the advice.
      isOn: path !== undefined || clustering.initialClusterState === 'existing',
      remedy: '',
      matters: ({ value }) => value === 'existing',
    },
    ...protectionsOf(options),
    ...tlsProtectionsOf('peer', options),
  ];
  for (const { flags, isOn, remedy, matters = asksForProtection } of rules) {
    if (isOn) continue;
    const hidden = path === undefined ? [] : flags.flatMap((name) => findIgnored({ ...sources, path }, name));
    // Clients of etcd use variables such as ETCD_CERTFILE, and a member with https does not start without its files.
    const misspelt = flags.flatMap((name) => (/(cert|key)-file$/.test(name) ? [] : findMisspelt(env, name)));
    const ignored = [...hidden, ...misspelt].find(matters);
    if (ignored === undefined) continue;
    const { source, meant } = ignored;
    return path === undefined
      ? `${source} is set, but has no effect because no flag has that variable. Rename it to ${meant}, or remove it`
      : `${describe(ignored, { path })}. Set ${remedy} in that file, or remove ${source}`;
  }
  return undefined;
}

/** Those of clients. */
function protectionsOf(options: ServerOptions): readonly Protection[] {
  const { auth, tls } = options;
  return [
    {
      flags: ['initial-root-password-file'],
      isOn: auth.initialRootPasswordFile !== undefined,
      remedy: '"initial-root-password-file"',
    },
    ...tlsProtectionsOf('client', options),
    {
      flags: ['tls-min-version'],
      isOn: !usesTls('client', options) || tls.versions.min === 'TLSv1.3',
      remedy: '"tls-min-version"',
    },
  ];
}

const TLS_FLAGS = {
  client: {
    tls: ['listen-client-urls', 'listen-client-http-urls', 'cert-file', 'key-file', 'auto-tls'],
    ca: ['client-cert-auth', 'trusted-ca-file'],
    crl: ['client-crl-file'],
    names: ['client-cert-allowed-cn', 'client-cert-allowed-hostname'],
  },
  peer: {
    tls: ['listen-peer-urls', 'peer-cert-file', 'peer-key-file', 'peer-auto-tls'],
    ca: ['peer-client-cert-auth', 'peer-trusted-ca-file'],
    crl: ['peer-crl-file'],
    names: ['peer-cert-allowed-cn', 'peer-cert-allowed-hostname'],
  },
} as const;

function usesTls(side: 'client' | 'peer', { listening }: ServerOptions): boolean {
  return (side === 'peer' ? listening.peerUrls : [...listening.clientUrls, ...listening.clientHttpUrls]).some(isSecure);
}

function tlsProtectionsOf(side: 'client' | 'peer', options: ServerOptions): readonly Protection[] {
  const [flags, hasTls] = [TLS_FLAGS[side], usesTls(side, options)];
  const { trustedCaFile, crlFile, allowedNames } = options.tls[side];
  const inBlock = (keys: string): string =>
    `${hasTls ? '' : `https URLs as "listen-${side}-urls", and `}${keys} below "${side}-transport-security"`;
  const logins = side === 'client' ? ' and, for logins by certificate, "client-cert-auth"' : '';
  return [
    { flags: flags.tls, isOn: hasTls, remedy: inBlock('"cert-file" and "key-file", or "auto-tls",') },
    { flags: flags.ca, isOn: hasTls && trustedCaFile !== undefined, remedy: inBlock(`"trusted-ca-file"${logins}`) },
    { flags: flags.crl, isOn: hasTls && crlFile !== undefined, remedy: inBlock('"crl-file"') },
    {
      flags: flags.names,
      isOn: hasTls && allowedNames !== undefined,
      remedy: inBlock('"allowed-cn" or "allowed-hostname"'),
    },
  ];
}

/** Switches that are off, plain URLs and the default TLS version ask for nothing. */
function asksForProtection({ name, value }: IgnoredSetting): boolean {
  if (name.startsWith('listen-')) return (value as readonly EndpointUrl[]).some(isSecure);
  return name === 'tls-min-version' ? value === 'TLS1.3' : value !== false;
}

/** Finds the ignored settings that place this member in an existing cluster. They are harmless unless it bootstraps a new one. */
export function findBootstrapConflicts(sources: ReplacedSources, options: ServerOptions): BootstrapConflict[] {
  const find = (name: FlagName): IgnoredSetting[] => findIgnored(sources, name);
  const { discovery, initialCluster } = options.clustering;
  const joining = [
    ...find('initial-cluster-state').filter(({ value }) => value === 'existing'),
    ...find('read-replica').filter(({ value }) => value === true),
  ];
  const withPeers = [
    ...find('initial-cluster').filter(({ value }) => hasSeveralMembers(String(value))),
    ...find('discovery-srv'),
    ...find('discovery-endpoints'),
  ];
  const isAlone = discovery === undefined && !hasSeveralMembers(initialCluster);
  const conflict = (setting: IgnoredSetting, remedy: string): BootstrapConflict => ({
    message:
      `refusing to bootstrap a new, empty cluster: ${describe(setting, sources)}. ${remedy}. ` +
      `If you do want a new cluster, remove ${setting.source}`,
  });
  const toJoin =
    'To join a cluster, set "initial-cluster-state: existing" in that file, and set "initial-cluster" to the list ' +
    'that "member add" printed';
  return [
    ...joining.map((setting) => conflict(setting, toJoin)),
    ...(isAlone ? withPeers : []).map((setting) =>
      conflict(setting, 'That file names no other member: move the setting into it'),
    ),
    ...find('data-dir')
      .filter(({ value }) => value !== options.member.dataDirectory)
      .map((setting) => ({
        ...conflict(setting, `To use the data in ${setting.value}, set "data-dir" in that file`),
        dataDirectory: String(setting.value),
      })),
  ];
}

/** Tells how to follow a message that names flags. @returns undefined if it names none, or no file is in use */
export function configFileHint(message: string, path: string | undefined): string | undefined {
  const namesFlag = [...message.matchAll(/--([a-z][a-z\d-]+)/g)].some(([, name]) => Object.hasOwn(FLAGS, name!));
  if (path === undefined || !namesFlag) return undefined;
  return `this member reads its settings only from ${path}: write --name=value there as "name: value", and --name as "name: true"`;
}

/** Invalid and empty values are left out. */
function findIgnored({ typed, env }: ReplacedSources, name: FlagName): IgnoredSetting[] {
  const variables = PREFIXES.flatMap((prefix) => readVariable(env, envName(prefix, name), name));
  return [{ name, source: `--${name}`, value: typed.get(name)?.value }, ...variables].filter(hasValue);
}

function findMisspelt(env: Environment, name: FlagName): IgnoredSetting[] {
  return misspeltVariables(env, name)
    .flatMap(({ typed, meant }) => readVariable(env, typed, name).map((setting) => ({ ...setting, meant })))
    .filter(hasValue);
}

function readVariable(env: Environment, source: string, name: FlagName): IgnoredSetting[] {
  // `docker --env-file` keeps the quotes that `member add` prints.
  const text = (env[source] ?? '').trim().replace(/^(["'])(.*)\1$/s, '$2');
  const parsed = FLAGS[name].type.parse(text);
  return text !== '' && 'value' in parsed ? [{ name, source, value: parsed.value }] : [];
}

function hasValue({ value }: IgnoredSetting): boolean {
  return String(value ?? '') !== '';
}

function hasSeveralMembers(initialCluster: string): boolean {
  const parsed = parseInitialCluster(initialCluster);
  return 'value' in parsed && parsed.value.size > 1;
}

function describe({ source }: IgnoredSetting, { path }: Pick<ReplacedSources, 'path'>): string {
  return `${source} is set, but has no effect because the configuration file ${path} replaces all flags and variables`;
}
