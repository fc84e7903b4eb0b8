import { addAbortListener, removeAbortListener } from '@kontiki/std';
import type { LevelStore } from '../level/store-layout.js';
import type { CallOptions } from '../node/options.js';

/** The position of the options among the arguments of each method. */
const OPTIONS_AT = { get: 1, getMany: 1, has: 1, hasMany: 1, put: 2, del: 1, batch: 1, clear: 0 } as const;
const WRITES: ReadonlySet<string> = new Set(['put', 'del', 'batch', 'clear']);

type Method = (...args: unknown[]) => Promise<unknown>;

/**
 * Makes the calls of a database and its sublevels honour their signal while it opens, which takes a standby
 * indefinitely.
 *
 * @param deadline  returns a further signal for a write that has to wait, if the wait is limited
 */
export function abortDeferredCalls<K, V>(db: LevelStore<K, V>, deadline: () => AbortSignal | undefined): void {
  const createSublevel: (...args: unknown[]) => LevelStore<K, V> = Object(db).sublevel.bind(db);
  replaceMethod(db, 'sublevel', (...args) => {
    const sublevel = createSublevel(...args);
    abortDeferredCalls(sublevel, deadline);
    return sublevel;
  });
  for (const [name, at] of Object.entries(OPTIONS_AT)) {
    const method: Method = Reflect.get(db, name).bind(db);
    replaceMethod(db, name, (...args) => {
      // `batch()` returns a chained batch.
      if (db.status !== 'opening' || (name === 'batch' && args.length === 0)) return method(...args);
      const own = (args[at] as CallOptions | undefined)?.signal;
      const signals = [WRITES.has(name) ? deadline() : undefined, own].flatMap((signal) => signal || []);
      return signals.length === 0 ? method(...args) : deferCall(db, () => method(...args), signals);
    });
  }
  for (const name of ['iterator', 'keys', 'values']) closeWithoutWaiting(db, name);
}

/** Makes the call when the database is no longer opening, unless a signal has aborted. From then on it has its own limits. */
function deferCall<K, V>(
  db: LevelStore<K, V>,
  call: () => Promise<unknown>,
  signals: readonly AbortSignal[],
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    for (const signal of signals) signal.throwIfAborted();
    const abort = (signal: AbortSignal): void => settle(() => reject(signal.reason));
    for (const signal of signals) addAbortListener(signal, abort);
    let isWaiting = true;
    function settle(finish: () => void): void {
      if (!isWaiting) return;
      isWaiting = false;
      for (const signal of signals) removeAbortListener(signal, abort);
      finish();
    }
    // The signal lets the database forget the call.
    db.defer(() => settle(() => resolve(call())), { signal: signals[0]! });
  });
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
