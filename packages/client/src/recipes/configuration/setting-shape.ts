/* Compares a value with the default of its setting, which says what fields there are. */
import { isPlainObject, type Path, typeOf, valueAt } from './setting-fields.js';

/** A way in which a value differs in form from the default. */
export interface Difference {
  readonly kind: 'invalid' | 'missing' | 'unknown';
  readonly message: string;
  readonly path: Path;
}

/** `undefined` and `null` as the default allow any value, and an empty object any fields. */
export function differences(like: unknown, value: unknown, path: Path = []): Difference[] {
  if (value === undefined && like !== undefined && path.length > 0) {
    return [{ kind: 'missing', message: 'it is missing', path }];
  }
  if (!suits(like, value)) return [{ kind: 'invalid', message: `it is no ${typeOf(like)}`, path }];
  if (!isPlainObject(like) || Object.keys(like).length === 0) return [];
  const unknown = Object.keys(value as object)
    .filter((name) => !Object.hasOwn(like, name) && valueAt(value, [name]) !== undefined)
    .map((name): Difference => ({ kind: 'unknown', message: 'the default has no such field', path: [...path, name] }));
  const known = Object.keys(like).flatMap((name) => differences(like[name], valueAt(value, [name]), [...path, name]));
  return [...unknown, ...known];
}

export function pathsOf(kind: Difference['kind'], like: unknown, value: unknown): Path[] {
  return differences(like, value).flatMap((difference) => (difference.kind === kind ? [difference.path] : []));
}

export function suits(like: unknown, value: unknown): boolean {
  return like === undefined || like === null || typeOf(value) === typeOf(like);
}

/** Whether a value that has the form of `like` can have a field. A schema may know more fields than the default has. */
export function allowsField(like: unknown, [name, ...rest]: Path, hasSchema: boolean): boolean {
  if (name === undefined || like === undefined || like === null) return true;
  if (!isPlainObject(like)) return false;
  if (Object.hasOwn(like, name)) return allowsField(like[name], rest, hasSchema);
  return hasSchema || Object.keys(like).length === 0;
}
