import { check, checkOptions, isObject, type Kind } from '../../arguments.js';
import { EtcdError } from '../../errors.js';
import { SCHEMA } from '../../typed/codec.js';
import type { SettingType } from './setting-defaults.js';

const SETTINGS: Kind = { description: 'an object with { default } for each setting', accepts: isObject };
const DEFAULT: Kind = {
  description: 'a value',
  accepts: (value) => !SCHEMA.accepts(value) && !(value instanceof Promise),
  hint: () => 'Await a promise first, and give a schema as { schema, default: value }',
};

/** Checks the form of each definition. @throws EtcdError `INVALID_ARGUMENT` */
export function checkSettings(settings: Readonly<Record<string, unknown>>): void {
  check('settings', settings, SETTINGS);
  for (const [name, setting] of Object.entries(settings)) {
    const refuse = (problem: string): EtcdError => {
      const remedy = 'write { default: value } or { schema, default: value }';
      return new EtcdError('INVALID_ARGUMENT', `settings.${name} ${problem}: ${remedy}`);
    };
    // Before the next check, because a schema of zod has a method named `default`.
    if (SCHEMA.accepts(setting)) throw refuse('is a schema, not a setting');
    if (!isObject(setting) || !('default' in setting)) throw refuse('has no default');
    checkOptions<SettingType>(setting, { schema: SCHEMA, default: DEFAULT }, `settings.${name}`);
    // As from `Number(process.env.UNSET)`.
    if (Number.isNaN(setting['default'])) throw refuse('has NaN as its default');
    // Only a schema can make a function of a stored value.
    if (typeof setting['default'] === 'function' && !setting['schema']) throw refuse('has a function as its default');
  }
}
