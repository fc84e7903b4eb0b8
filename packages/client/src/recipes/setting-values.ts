/*
 * The stored forms of a setting. `Configuration.set` writes JSON. `kv import` and the console write strings without
 * quotes, and an import writes each field of an object to its own key.
 */
import { type Codec, json } from '../typed/codec.js';
import type { StandardResult, StandardSchema } from '../typed/standard-schema.js';

interface SettingType {
  readonly schema?: StandardSchema<unknown, unknown> | undefined;
  readonly default: unknown;
}

/** Reads JSON that suits the setting, or else the text as a string. @throws the error of the first attempt */
export function decodeSetting(setting: SettingType, bytes: Uint8Array): unknown {
  try {
    return codecOf(setting).decode(bytes);
  } catch (error) {
    try {
      const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
      if (mayBeString(text, setting.default)) return validated(setting, text);
    } catch {
      // It is not valid as a string either.
    }
    throw error;
  }
}

/** Whether the keys below the setting's name are its fields. */
export function hasFields({ default: like }: SettingType): boolean {
  return typeOf(like) === 'object' && Object.getPrototypeOf(like) === Object.prototype;
}

/** The default with some fields replaced. @param fields  by their path, such as `ca/file` */
export function decodeFields(setting: SettingType, fields: ReadonlyMap<string, Uint8Array>): unknown {
  let value = setting.default;
  for (const path of [...fields.keys()].sort()) value = withField(value, path.split('/'), fields.get(path)!);
  return validated(setting, value);
}

function withField(like: unknown, [name, ...rest]: readonly string[], bytes: Uint8Array): unknown {
  if (name === undefined) return decodeSetting({ default: like }, bytes);
  if (typeOf(like ?? {}) !== 'object') throw new TypeError(`a value of type ${typeOf(like)} has no field ${name}`);
  const fields = new Map(Object.entries(like ?? {}));
  return Object.fromEntries(fields.set(name, withField(fields.get(name), rest, bytes)));
}

/** JSON with a syntax error or of the wrong type must be reported, and not pass as a string. */
function mayBeString(text: string, like: unknown): boolean {
  // A schema that coerces would read "False" as true, and an empty text as 0.
  if (typeof like === 'boolean' || typeof like === 'number') return false;
  try {
    return ['number', 'boolean'].includes(typeof JSON.parse(text));
  } catch {
    return !(typeof like === 'string' ? /^\s*"/ : /^\s*(?:["[{]|$)/).test(text);
  }
}

function validated(setting: SettingType, value: unknown): unknown {
  return codecOf(setting).decode(new TextEncoder().encode(JSON.stringify(value)));
}

export function codecOf({ schema, default: like }: SettingType): Codec<unknown> {
  if (schema !== undefined) return json(schema);
  const type = typeOf(like);
  const validate = (value: unknown): StandardResult<unknown> =>
    like === undefined || like === null || typeOf(value) === type
      ? { value }
      : { issues: [{ message: `it is no ${type}` }] };
  return json({ '~standard': { version: 1, vendor: 'kontiki', validate } });
}

/** Like `typeof`, which does not tell `null` and arrays from other objects. */
function typeOf(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}
