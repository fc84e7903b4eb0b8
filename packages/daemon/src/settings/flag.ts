import { type EndpointUrl, type ValueType, valueTypes } from '../flags/index.js';

export type FlagGroup =
  | 'Member'
  | 'Clustering'
  | 'Discovery'
  | 'Security'
  | 'Auth'
  | 'Profiling and monitoring'
  | 'Logging'
  | 'Tuning'
  | 'Unsafe'
  | 'Process';

/** A flag. Command line, environment, configuration file, `--help` and the reference are derived from it. */
export interface Flag<T> {
  readonly type: ValueType<T>;
  /** In the syntax of the command line. */
  readonly defaultValue: string;
  readonly group: FlagGroup;
  /** One or two sentences, without a full stop at the end. */
  readonly help: string;
  /** First minor version of etcd with this name; `Kontiki` if etcd does not have the flag. */
  readonly since: '3.4' | '3.5' | '3.6' | 'Kontiki';
  /** 0 or an empty list means the default, as in etcd. */
  readonly zeroIsDefault?: true;
  /** Set if every value is accepted and none has an effect: why. */
  readonly withoutEffect?: string;
  /** Set if etcd has deprecated the flag: its warning, which is logged if the flag is set. */
  readonly deprecated?: string;
}

/** Flag name (without dashes) to its description. */
export type FlagTable<Values> = { readonly [Name in keyof Values]: Flag<Values[Name]> };

export function flag<T>(
  group: FlagGroup,
  type: ValueType<T>,
  defaultValue: string,
  since: Flag<T>['since'],
  help: string,
): Flag<T> {
  return { type, defaultValue, group, help, since };
}

/** Creates a numeric flag for which 0 means the default. */
export function flagOrDefault(...args: Parameters<typeof flag<number>>): Flag<number> {
  const [group, type, defaultValue, since, help] = args;
  return { ...flag(group, type, defaultValue, since, `${help}; 0 means the default`), zeroIsDefault: true };
}

/** Creates a flag that needs at least one URL, so that an empty value means the default. */
export function requiredUrls(group: FlagGroup, defaultValue: string, help: string): Flag<readonly EndpointUrl[]> {
  return { ...flag(group, valueTypes.urls, defaultValue, '3.4', help), zeroIsDefault: true };
}
