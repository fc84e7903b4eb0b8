import { openProblem } from '@kontiki/daemon/flags';
import { nodeRuntime } from '@kontiki/daemon/metrics';
import {
  FLAGS,
  JOURNAL,
  lacksAdvertisedUrls,
  merge,
  readConfigFile,
  type Settings,
  type Warning,
} from '@kontiki/daemon/settings';
import { buildOptions, configWarnings } from './build.js';
import { readCommandLine } from './command-line.js';
import { type Environment, readEnvironment } from './environment.js';
import { helpText, type Runtime, versionText } from './help.js';
import {
  findBootstrapConflicts,
  ignoredProtectionProblem,
  ignoredRecoveryProblem,
  ignoredSettingProblem,
} from './ignored-settings.js';
import type { ServerOptions } from './options.js';
import { validate } from './validate.js';

export type { Warning } from '@kontiki/daemon/settings';
export type { Environment } from './environment.js';

/** Run a server, print a text and exit with 0, or print one line to stderr and exit with 2. */
export type CommandLineOutcome =
  | {
      readonly kind: 'run';
      readonly options: ServerOptions;
      readonly warnings: readonly Warning[];
      /** Whether format and outputs of the log were not set. */
      readonly hasDefaultLog: boolean;
    }
  | { readonly kind: 'print'; readonly text: string }
  | { readonly kind: 'fail'; readonly message: string };

/**
 * Parses flags, environment and configuration file to options. As in etcd, setting a flag and its variable is an error, and a
 * configuration file replaces both.
 *
 * @param argv      without the names of node and the program
 * @param readFile  like `fs.readFileSync`
 */
export function parseCommandLine(
  argv: readonly string[],
  env: Environment,
  readFile: (path: string) => string | Uint8Array,
  runtime: Runtime = nodeRuntime,
): CommandLineOutcome {
  const line = readCommandLine(argv);
  if (line.kind === 'help') return { kind: 'print', text: helpText() };
  if (line.kind === 'problem') return fail(line.message);
  if (line.settings.get('version')?.value === true) return { kind: 'print', text: versionText(runtime) };

  const warnings = [...line.warnings];
  const path = configPath(line.settings, env);
  if ('problem' in path) return fail(path.problem);
  if (path.value !== '') return fromFile(path.value, line.settings, env, readFile, warnings);

  const environment = readEnvironment(env, new Set(line.settings.keys()));
  if ('problem' in environment) return fail(environment.problem);
  warnings.push(...environment.warnings);
  const settings = new Map([...environment.settings, ...line.settings]);
  const outcome = run(settings, warnings, 'flags');
  if (outcome.kind !== 'run') return outcome;
  const newMemberProblem = ignoredSettingProblem({ typed: line.settings, env }, settings, outcome.options);
  return withClustering(outcome, { ...(newMemberProblem !== undefined && { newMemberProblem }) });
}

/** The path of the configuration file that {@link parseCommandLine} reads; undefined if there is none. */
export function findConfigFile(argv: readonly string[], env: Environment): string | undefined {
  const line = readCommandLine(argv);
  if (line.kind === 'help' || line.kind === 'problem') return undefined;
  const path = configPath(line.settings, env);
  return 'value' in path && path.value !== '' ? path.value : undefined;
}

function configPath(typed: Settings, env: Environment): { readonly value: string } | { readonly problem: string } {
  const flag = typed.get('config-file')?.value as string | undefined;
  if (flag !== undefined && flag !== '') return { value: flag };
  const etcd = env['ETCD_CONFIG_FILE'] ?? '';
  const own = env['KONTIKI_CONFIG_FILE'] ?? '';
  if (etcd !== '' && own !== '' && etcd !== own) {
    return { problem: 'ETCD_CONFIG_FILE and KONTIKI_CONFIG_FILE are both set and differ: unset one of them' };
  }
  return { value: etcd === '' ? own : etcd };
}

function fromFile(
  path: string,
  typed: Settings,
  env: Environment,
  readFile: (path: string) => string | Uint8Array,
  warnings: Warning[],
): CommandLineOutcome {
  let content: string | Uint8Array;
  try {
    content = readFile(path);
  } catch (error) {
    return fail(`cannot read the configuration file: ${openProblem(error, path)}`);
  }
  const file = readConfigFile(content, path);
  if ('problem' in file) return fail(file.problem);
  const ignored = [
    ...[...typed.keys()].filter((name) => name !== 'config-file').map((name) => `--${name}`),
    ...Object.keys(env)
      .filter((name) => /^(ETCD|KONTIKI)_(?!CONFIG_FILE$)/.test(name) && env[name] !== '')
      // The shipped systemd unit sets this default, so the operator has nothing to correct.
      .filter((name) => name !== 'ETCD_DATA_DIR' || env[name] !== env['STATE_DIRECTORY']),
  ];
  if (ignored.length > 0) {
    warnings.push({
      message:
        'loaded server configuration, other configuration command line flags and environment variables are ignored',
      fields: { path, ignored },
    });
  }
  warnings.push(...file.warnings);
  const outcome = run(file.settings, warnings, 'file');
  if (outcome.kind !== 'run') return outcome;
  const { options } = outcome;
  const sources = { path, typed, env };
  const problem = ignoredRecoveryProblem(sources, options) ?? ignoredProtectionProblem(sources, options);
  if (problem !== undefined) return fail(problem);
  const bootstrapConflicts = findBootstrapConflicts(sources, options);
  const newMemberProblem = ignoredSettingProblem(sources, file.settings, options);
  return withClustering(outcome, {
    ...(bootstrapConflicts.length > 0 && { bootstrapConflicts }),
    ...(newMemberProblem !== undefined && { newMemberProblem }),
  });
}

function withClustering(
  outcome: Extract<CommandLineOutcome, { kind: 'run' }>,
  more: Partial<ServerOptions['clustering']>,
): CommandLineOutcome {
  const { options } = outcome;
  return { ...outcome, options: { ...options, clustering: { ...options.clustering, ...more } } };
}

function run(settings: Settings, warnings: Warning[], source: 'flags' | 'file'): CommandLineOutcome {
  const merged = merge(settings, warnings);
  if ('problem' in merged) return fail(merged.problem);
  if (lacksAdvertisedUrls(merged.value)) {
    const message = '--advertise-client-urls is required when --listen-client-urls is set explicitly';
    // As in etcd, it is optional in a file.
    if (source === 'flags') return fail(message);
    warnings.push({
      message: `${message}; using its default`,
      fields: { urls: FLAGS['advertise-client-urls'].defaultValue },
    });
  }
  const wrong = validate(merged.value);
  if (wrong !== undefined) return fail(wrong);
  const { values, given } = merged.value;
  // As in etcd, a file may have any stage.
  if (source === 'flags' && values['v2-deprecation'] === 'not-yet') {
    return fail('invalid value "not-yet" for flag -v2-deprecation: there is no v2 store; remove the flag');
  }
  const options = buildOptions(values, given);
  if (values['log-outputs'].includes(JOURNAL)) {
    warnings.push({ message: 'log lines are written to stderr, which systemd leads to its journal', fields: {} });
  }
  return {
    kind: 'run',
    options,
    warnings: [...warnings, ...configWarnings(values, options)],
    hasDefaultLog: !given.has('log-format') && !given.has('log-outputs'),
  };
}

function fail(message: string): CommandLineOutcome {
  return { kind: 'fail', message };
}
