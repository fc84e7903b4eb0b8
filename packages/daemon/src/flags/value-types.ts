import { formatDuration } from '@kontiki/std';
import { parseBoolean } from './boolean.js';
import { parseLongDuration } from './duration.js';
import { parseInteger } from './integer.js';
import type { Parsed } from './parsed.js';
import { type EndpointUrl, parseUrls } from './urls.js';
import { booleanFromYaml, durationFromYaml, integerFromYaml } from './yaml-forms.js';

const TYPOGRAPHIC_QUOTES = /^[\u2018-\u201f\u00ab\u2039].*[\u2018-\u201f\u00bb\u203a]$/s;

/** Syntax of a flag's value. Invariant: `parse(format(v))` equals `v`. */
export interface ValueType<T> {
  /** Name in the reference: `integer`, `duration`, ... */
  readonly label: string;
  parse(text: string): Parsed<T>;
  format(value: T): string;
  /** The value of a flag that is given without one. Absent if it requires a value. */
  readonly implicitValue?: string;
  /** An empty text means the default, because scripts pass variables that may be unset. */
  readonly emptyIsDefault?: true;
  /** Whether a text that `parse` rejects is replaced by the default, with a warning. */
  readonly fallsBack?: (text: string) => boolean;
  /** Converts a YAML scalar to the syntax of the command line. Absent if they are the same. */
  readonly fromYaml?: (text: string) => string;
}

/** Any text. Typographic quotes and carriage returns, which editors add, are rejected: they would become part of a name or path. */
export const text: ValueType<string> = {
  label: 'text',
  parse(value) {
    if (value.endsWith('\r'))
      return { problem: 'it ends with a carriage return: save the file it is from with LF line ends' };
    return TYPOGRAPHIC_QUOTES.test(value)
      ? { problem: 'its typographic quotes are part of the value: use plain quotes, or none' }
      : { value };
  },
  format: (value) => value,
};

export const boolean: ValueType<boolean> = {
  label: 'boolean',
  parse(value) {
    const parsed = parseBoolean(value);
    return parsed === undefined ? { problem: 'expected true or false' } : { value: parsed };
  },
  format: String,
  implicitValue: 'true',
  fromYaml: booleanFromYaml,
};

/** `undefined` if it is not set. */
export const optionalBoolean: ValueType<boolean | undefined> = {
  ...boolean,
  parse: (value) => (value === '' ? { value: undefined } : boolean.parse(value)),
  format: (value) => (value === undefined ? '' : String(value)),
};

export function integer(
  min: number = Number.MIN_SAFE_INTEGER,
  max: number = Number.MAX_SAFE_INTEGER,
): ValueType<number> {
  return {
    label: 'integer',
    parse: (value) => parseInteger(value, { min, max }),
    format: String,
    fromYaml: integerFromYaml,
  };
}

/** An integer of a range, or 0. */
export function integerOrZero(min: number, max: number): ValueType<number> {
  const inRange = integer(min, max);
  return { ...inRange, parse: (value) => (value === '0' ? { value: 0 } : inRange.parse(value)) };
}

/** Reads a negative value as 0. */
export function negativeAsZero(type: ValueType<number>): ValueType<number> {
  return {
    ...type,
    parse(value) {
      const parsed = type.parse(value);
      return 'value' in parsed && parsed.value < 0 ? { value: 0 } : parsed;
    },
  };
}

/** For a flag with which etcd starts although it cannot use the value. @param accepted  what etcd starts with */
export function withFallback<T>(type: ValueType<T>, accepted: ValueType<unknown>): ValueType<T> {
  return { ...type, fallsBack: (value) => 'value' in accepted.parse(value) };
}

/** Text that may be a number, which YAML files may write as `1e3`. */
export const textOrInteger: ValueType<string> = { ...text, fromYaml: integerFromYaml, emptyIsDefault: true };

/** Milliseconds. */
export const duration: ValueType<number> = {
  label: 'duration',
  parse(value) {
    const ms = parseLongDuration(value);
    return ms === undefined
      ? { problem: 'expected a duration with a unit, such as 300ms, 5s or 1h30m' }
      : { value: ms };
  },
  format: formatDuration,
  fromYaml: durationFromYaml,
};

/** Milliseconds. A negative duration is read as 0. */
export const durationFromZero: ValueType<number> = negativeAsZero(duration);

const SIZE_UNITS = ['', 'k', 'm', 'g', 't'];

/** Bytes, with the units of Kubernetes and of Go: `512Mi` and `512MiB` count in 1024, `512M` and `512MB` in 1000. */
export const size: ValueType<number> = {
  label: 'size',
  parse(value) {
    const [, amount, unit = '', binary] = /^(\d+(?:\.\d+)?) ?(?:([kmgt])(i)?)?b?$/.exec(value.toLowerCase()) ?? [];
    const bytes = Math.floor(Number(amount) * (binary === undefined ? 1000 : 1024) ** SIZE_UNITS.indexOf(unit));
    return Number.isSafeInteger(bytes) ? { value: bytes } : { problem: 'expected a size, such as 512MiB or 2GiB' };
  },
  format: String,
  fromYaml: integerFromYaml,
  emptyIsDefault: true,
};

/** One of several lower-case words. Upper case is accepted. */
export function choice<T extends string>(...values: readonly T[]): ValueType<T> {
  return {
    label: values.map((value) => `\`${value}\``).join(' or '),
    parse(value) {
      const match = values.find((each) => each === value.toLowerCase());
      return match === undefined ? { problem: `expected ${values.join(' or ')}` } : { value: match };
    },
    format: (value) => value,
    emptyIsDefault: true,
  };
}

/** Comma-separated texts. Surrounding spaces and empty texts are removed. */
export const list: ValueType<readonly string[]> = {
  label: 'list',
  parse: (value) => ({
    value: value
      .split(',')
      .map((part) => part.trim())
      .filter((part) => part !== ''),
  }),
  format: (value) => value.join(','),
};

export const urls: ValueType<readonly EndpointUrl[]> = {
  label: 'URLs',
  parse: parseUrls,
  format: (value) => value.map((url) => url.text).join(','),
};

/** Web origins, each with scheme, host and port, or `*` for all. */
export const origins: ValueType<readonly string[]> = {
  label: 'origins',
  parse(value) {
    if (value === '*') return { value: ['*'] };
    const parsed = parseUrls(value);
    if ('problem' in parsed) return parsed;
    return parsed.value.length === 0
      ? { problem: 'expected * or origins such as http://example.com:80' }
      : { value: parsed.value.map((url) => url.text) };
  },
  format: (value) => value.join(','),
};
