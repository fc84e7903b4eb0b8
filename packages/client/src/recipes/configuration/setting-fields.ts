/* Reads and replaces the nested fields of a setting. No function changes its arguments. */

/** The names that lead to a field. Empty for the whole value. */
export type Path = readonly string[];

export function withField(whole: unknown, [name, ...rest]: readonly string[], value: unknown): unknown {
  if (name === undefined) return value;
  if (typeOf(whole ?? {}) !== 'object') throw new TypeError(`a value of type ${typeOf(whole)} has no field ${name}`);
  const fields = new Map(Object.entries(whole ?? {}));
  return Object.fromEntries(fields.set(name, withField(fields.get(name), rest, value)));
}

export function valueAt(whole: unknown, [name, ...rest]: readonly string[]): unknown {
  if (name === undefined) return whole;
  const hasField = typeOf(whole) === 'object' && Object.hasOwn(whole as object, name);
  return hasField ? valueAt((whole as Record<string, unknown>)[name], rest) : undefined;
}

/** Like `typeof`, which does not tell `null` and arrays from other objects. */
export function typeOf(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}

/** Also true for the plain objects of another realm, as `structuredClone` returns them in Jest. */
export function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeOf(value) === 'object' && Object.getPrototypeOf(Object.getPrototypeOf(value) ?? Object.prototype) === null;
}

export function withoutField(whole: unknown, path: readonly string[]): unknown {
  const parent = path.slice(0, -1);
  const others = Object.entries(valueAt(whole, parent) ?? {}).filter(([name]) => name !== path.at(-1));
  return withField(whole, parent, Object.fromEntries(others));
}

/** The paths of all values that have no fields themselves. */
export function leavesOf(value: unknown, above: readonly unknown[] = []): readonly (readonly string[])[] {
  if (!isPlainObject(value) || above.includes(value)) return [];
  return Object.entries(value).flatMap(([name, field]) => {
    const below = leavesOf(field, [...above, value]);
    return below.length === 0 ? [[name]] : below.map((path) => [name, ...path]);
  });
}

export function startsWith(path: readonly string[], prefix: readonly string[]): boolean {
  return prefix.every((name, i) => name === path[i]);
}

/** Whether observers need not be told of a change. A schema can produce values that JSON does not have. */
export function isSameValue(a: unknown, b: unknown): boolean {
  const replacer = (_: string, part: unknown): unknown => {
    const tag = Object.prototype.toString.call(part);
    if (tag === '[object Set]' || tag === '[object Map]') return [...(part as Iterable<unknown>)];
    return tag === '[object BigInt]' || tag === '[object RegExp]' ? String(part) : part;
  };
  try {
    return a === b || JSON.stringify(a, replacer) === JSON.stringify(b, replacer);
  } catch {
    // Values with cycles count as different.
    return false;
  }
}

/** Copies plain objects and arrays, because a schema may change its input. */
export function copyOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copyOf);
  if (!isPlainObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, copyOf(field)]));
}
