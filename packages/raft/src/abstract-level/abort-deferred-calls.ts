import type { LevelStore } from '../level/store-layout.js';
import type { DeferredWrites } from '../level/wait-warnings.js';
import { onAbort } from '../node/commands/on-abort.js';
import type { CallOptions } from '../node/options.js';

/** The position of the options among the arguments of each method. */
const OPTIONS_AT = { get: 1, getMany: 1, has: 1, hasMany: 1, put: 2, del: 1, batch: 1, clear: 0 } as const;
const WRITES: ReadonlySet<string> = new Set(['put', 'del', 'batch', 'clear']);

type Method = (...args: unknown[]) => Promise<unknown>;

/**
 * Makes the calls of a database and its sublevels honour their signal while it opens, which takes a standby
 * indefinitely.
 *
 * @param writes  gets the writes that have to wait
 */
export function abortDeferredCalls<K, V>(db: LevelStore<K, V>, writes: DeferredWrites): void {
  const createSublevel: (...args: unknown[]) => LevelStore<K, V> = Object(db).sublevel.bind(db);
  replaceMethod(db, 'sublevel', (...args) => {
    const sublevel = createSublevel(...args);
    abortDeferredCalls(sublevel, writes);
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
    replaceMethod(db, name, (...args) => {
      const result = value(...args);
      // `batch()` returns a chained batch.
      return db.status === 'opening' && WRITES.has(name) && result instanceof Promise ? writes.track(result) : result;
    });
  }
  for (const name of ['iterator', 'keys', 'values']) closeWithoutWaiting(db, name);
}

/** An aborted iterator rejects only after it has closed, and `AbstractLevel` defers that until the database is open. */
function closeWithoutWaiting<K, V>(db: LevelStore<K, V>, name: string): void {
  const create: (options: unknown) => { _close(): Promise<void> } = Reflect.get(db, name).bind(db);
  replaceMethod(db, name, (options) => {
    const iterator = create(options);
    if (db.status !== 'opening' || !(options as CallOptions | undefined)?.signal) return iterator;
    const close = iterator._close.bind(iterator);
    iterator._close = async () => {
      if (db.status !== 'opening') return await close();
      // No caller is left to get an error.
      close().catch(() => {});
    };
    return iterator;
  });
}

function replaceMethod(db: object, name: string, value: (...args: unknown[]) => unknown): void {
  Object.defineProperty(db, name, { value, writable: true, configurable: true });
}
