import type { LevelStore } from '../level/store-layout.js';
import { onAbort } from '../node/on-abort.js';
import type { CallOptions } from '../node/options.js';

/** The position of the options among the arguments of each method. */
const OPTIONS_AT = { get: 1, getMany: 1, has: 1, hasMany: 1, put: 2, del: 1, batch: 1, clear: 0 } as const;

type Method = (...args: unknown[]) => Promise<unknown>;

/**
 * Makes the calls of a database and its sublevels honour their signal while it opens, which takes a standby
 * indefinitely. `AbstractLevel` does that only for iterators.
 */
export function abortDeferredCalls<K, V>(db: LevelStore<K, V>): void {
  const createSublevel: (...args: unknown[]) => LevelStore<K, V> = Object(db).sublevel.bind(db);
  replaceMethod(db, 'sublevel', (...args) => {
    const sublevel = createSublevel(...args);
    abortDeferredCalls(sublevel);
    return sublevel;
  });
  for (const [name, at] of Object.entries(OPTIONS_AT)) {
    const method: Method = Reflect.get(db, name).bind(db);
    const value: Method = (...args) => {
      const signal = db.status === 'opening' ? (args[at] as CallOptions | undefined)?.signal : undefined;
      if (!signal) return method(...args);
      return new Promise((resolve, reject) => {
        signal.throwIfAborted();
        const removeListener = onAbort(signal, () => reject(signal.reason));
        db.defer(
          () =>
            void method(...args)
              .then(resolve, reject)
              .finally(removeListener),
          { signal },
        );
      });
    };
    replaceMethod(db, name, value);
  }
}

function replaceMethod(db: object, name: string, value: (...args: unknown[]) => unknown): void {
  Object.defineProperty(db, name, { value, writable: true, configurable: true });
}
