import { type Parsed, valueTypes } from '../flags/index.js';
import type { RemovedFlag } from './flags/removed.js';
import { findFlag, type KnownFlag } from './flags.js';

/** The source of a value, for error messages: `flag -name`, `ETCD_NAME`, `"name" in kontiki.yml`. */
export type Origin = string;

/** A configured value, validated against the type of its flag. */
export interface Setting {
  /** As written: possibly an old name. */
  readonly name: string;
  readonly known: Extract<KnownFlag, { flag: unknown }>;
  readonly value: unknown;
  readonly origin: Origin;
}

/** Settings of one source, by the name as written. */
export type Settings = Map<string, Setting>;

/** A warning to be logged when the logger is open. */
export interface Warning {
  readonly message: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

export interface SettingsSink {
  readonly settings: Settings;
  readonly warnings: Warning[];
  /** Whether removed flags with an effect are rejected. etcd does so on the command line and ignores them elsewhere. */
  readonly rejectsRemoved?: boolean;
}

/** What `docker --env-file` does not remove as a shell does, with the remedy. systemd does not remove comments either. */
const LEFTOVERS: readonly (readonly [RegExp, string])[] = [
  [/^\s*(["']).*\1\s*$/s, ' (the quotes are part of the value: leave them out)'],
  [/\s#/, ' (the comment is part of the value: write it on a line of its own)'],
];

/**
 * Validates and adds one value. Values without effect cause a warning.
 *
 * @returns the problem, if the value is invalid
 */
export function addSetting(name: string, text: string, origin: Origin, into: SettingsSink): string | undefined {
  const known = findFlag(name);
  if (known === undefined) return `${name} is not a known flag`;
  if (known.kind === 'ignored') {
    into.warnings.push({ message: 'flag is no longer supported, ignoring it', fields: { flag: name } });
    return undefined;
  }
  if (known.kind === 'removed') return checkRemoved(name, text, known.removed, origin, into);
  const { type } = known.flag;
  if (text.trim() === '' && type.emptyIsDefault === true) return undefined;
  const parsed: Parsed<unknown> = type.parse(type.label === 'text' ? text : text.trim());
  if ('problem' in parsed) {
    if (type.fallsBack?.(text.trim()) === true) {
      const message = `invalid value "${printable(text)}" for ${origin}: ${parsed.problem}; using the default`;
      into.warnings.push({ message, fields: { flag: name, default: known.flag.defaultValue } });
      into.settings.delete(name);
      return undefined;
    }
    const hint = LEFTOVERS.find(([leftover]) => leftover.test(text))?.[1] ?? bytesHint(name, text);
    return `invalid value "${printable(text)}" for ${origin}: ${parsed.problem}${hint}`;
  }
  into.settings.set(name, { name, known, value: parsed.value, origin });
  return undefined;
}

/** etcd's flags for sizes take no unit. */
function bytesHint(name: string, text: string): string {
  const size = valueTypes.size.parse(text);
  return name.endsWith('-bytes') && /[a-z]/i.test(text) && 'value' in size ? ` (write ${size.value})` : '';
}

function checkRemoved(
  name: string,
  text: string,
  { since, reason, isIdle, isEssential }: RemovedFlag,
  origin: Origin,
  { warnings, rejectsRemoved = false }: SettingsSink,
): string | undefined {
  const hasEffect = !isIdle(text);
  if (hasEffect && rejectsRemoved) {
    return `flag provided but not defined: -${name} (etcd removed it in ${since}: ${reason})`;
  }
  if (hasEffect && isEssential) {
    return `invalid value "${printable(text)}" for ${origin}: etcd removed --${name} in ${since}: ${reason}`;
  }
  warnings.push(withoutEffect(name, `etcd removed it in ${since}: ${reason}`));
  return undefined;
}

export function withoutEffect(name: string, reason: string): Warning {
  return { message: `--${name} has no effect: ${reason}`, fields: { flag: name } };
}

/** Escapes and truncates user input to a single line. */
export function printable(text: string): string {
  const escaped = JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"');
  return escaped.length > 200 ? `${escaped.slice(0, 200)}...` : escaped;
}
