import { strict } from '../level/encodings.js';

/** Each call of a database gets its encodings from the first two methods, and its sublevels from the last. */
const WRAPPERS = { keyEncoding: strict, valueEncoding: strict, _sublevel: useStrictEncodings };

/** Makes an `abstract-level` database and its sublevels refuse objects whose content `utf8` would lose. */
export function useStrictEncodings<Level extends object>(db: Level): Level {
  for (const [method, wrap] of Object.entries<(result: never) => unknown>(WRAPPERS)) {
    const inherited = Reflect.get(db, method) as (first: unknown, second: unknown) => never;
    const value = (first: unknown, second: unknown): unknown => wrap(inherited.call(db, first, second));
    Object.defineProperty(db, method, { value, writable: true, configurable: true });
  }
  return db;
}
