/*
 * A default is an output value, and is never converted. But a schema validates only whole objects, so the fields of the
 * default stand in for those that are not stored, and are put back afterwards.
 */
import { pathOf, resultOf, type StandardResult, type StandardSchema } from '../../typed/standard-schema.js';
import {
  copyOf,
  isPlainObject,
  isSameValue,
  leavesOf,
  type Path,
  startsWith,
  typeOf,
  valueAt,
  withField,
  withoutField,
} from './setting-fields.js';

export interface SettingType {
  readonly schema?: StandardSchema<unknown, unknown> | undefined;
  readonly default: unknown;
}

interface Validated {
  readonly input: unknown;
  readonly output: unknown;
  readonly stored: readonly Path[];
  /** The fields of stored objects that were missing, and come from the default. */
  readonly filled: readonly Path[];
}

const UNVALIDATED =
  'the schema cannot validate the stored fields together with those of the default: store all fields, as JSON in the key of the setting';

/** Adds the fields that the default lacks and the schema supplies. Never throws: no schema can judge its own output. */
export function completeDefault(setting: SettingType): unknown {
  const { schema, default: value } = setting;
  if (schema === undefined || !isPlainObject(value)) return value;
  const result = tryValidate(schema, inputOf(setting));
  return result.issues === undefined ? withMissing(value, result.value) : value;
}

/** The default as an input. Each field is in its JSON form; if the schema rejects that, as it is; or else left out. */
export function inputOf({ schema, default: like }: SettingType): unknown {
  if (schema === undefined) return like;
  const leaves = leavesOf(like);
  let input = leaves.reduce((whole, path) => withField(whole, path, jsonFormOf(valueAt(like, path))), like);
  const rejections = new Map<Path, number>();
  for (;;) {
    const rejected = (tryValidate(schema, input).issues ?? []).map(pathOf);
    const next = leaves.filter((leaf) => {
      const count = rejections.get(leaf) ?? 0;
      // A field is left out only if an issue names it.
      return count < 2 && rejected.some((path) => startsWith(path, leaf) || (count === 0 && startsWith(leaf, path)));
    });
    if (next.length === 0) return rescaled(schema, like, input);
    for (const leaf of next) {
      input = rejections.has(leaf) ? withoutField(input, leaf) : withField(input, leaf, valueAt(like, leaf));
      rejections.set(leaf, (rejections.get(leaf) ?? 0) + 1);
    }
  }
}

/**
 * For a schema that converts units, such as seconds to milliseconds: replaces each number by the input that gives the
 * default, where the schema confirms that. Rules between fields then see the right values.
 */
function rescaled(schema: StandardSchema<unknown, unknown>, like: unknown, input: unknown): unknown {
  const outputAt = (result: StandardResult<unknown>, path: Path): unknown =>
    result.issues === undefined ? valueAt(result.value, path) : undefined;
  const first = tryValidate(schema, input);
  const scaled = leavesOf(like).flatMap((path) => {
    const [own, found] = [valueAt(like, path), outputAt(first, path)];
    if (typeof own !== 'number' || typeof found !== 'number' || own === found) return [];
    return [{ path, own, value: own / (found / own) }];
  });
  const withAll = (fields: typeof scaled): unknown =>
    fields.reduce((whole, { path, value }) => withField(whole, path, value), input);
  if (scaled.length === 0) return input;
  const second = tryValidate(schema, withAll(scaled));
  return withAll(scaled.filter(({ path, own }) => outputAt(second, path) === own));
}

/**
 * Puts back the fields of the default that are not stored, except those that the schema computes from others.
 *
 * @throws TypeError if the result differs from what the schema has returned, so that it may break a rule between fields
 */
export function withDefaults(
  { schema, default: like }: SettingType,
  { input, output, stored, filled }: Validated,
): unknown {
  if (schema === undefined) return output;
  const isRead = (path: Path): boolean =>
    [withoutField(input, path), withField(input, path, null)].some((other) => {
      const result = tryValidate(schema, other);
      return result.issues !== undefined || !isSameValue(valueAt(result.value, path), valueAt(output, path));
    });
  const isConverted = (path: Path): boolean => {
    const [own, found] = [valueAt(like, path), valueAt(output, path)];
    if (own === undefined || own === found || isPlainObject(own)) return false;
    const isStored = stored.some((other) => startsWith(path, other) || startsWith(other, path));
    if (isStored && !filled.some((other) => startsWith(path, other))) return false;
    if (!path.every((_, depth) => isPlainObject(valueAt(output, path.slice(0, depth))))) return false;
    return valueAt(input, path) === undefined || (found !== undefined && isRead(path));
  };
  const differs = (path: Path): boolean => {
    const [own, found] = [valueAt(like, path), valueAt(output, path)];
    return typeOf(own) !== typeOf(found) || !isSameValue(own, found);
  };
  const converted = leavesOf(like).filter(isConverted);
  if (converted.some(differs)) throw new TypeError(UNVALIDATED);
  return converted.reduce((whole, path) => withField(whole, path, valueAt(like, path)), output);
}

/** @returns `own` itself if it lacks nothing */
function withMissing(own: unknown, complete: unknown): unknown {
  if (own === undefined) return complete;
  if (!isPlainObject(own) || !isPlainObject(complete)) return own;
  return Object.entries(complete).reduce<unknown>((whole, [name, field]) => {
    const before = valueAt(own, [name]);
    const after = withMissing(before, field);
    return Object.is(before, after) ? whole : withField(whole, [name], after);
  }, own);
}

function jsonFormOf(value: unknown): unknown {
  try {
    return typeof value === 'bigint' ? String(value) : JSON.parse(JSON.stringify(value));
  } catch {
    // It has none.
    return value;
  }
}

/** For inputs that nobody has stored, and that must not end the program. */
export function tryValidate(schema: StandardSchema<unknown, unknown>, input: unknown): StandardResult<unknown> {
  try {
    return resultOf(schema, copyOf(input));
  } catch {
    return { issues: [{ message: 'the schema has failed' }] };
  }
}
