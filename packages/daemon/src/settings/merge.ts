import { assert } from '@kontiki/std';
import type { Parsed } from '../flags/index.js';
import type { FeatureGateSettings } from './feature-gates.js';
import { FLAGS, type FlagName, type FlagValues } from './flags.js';
import { type Setting, type Settings, type Warning, withoutEffect } from './settings.js';

/** The values of all flags, and which of them were set explicitly. */
export interface Merged {
  readonly values: FlagValues;
  readonly given: ReadonlySet<FlagName>;
}

/**
 * Resolves old names and adds defaults.
 *
 * @param warnings  receives one for every old name in use
 */
export function merge(settings: Settings, warnings: Warning[]): Parsed<Merged> {
  const values = new Map<string, unknown>();
  const given = new Set<FlagName>();
  const gates = new Map<string, boolean>();
  for (const setting of settings.values()) {
    const problem = conflict(setting, settings);
    if (problem !== undefined) return { problem };
    const { known, name, value } = setting;
    if (known.kind === 'gate') {
      gates.set(known.gate, value as boolean);
      warnings.push(deprecated(name, `--feature-gates=${known.gate}=${String(value)}`));
      continue;
    }
    const { deprecated: deprecation, withoutEffect: reason } = known.flag;
    if (name !== known.name) warnings.push(deprecated(name, `--${known.name}`));
    if (deprecation !== undefined) warnings.push({ message: deprecation, fields: { flag: name } });
    else if (reason !== undefined && !isDefault(setting)) warnings.push(withoutEffect(name, reason));
    if (!Object.hasOwn(FLAGS, known.name)) continue;
    given.add(known.name as FlagName);
    const isZero = value === 0 || (Array.isArray(value) && value.length === 0);
    if (!isZero || known.flag.zeroIsDefault !== true) values.set(known.name, value);
  }
  const all: Record<string, unknown> = {};
  for (const name of Object.keys(FLAGS) as FlagName[]) {
    all[name] = values.has(name) ? values.get(name) : defaultOf(name);
  }
  const named = all['feature-gates'] as FeatureGateSettings;
  all['feature-gates'] = new Map([...named, ...gates]);
  return { value: { values: all as unknown as FlagValues, given } };
}

function defaultOf(name: FlagName): unknown {
  const parsed = FLAGS[name].type.parse(FLAGS[name].defaultValue);
  assert('value' in parsed, `the default of --${name} is a value`);
  return parsed.value;
}

/** Compares parsed values, so that `1m` equals `60s`. */
function isDefault({ known, value }: Setting): boolean {
  const { type, defaultValue } = known.flag;
  const parsedDefault = type.parse(defaultValue);
  return 'value' in parsedDefault && type.format(parsedDefault.value) === type.format(value);
}

/** Rejects a flag that is set by its old and its new name. */
function conflict({ known, name }: Setting, settings: Settings): string | undefined {
  if (known.kind === 'gate') {
    const named = settings.get('feature-gates')?.value as FeatureGateSettings | undefined;
    return named?.has(known.gate) === true ? both(name, `feature-gates=${known.gate}`) : undefined;
  }
  return name !== known.name && settings.has(known.name) ? both(name, known.name) : undefined;
}

function both(old: string, current: string): string {
  return `cannot set --${old} and --${current} at the same time, please use --${current} only`;
}

/** The warning of etcd 3.6, the last version with these names. */
function deprecated(old: string, current: string): Warning {
  const message = `--${old} is deprecated in v3.6 and will be decommissioned in v3.7. Use '${current}' instead.`;
  return { message, fields: { flag: old } };
}
