/*
 * The stored forms of a setting. `Configuration.set` writes JSON. `kv import` and the console write strings without
 * quotes, and an import writes each field of an object to its own key. So `1234` can be a number or a string. The schema
 * decides that, or else the type of the default.
 */
import { type Codec, json } from '../../typed/codec.js';
import {
  describeIssues,
  pathOf,
  resultOf,
  type StandardIssue,
  type StandardResult,
} from '../../typed/standard-schema.js';
import { inputOf, type SettingType, tryValidate, withDefaults } from './setting-defaults.js';
import {
  copyOf,
  isSameValue,
  type Path,
  startsWith,
  typeOf,
  valueAt,
  withField,
  withoutField,
} from './setting-fields.js';
import { allowsField, differences, pathsOf, suits } from './setting-shape.js';

export interface DecodedSetting {
  readonly value: unknown;
  /** The stored fields that have no effect, such as those of a newer version of the program. */
  readonly unknown: readonly Path[];
}

/** A setting, and its default as an input of its schema, to which the stored keys are added. */
interface Decoding extends SettingType {
  readonly input: unknown;
}

/** The output of the schema, its input, and the missing fields of stored objects that were taken from the default. */
interface Success {
  readonly value: unknown;
  readonly input: unknown;
  readonly filled: readonly Path[];
  readonly issues?: undefined;
}

type Attempt = Success | { readonly issues: readonly StandardIssue[] };

/** One stored key. */
interface Field {
  /** Empty for the setting's own key. */
  readonly path: Path;
  /** The default at that path. */
  readonly like: unknown;
  /** The one or two values that the text can mean, the preferred one first. */
  readonly readings: readonly unknown[];
  readonly text: string;
}

/** Limits the search where a schema does not tell which field it rejects, as for a union of objects. */
const MAX_COMBINATIONS = 1024;
const UTF8 = new TextDecoder('utf-8', { fatal: true });

/**
 * @param stored  the setting's own key by the path `[]`, or else the keys that replace fields of the default
 * @throws if they are invalid
 */
export function decodeSetting(setting: SettingType, stored: ReadonlyMap<Path, Uint8Array>): DecodedSetting {
  const fields = [...stored].map(([path, bytes]) => fieldOf(setting, path, bytes));
  const { value, input, filled } = decode({ ...setting, input: inputOf(setting) }, fields);
  return {
    value: withDefaults(setting, { input, output: value, stored: [...stored.keys()], filled }),
    unknown: unknownFields(setting, input, value),
  };
}

/** Whether a key below the setting's name is one of its fields. */
export function isFieldOf({ schema, default: like }: SettingType, path: Path): boolean {
  return like === undefined || like === null ? schema !== undefined : allowsField(like, path, schema !== undefined);
}

/** For `set`. Without a schema it accepts exactly the fields of the default, because any other would be ignored. */
export function codecOf({ schema, default: like }: SettingType): Codec<unknown> {
  const validate = (value: unknown): StandardResult<unknown> => {
    const issues = differences(like, value);
    return issues.length === 0 ? { value } : { issues };
  };
  return json(schema ?? { '~standard': { version: 1, vendor: 'kontiki', validate } });
}

/** Finds readings of the fields that the schema accepts. */
function decode(setting: Decoding, fields: readonly Field[]): Success {
  const preferred = new Map(fields.map((field) => [field, field.readings[0]]));
  const first = attempt(setting, preferred);
  if (first.issues === undefined) return first;

  const ambiguous = fields.filter(({ readings }) => readings.length > 1);
  const attemptOthers = (others: readonly Field[]): Attempt =>
    attempt(setting, new Map([...preferred, ...others.map((field) => [field, field.readings[1]] as const)]));
  // Most schemas name the fields that they reject, though some only one at a time.
  const named: Field[] = [];
  let { issues } = first;
  for (;;) {
    const paths = new Set(issues.map((issue) => pathOf(issue).join('/')));
    const next = ambiguous.filter((field) => paths.has(field.path.join('/')) && !named.includes(field));
    if (next.length === 0) break;
    named.push(...next);
    const result = attemptOthers(named);
    if (result.issues === undefined) return result;
    issues = result.issues;
  }
  const suspects = ambiguous.filter(
    (field) =>
      !named.includes(field) && issues.some((issue) => pathOf(issue).every((name, i) => name === field.path[i])),
  );
  for (let bits = 1; bits < Math.min(2 ** suspects.length, MAX_COMBINATIONS); bits++) {
    const result = attemptOthers([...named, ...suspects.filter((_, i) => Math.floor(bits / 2 ** i) % 2 === 1)]);
    if (result.issues === undefined) return result;
  }
  // For a number that is too large, "it is no number" would be the wrong reason.
  const unsolved = new Set(issues.map((issue) => pathOf(issue).join('/')));
  const reasons = first.issues.filter((issue) => unsolved.has(pathOf(issue).join('/')));
  const explained = (reasons.length > 0 ? reasons : issues).map((issue) => {
    const path = pathOf(issue);
    const isStored = fields.some((field) => startsWith(path, field.path) || startsWith(field.path, path));
    return isStored ? issue : { path, message: `${issue.message} (store this field too)` };
  });
  throw new TypeError(describeIssues(explained));
}

/** Validates one reading of each field. */
function attempt(setting: Decoding, readings: ReadonlyMap<Field, unknown>): Attempt {
  const result = validateWith(setting, readings);
  if (result.issues !== undefined) return result;
  // A schema that coerces would read "False" as true, and an empty text as 0. One that takes only strings parses them.
  for (const [field, reading] of readings) {
    const { path, like, text } = field;
    const isOwnJson = path.length === 0 && reading !== text && text !== '';
    if (isOwnJson || !isNumberOrBoolean(like) || typeof reading === typeof like) continue;
    const isConverted = typeof valueAt(result.value, path) === typeof like;
    if (isConverted && validateWith(setting, new Map(readings).set(field, like)).issues === undefined) {
      return { issues: [{ message: `it is no ${typeof like}`, path }] };
    }
  }
  return result;
}

function validateWith(setting: Decoding, readings: ReadonlyMap<Field, unknown>): Attempt {
  const { schema, default: like } = setting;
  let { input } = setting;
  for (const [{ path }, reading] of readings) input = withField(input, path, reading);
  const missing = pathsOf('missing', like, input).filter((path) => valueAt(setting.input, path) !== undefined);
  const filledWith = (paths: readonly Path[]): unknown =>
    paths.reduce((whole, path) => withField(whole, path, valueAt(setting.input, path)), input);
  if (schema === undefined) {
    const issues = differences(like, input).filter(({ kind }) => kind === 'invalid');
    if (issues.length > 0) return { issues };
    return { value: pathsOf('unknown', like, input).reduce(withoutField, filledWith(missing)), input, filled: missing };
  }
  const validate = (filled: readonly Path[]): Attempt => {
    const result = resultOf(schema, copyOf(filledWith(filled)));
    return result.issues === undefined ? { value: result.value, input: filledWith(filled), filled } : result;
  };
  // A field that the schema does not require may have been left out on purpose.
  const asStored = validate([]);
  if (asStored.issues === undefined || missing.length === 0) return asStored;
  return missing.reduce((best, path) => {
    if (best.issues !== undefined) return best;
    const without = validate(best.filled.filter((other) => other !== path));
    return without.issues === undefined ? without : best;
  }, validate(missing));
}

/** With a schema, these are the fields that neither the default nor the output has, if the output is the same without them. */
function unknownFields({ schema, default: like }: SettingType, input: unknown, output: unknown): readonly Path[] {
  const paths = pathsOf('unknown', like, input).filter((path) => valueAt(output, path) === undefined);
  if (schema === undefined || paths.length === 0) return paths;
  const without = tryValidate(schema, paths.reduce(withoutField, input));
  return without.issues === undefined && isSameValue(without.value, output) ? paths : [];
}

/** @throws if the bytes have no reading */
function fieldOf(setting: SettingType, path: Path, bytes: Uint8Array): Field {
  const text = UTF8.decode(bytes);
  const like = valueAt(setting.default, path);
  const hasSchema = setting.schema !== undefined;
  const candidates = readingsOf(text, like, hasSchema);
  const readings = candidates.filter((reading) => hasSchema || suits(like, reading));
  const problem = candidates.length === 0 ? 'it is not valid JSON' : `it is no ${typeOf(like)}`;
  if (readings.length === 0) throw new TypeError(describeIssues([{ message: problem, path }]));
  // A schema that coerces would accept the number too, after it has lost digits.
  const losesDigits = typeof readings[0] === 'number' && String(readings[0]) !== text.trim();
  const prefersText = typeof like === 'string' ? path.length > 0 || losesDigits : typeof like === 'bigint';
  if (prefersText && isNumberOrBoolean(readings[0])) readings.reverse();
  return { path, like, readings, text };
}

/** The text as JSON, and as a string unless it was probably meant as JSON. Empty if it is neither. */
function readingsOf(text: string, like: unknown, hasSchema: boolean): unknown[] {
  const mayLookLikeJson = hasSchema && (like === null || typeof like !== 'object');
  // An import stores null as an empty value.
  if (text === '' && mayLookLikeJson) return ['', null];
  if (text === '' && !hasSchema) return [like === null ? null : ''];
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    return (mayLookLikeJson || typeof like === 'string' ? /^\s*"/ : /^\s*(?:["[{]|$)/).test(text) ? [] : [text];
  }
  // A hash such as 12e4567.
  if (typeof parsed === 'number' && !Number.isFinite(parsed)) return [text];
  if (parsed === null || typeof parsed === 'string') return [parsed];
  return isNumberOrBoolean(parsed) || mayLookLikeJson ? [parsed, text] : [parsed];
}

function isNumberOrBoolean(value: unknown): boolean {
  return typeof value === 'number' || typeof value === 'boolean';
}
