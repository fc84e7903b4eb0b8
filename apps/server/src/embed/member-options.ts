import { closestMatch, type EndpointUrl } from '@kontiki/daemon/flags';
import {
  addSetting,
  type FeatureGateSettings,
  FLAGS,
  type FlagName,
  type FlagValues,
  kebabCase,
  merge,
  type Settings,
  type Warning,
} from '@kontiki/daemon/settings';
import type { Logger } from '@kontiki/std';
import { buildOptions, configWarnings } from '../config/build.js';
import type { ServerOptions } from '../config/options.js';
import { validate } from '../config/validate.js';

type CamelCase<Name extends string> = Name extends `${infer First}-${infer Rest}`
  ? `${First}${Capitalize<CamelCase<Rest>>}`
  : Name;

/** How a program writes the value of a flag. */
type OptionValue<Value> = Value extends FeatureGateSettings
  ? Readonly<Record<string, boolean>>
  : Value extends readonly (string | EndpointUrl)[]
    ? string | readonly string[]
    : Value;

/** Flags that tell a process what to do. */
type ProcessFlag = 'config-file' | 'version' | 'help' | 'logger';

/**
 * Every flag of `kontikid`, in camel case: `dataDir`, `listenClientUrls`, `quotaBackendBytes`. Durations are in milliseconds, lists are
 * arrays.
 */
export type FlagOptions = {
  readonly [Name in Exclude<FlagName, ProcessFlag> as CamelCase<Name>]?: OptionValue<FlagValues[Name]>;
};

/** Options of a member that runs in this process. */
export interface MemberOptions extends Omit<FlagOptions, 'dataDir' | 'initialCluster'> {
  /** Folder of the member's data. It is created if it does not exist. */
  readonly dataDir: string;
  /** Initial members: name to peer URL, this one included. Default: only this one. */
  readonly initialCluster?: string | Readonly<Record<string, string | readonly string[]>>;
  /** Receives the log, with the field `caller`. Default: none, unless `logOutputs` is set. */
  readonly logger?: Logger;
}

const LOCAL = 'http://127.0.0.1:0';

/** Options that are invalid, or contradict each other. The message names them. */
export class MemberOptionsError extends Error {
  override readonly name = 'MemberOptionsError';
}

/** Validates the options like flags, and adds defaults. Throws {@link MemberOptionsError}. */
export function parseMemberOptions(given: MemberOptions): {
  readonly options: ServerOptions;
  readonly warnings: readonly Warning[];
} {
  const { logger: _, ...rest } = given;
  const settings: Settings = new Map();
  const warnings: Warning[] = [];
  for (const [option, value] of Object.entries(withDefaults(rest))) {
    if (value === undefined) continue;
    const name = kebabCase(option);
    if (!Object.hasOwn(FLAGS, name)) throw new MemberOptionsError(unknownOption(option));
    const problem = addSetting(name, textOf(name as FlagName, value), option, { settings, warnings });
    if (problem !== undefined) throw new MemberOptionsError(withOptionNames(problem));
  }
  const merged = merge(settings, warnings);
  if ('problem' in merged) throw new MemberOptionsError(withOptionNames(merged.problem));
  const problem = validate(merged.value);
  if (problem !== undefined) throw new MemberOptionsError(withOptionNames(problem));
  const { values } = merged.value;
  const options = buildOptions(values, merged.value.given);
  return {
    options,
    warnings: [...warnings, ...configWarnings(values, options)],
  };
}

/** Addresses on this machine, with ports that the system chooses. Others are told the addresses on which the member listens. */
function withDefaults(options: Omit<MemberOptions, 'logger'>): Omit<MemberOptions, 'logger'> {
  const { listenClientUrls = LOCAL, listenPeerUrls = LOCAL } = options;
  const listening = { listenClientUrls, listenPeerUrls };
  // Invalid addresses are reported under the first name.
  return {
    ...listening,
    advertiseClientUrls: listenClientUrls,
    initialAdvertisePeerUrls: listenPeerUrls,
    ...options,
    ...listening,
  };
}

/** The value in the syntax of the command line. */
function textOf(name: FlagName, value: unknown): string {
  if (Array.isArray(value)) return value.join(',');
  if (typeof value === 'number' && FLAGS[name].type.label === 'duration') return `${value}ms`;
  if (typeof value !== 'object' || value === null) return String(value);
  return Object.entries(value)
    .flatMap(([key, each]) => [each].flat().map((one) => `${key}=${String(one)}`))
    .join(',');
}

function unknownOption(option: string): string {
  const meant = closestMatch(kebabCase(option), Object.keys(FLAGS));
  return `there is no option ${option}${meant === undefined ? '' : ` (did you mean ${camelCase(meant)}?)`}`;
}

/** Names options instead of flags. */
function withOptionNames(message: string): string {
  return message.replace(/--([a-z][a-z0-9-]*)/g, (flag, name: string) =>
    Object.hasOwn(FLAGS, name) ? camelCase(name) : flag,
  );
}

function camelCase(name: string): string {
  return name.replace(/-([a-z0-9])/g, (_, letter: string) => letter.toUpperCase());
}
