import { GATEWAY_PURPOSE, GRPC_PROXY_PURPOSE, gatewayFlags, grpcProxyFlags, type ProxyFlags } from '@kontiki/proxy';
import { FEATURE_GATES } from '../src/config/feature-gates.js';
import type { Flag } from '../src/config/flag.js';
import { REMOVED_FLAGS } from '../src/config/flags/removed.js';
import { flagsWithoutEffect } from '../src/config/flags/without-effect.js';
import { IGNORED_FLAGS, OLD_GATE_FLAGS, OLD_NAMES } from '../src/config/flags.js';
import { flagsByGroup } from '../src/config/help.js';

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

/** Generates docs/reference/flags.md from the tables of flags. */
export function flagsReference(): string {
  const prefixed = [...OLD_NAMES].filter(([old, today]) => old === `experimental-${today}`).map(([, today]) => today);
  const renamed = [...OLD_NAMES].filter(([old, today]) => old !== `experimental-${today}`);
  return `${[
    '# Flags of kontikid',
    '',
    '<!-- Generated from apps/server/src/config: change the table there, then run `vitest -u`. -->',
    '',
    'Kontiki accepts the flags of etcd 3.3 to 3.7. They have the same effect, unless they are listed below as without',
    'effect or removed. Flags that etcd 3.4 lacks are marked with the version that added them, or as _Kontiki only_.',
    'A flag without a default is empty.',
    '',
    '## Sources',
    '',
    '- Command line, with the rules of Go programs: `-x` equals `--x`; values as `--x=v` or `--x v`; a boolean without',
    '  a value is true and accepts one only with `=`; the last occurrence wins; other arguments are an error.',
    '- Environment: `ETCD_DATA_DIR` or `KONTIKI_DATA_DIR` for `--data-dir`. Setting a flag and its variable is an',
    '  error, and so are two variables with different values. Empty variables are ignored. Unknown variables are',
    '  logged.',
    '- Quotes, comments, `~` and `$NAME` belong to the value: only a shell replaces them. A data directory with such a',
    '  name is used if it exists, but not created.',
    '- YAML file, named by `--config-file` (or `ETCD_CONFIG_FILE`, `KONTIKI_CONFIG_FILE`). It replaces all other flags',
    '  and variables. Keys are flag names. Durations are integers in nanoseconds or have a unit, lists may be YAML',
    '  lists. TLS options are in `client-transport-security:` and `peer-transport-security:`, socket options in',
    '  `socket-options:`. Booleans and numbers may have any syntax of YAML 1.1, such as `yes` and `8e9`. Keys without',
    '  a value are ignored. Limits: 1 MiB, and with aliases written out 10,000 keys and values in 64 levels.',
    '',
    'Some flags and variables are unsafe to ignore. If they are set along with a configuration file, the start fails:',
    '',
    '- `--force-new-cluster` or `--initial-root-password-file`, unless the file sets it too.',
    '- `--initial-cluster-state=existing`, `--read-replica`, or a `--data-dir` that has data, if the member would',
    '  otherwise bootstrap a new cluster.',
    '- Discovery flags, or an `--initial-cluster` of several members, if it would otherwise bootstrap a cluster alone.',
    '',
    'The file may be UTF-8 or UTF-16 with any line ends. Keys in another spelling (`data_dir`, `dataDir`) are accepted',
    'with a warning. Keys that look like typing errors are rejected. As in etcd, other unknown keys are ignored; a',
    'warning is logged. Duplicate keys with different values are rejected. Of several documents, the first one is',
    'used.',
    '',
    'An invalid configuration ends the program with one line on stderr and exit code 2.',
    '',
    'Durations are Go durations: `300ms`, `1.5s`, `1h30m`. Integers may have the form `0x10` or `1_000`. Lists and',
    'URLs are comma-separated. URLs are `http://host:port` or `unix://path`, with `https` and `unixs` for TLS. Listen',
    'addresses need an IP address or `localhost`.',
    ...flagsByGroup().flatMap(([group, flags]) => ['', `## ${group}`, '', ...table(flags)]),
    '',
    '## Feature gates',
    '',
    'Set by `--feature-gates=Name=true,Other=false`. `AllAlpha` and `AllBeta` set all gates of a stage.',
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
    'Old command lines and samples still contain them. They are accepted if they request nothing, such as',
    '`--enable-v2=false`. Other values are rejected on the command line. In a file and in the environment they are',
    'ignored with a warning, as in etcd, except for those marked ■, which are rejected there, too.',
    '',
    '| Flag | Removed in etcd | Instead |',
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
    '| Flag | Type | Default | Meaning |',
    '|---|---|---|---|',
    ...flags.map(([name, flag]) => {
      const since = 'since' in flag ? flag.since : '3.4';
      const origin = since === '3.4' ? '' : ` _(${since === 'Kontiki' ? 'Kontiki only' : since})_`;
      return `| \`--${name}\` | ${flag.type.label} | ${code(flag.defaultValue)} | ${flag.help}${origin} |`;
    }),
  ];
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
