import {
  FEATURE_GATES,
  type Flag,
  flagsWithoutEffect,
  IGNORED_FLAGS,
  OLD_GATE_FLAGS,
  OLD_NAMES,
  REMOVED_FLAGS,
} from '@kontiki/daemon/settings';
import { GATEWAY_PURPOSE, GRPC_PROXY_PURPOSE, gatewayFlags, grpcProxyFlags, type ProxyFlags } from '@kontiki/proxy';
import { flagsByGroup, UNSET_BY_DEFAULT } from '../src/config/help.js';

/** Flags of the gRPC proxy that the page describes once, for a member. */
const LIKE_A_MEMBER = [
  'max-concurrent-streams',
  'grpc-keepalive-min-time',
  'grpc-keepalive-interval',
  'grpc-keepalive-timeout',
  'cert-file',
  'key-file',
  'client-crl-file',
  'auto-tls',
  'self-signed-cert-validity',
  'tls-min-version',
  'tls-max-version',
];

/** The lines above the table of a group. */
const INTRODUCTIONS: Readonly<Record<string, readonly string[]>> = {
  Security: [
    'While `--cors` and `--host-whitelist` are unset, [web pages are restricted](http.md#pages-of-other-sites).',
    '',
  ],
};

/** Generates docs/reference/flags.md from the tables of flags. */
export function flagsReference(): string {
  const prefixed = [...OLD_NAMES].filter(([old, today]) => old === `experimental-${today}`).map(([, today]) => today);
  const renamed = [...OLD_NAMES].filter(([old, today]) => old !== `experimental-${today}`);
  return `${[
    '# Flags of kontikid',
    '',
    '<!-- Generated from packages/daemon/src/settings: change the table there, then run `vitest -u`. -->',
    '',
    'This page lists the configuration options of the server and its proxies. `kontikid --help` prints the same texts.',
    '',
    'Kontiki accepts the flags of etcd 3.3 to 3.7, but some have no effect, are removed, or',
    '[behave differently](../coming-from/etcd.md). A flag that etcd 3.4 lacks is marked with the version that added it, or',
    'as _Kontiki only_. A flag without a type is a boolean.',
    '',
    '## Sources',
    '',
    'Configure a member with flags and environment variables, or with a configuration file. An invalid configuration',
    'makes `kontikid` exit with code 2.',
    '',
    '### Command line',
    '',
    'Flags follow the rules of Go programs. Write `--name=value` or `--name value`, with one dash or two. A boolean',
    'flag alone means true, and takes a value only after `=`, as in `--pre-vote=false`. If a flag is repeated, the',
    'last value wins. Arguments other than flags are an error.',
    '',
    '### Environment variables',
    '',
    'Each flag has two variables, such as `ETCD_DATA_DIR` and `KONTIKI_DATA_DIR` for `--data-dir`. It is an error to',
    'set both a flag and its variable, or to give the two variables different values. Empty variables are ignored,',
    'and unknown variables are logged.',
    '',
    '### Configuration file',
    '',
    'Name a YAML file with `--config-file`, `ETCD_CONFIG_FILE` or `KONTIKI_CONFIG_FILE`. **All other flags and',
    'variables are then ignored.**',
    '',
    '- Keys are flag names. TLS options go under `client-transport-security:` and `peer-transport-security:`, and',
    '  socket options under `socket-options:`.',
    '- A duration without a unit is in nanoseconds. Lists may be YAML lists. Booleans and numbers may use any',
    '  YAML 1.1 syntax, such as `yes` and `8e9`. Keys without a value are ignored.',
    '- Spellings such as `data_dir` and `dataDir` are accepted with a warning. Keys that look like typos are',
    '  rejected. Other unknown keys are ignored with a warning, as are earlier values of a repeated top-level key.',
    '- The file may be UTF-8, or UTF-16 with a byte-order mark. Only its first YAML document is used.',
    '- The file is limited to 1 MiB. After aliases are expanded, it may have 10,000 keys and values in 64 levels.',
    '',
    'Some flags and variables are unsafe to ignore. The member refuses to start if one of these is set along with a',
    'configuration file:',
    '',
    '- `--force-new-cluster` or `--initial-root-password-file`, unless the file sets it too.',
    '- A setting for client TLS, such as `--cert-file` or `--client-cert-auth`, if the file leaves that protection off.',
    '- `--initial-cluster-state=existing`, `--read-replica`, or a `--data-dir` that has data, if the member would',
    '  otherwise bootstrap a new cluster.',
    '- Discovery flags, or an `--initial-cluster` of several members, if it would otherwise bootstrap a cluster alone.',
    '',
    '### Unsafe settings',
    '',
    'In these cases, a member without data exits with code 1 and names the remedy. A member that has data starts.',
    '',
    '- A configuration file hides `--data-dir` or `--wal-dir` and has none itself, or hides a setting for peer TLS.',
    '- A variable is misspelt, such as `ETCD_DATADIR`, and would have set one of these directories, the configuration',
    '  file, a check of certificates, the initial root password, or `--initial-cluster-state=existing`.',
    '- `--trusted-ca-file` or another check of certificates is set, but no client or metrics URL has TLS. The same holds',
    '  for `--listen-peer-urls` when a cluster is bootstrapped.',
    '',
    '### Value syntax',
    '',
    '| Type | Syntax |',
    '|---|---|',
    '| duration | A Go duration: `300ms`, `1.5s`, `1h30m`. Unlike etcd, Kontiki also accepts days: `7d` |',
    '| integer | `16`, `0x10` or `1_000` |',
    '| list | Comma-separated values |',
    '| URLs | Comma-separated `http://host:port` or `unix://path` (also `unix:path`), with `https` and `unixs` for TLS |',
    '',
    'A listen address needs an IP address or `localhost`. Unlike a shell, `kontikid` does not remove quotes or',
    'comments from a value, and does not expand `~` or `$NAME`. It refuses to create a data directory with such a',
    'name, but uses one that exists.',
    '',
    '### Limits of values',
    '',
    'A flag accepts the values that etcd accepts. Where etcd accepts a negative interval or batch size, it means the same',
    'as 0. A `--bcrypt-cost`, `--distributed-tracing-sampling-rate` or `--metrics` that is out of range is replaced by the',
    'default, with a warning. Integers above 2^53 act as 2^53 - 1. These values start etcd, but not Kontiki:',
    '',
    '- a negative `--auto-compaction-retention`, `--max-request-bytes=0`, or a JWT `ttl` below one second',
    '- a URL without a valid port or socket path, or with a user, query or fragment',
    '- text in typographic quotes or ending in a carriage return, which would become part of a name or path',
    '- RC4 and 3DES cipher suites, which Node.js lacks',
    '- a `--distributed-tracing-address` other than `host:port`, if tracing is enabled',
    '- `--discovery-endpoints` with `--initial-cluster-state=existing`, because discovery only forms new clusters',
    ...flagsByGroup().flatMap(([group, flags]) => [
      '',
      `## ${group}`,
      '',
      ...(INTRODUCTIONS[group] ?? []),
      ...table(flags),
    ]),
    '',
    '## Feature gates',
    '',
    'Set gates with `--feature-gates=Name=true,Other=false`. `AllAlpha` and `AllBeta` set all gates of a stage.',
    '',
    '| Gate | Stage | Default | Meaning |',
    '|---|---|---|---|',
    ...[...FEATURE_GATES].map(
      ([gate, { stage, defaultValue, meaning, withoutEffect }]) =>
        `| ${gate} | ${stage.toLowerCase()} | ${defaultValue} | ${meaning}${withoutEffect === undefined ? '' : ` (without effect: ${withoutEffect})`} |`,
    ),
    '',
    '## Flags without effect',
    '',
    'These are accepted with any value. A warning is logged for each that differs from its default.',
    '',
    '| Flag | Default | Since etcd | Reason |',
    '|---|---|---|---|',
    ...[...flagsWithoutEffect].map(
      ([name, { defaultValue, since, help }]) => `| \`--${name}\` | ${code(defaultValue)} | ${since} | ${help} |`,
    ),
    '',
    '## Flags removed from etcd',
    '',
    'Old command lines and samples still contain these flags. A value that enables nothing is accepted, such as',
    '`--enable-v2=false`. Other values are rejected on the command line. In a file and in the environment they are',
    'ignored with a warning, as in etcd, except for those marked ■, which are rejected there, too.',
    '',
    '| Flag | Removed in etcd | Replacement or reason |',
    '|---|---|---|',
    ...removedRows(),
    '',
    '## Old names',
    '',
    'Old names are accepted with a warning. Setting a flag by its old and its current name is an error.',
    '',
    wrap(`These flags are also accepted with the prefix \`--experimental-\`: ${names(prefixed)}.`),
    '',
    '| Old | Current |',
    '|---|---|',
    ...renamed.map(([old, today]) => `| \`--${old}\` | \`--${today}\` |`),
    ...[...OLD_GATE_FLAGS].map(([old, gate]) => `| \`--${old}\` | \`--feature-gates=${gate}=true\` |`),
    '',
    wrap(`As in etcd, these are ignored with a warning: ${names([...IGNORED_FLAGS])}.`),
    '',
    '## Proxies',
    '',
    'The flags are those of `etcd gateway start` and `etcd grpc-proxy start`. They have no environment variables and no',
    'configuration file.',
    ...proxyTable('gateway', GATEWAY_PURPOSE, Object.entries(gatewayFlags)),
    ...grpcProxySection(),
  ].join('\n')}\n`;
}

/** Flags that were removed together, and for one reason, share a row. */
function removedRows(): readonly string[] {
  const rows = new Map<string, readonly string[]>();
  for (const [name, { since, reason, isEssential }] of REMOVED_FLAGS) {
    const rest = `${since} | ${reason}`;
    rows.set(rest, [...(rows.get(rest) ?? []), `\`--${name}\`${isEssential ? ' ■' : ''}`]);
  }
  return [...rows].map(([rest, flags]) => `| ${flags.join(', ')} | ${rest} |`);
}

/** Flags that the gateway or a member has too, with the same default, are only named. */
function grpcProxySection(): readonly string[] {
  const flags = Object.entries(grpcProxyFlags);
  const gatewayRows = table(Object.entries(gatewayFlags));
  const memberFlags = new Map(flagsByGroup().flatMap(([, group]) => group));
  const likeGateway = flags.filter((flag) => gatewayRows.includes(table([flag]).at(-1)!));
  const likeMember = flags.filter(
    ([name, { defaultValue }]) => LIKE_A_MEMBER.includes(name) && memberFlags.get(name)?.defaultValue === defaultValue,
  );
  const own = flags.filter((flag) => !likeGateway.includes(flag) && !likeMember.includes(flag));
  return [
    ...proxyTable('grpc-proxy', GRPC_PROXY_PURPOSE, own),
    '',
    wrap(`These flags work as for the gateway: ${names(likeGateway.map(([name]) => name))}.`),
    '',
    wrap(`These flags work as for a member: ${names(likeMember.map(([name]) => name))}.`),
  ];
}

function proxyTable(name: string, purpose: string, flags: readonly [string, ProxyFlags[string]][]): readonly string[] {
  return ['', `### kontikid ${name} start`, '', purpose, '', ...table(flags)];
}

function table(flags: readonly (readonly [string, Flag<unknown> | ProxyFlags[string]])[]): readonly string[] {
  return [
    '| Flag | Default | Meaning |',
    '|---|---|---|',
    ...flags.map(([name, flag]) => {
      const since = 'since' in flag ? flag.since : '3.4';
      const origin = since === '3.4' ? '' : ` _(${since === 'Kontiki' ? 'Kontiki only' : since})_`;
      const initial = UNSET_BY_DEFAULT.has(name) ? 'unset' : code(flag.defaultValue);
      return `| \`--${name}${argumentOf(flag.type.label)}\` | ${initial} | ${flag.help}${origin} |`;
    }),
  ];
}

/** What follows the name of a flag: its type or its choices, or nothing for a boolean. */
function argumentOf(typeLabel: string): string {
  return typeLabel === 'boolean' ? '' : ` ${typeLabel.replaceAll('`', '').replaceAll(' or ', '\\|')}`;
}

function names(flags: readonly string[]): string {
  return flags.map((name) => `\`--${name}\``).join(', ');
}

/** Breaks a paragraph into lines of at most 120 columns. */
function wrap(paragraph: string): string {
  return paragraph.replace(/(.{1,120})(?: |$)/g, '$1\n').trimEnd();
}

function code(text: string): string {
  return text === '' ? '' : `\`${text}\``;
}
