/**
 * Lets `JSON.stringify` print the ids of a result. They are decimal, so that a program with the usual replacer for
 * bigints gets the same text. The method is not enumerable, so the result stays deeply equal to a plain object or array.
 *
 * @param names  the properties to print; default: all
 */
export function withJsonIds<T extends object>(result: T, names?: readonly string[]): T {
  const toJSON = (): unknown => {
    if (Array.isArray(result)) return result.map(printable);
    return Object.fromEntries((names ?? Object.keys(result)).map((name) => [name, printable(result[name as keyof T])]));
  };
  return Object.defineProperty(result, 'toJSON', { value: toJSON, configurable: true, writable: true });
}

/** A program that has defined the JSON form of all bigints keeps it. */
function printable(value: unknown): unknown {
  return typeof value === 'bigint' && !('toJSON' in BigInt.prototype) ? String(value) : value;
}
