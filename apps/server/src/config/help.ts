import { ETCD_VERSION, KONTIKI_VERSION } from '@kontiki/cluster';
import { FLAGS, type Flag, type FlagGroup, flagsWithoutEffect } from '@kontiki/daemon/settings';

const GROUPS: readonly FlagGroup[] = [
  'Member',
  'Clustering',
  'Discovery',
  'Security',
  'Auth',
  'Profiling and monitoring',
  'Logging',
  'Tuning',
  'Unsafe',
  'Process',
];

/** Flags that behave differently if their default value is given, so that no value can be shown as the default. */
export const UNSET_BY_DEFAULT: ReadonlySet<string> = new Set(['rejoin', 'cors', 'host-whitelist']);

/** The flags of one group, in the order of their table. */
export function flagsByGroup(): readonly (readonly [FlagGroup, readonly (readonly [string, Flag<unknown>])[]])[] {
  const all = Object.entries(FLAGS) as [string, Flag<unknown>][];
  return GROUPS.map((group) => [group, all.filter(([, flag]) => flag.group === group)] as const).filter(
    ([, flags]) => flags.length > 0,
  );
}

export function helpText(): string {
  const lines = [
    'Usage:',
    '',
    '  kontikid [flags]                  start a server',
    '  kontikid --config-file FILE       start a server; other flags and the environment are ignored',
    '  kontikid gateway start            forward TCP connections to the servers of a cluster',
    '  kontikid grpc-proxy start         forward gRPC calls, and coalesce identical watches',
    '  kontikid audit verify FILE...     check that no line of an audit log was changed or removed',
    '  kontikid --version | --help',
    '',
    'A flag may also be given as an environment variable: ETCD_DATA_DIR or KONTIKI_DATA_DIR for --data-dir.',
  ];
  for (const [group, flags] of flagsByGroup()) {
    lines.push('', `${group}:`);
    for (const [name, { defaultValue, help }] of flags)
      lines.push(`  --${name} ${UNSET_BY_DEFAULT.has(name) ? '(unset)' : `'${defaultValue}'`}`, `    ${help}.`);
  }
  lines.push('', 'Flags of etcd that are accepted with any value and have no effect:');
  for (const [name, { defaultValue, help }] of flagsWithoutEffect)
    lines.push(`  --${name} '${defaultValue}'`, `    ${help}.`);
  return `${lines.join('\n')}\n`;
}

/** A hash of the sources, which the build defines. */
declare const KONTIKI_BUILD: string | undefined;

/** The runtime, in the terms of `process`. */
export interface Runtime {
  readonly version: string;
  readonly platform: string;
  readonly arch: string;
}

/** The four lines of etcd that scripts parse, with Go's names of systems and processors, then further ones. */
export function versionText(runtime: Runtime): string {
  const os = { win32: 'windows', sunos: 'solaris' }[runtime.platform] ?? runtime.platform;
  const arch = { x64: 'amd64', ia32: '386', loong64: 'loong64' }[runtime.arch] ?? runtime.arch;
  return [
    `etcd Version: ${ETCD_VERSION}`,
    'Git SHA: none (Kontiki keeps the contract of this etcd version)',
    `Go Version: none (Node.js ${runtime.version})`,
    `Go OS/Arch: ${os}/${arch}`,
    `Kontiki Version: ${KONTIKI_VERSION}`,
    `Kontiki Build: ${typeof KONTIKI_BUILD === 'undefined' ? 'unbuilt' : KONTIKI_BUILD}`,
    '',
  ].join('\n');
}
