type Options = { readonly sublevel?: unknown } | undefined;

interface Level {
  put(key: unknown, value: unknown, options: Options): Promise<void>;
  del(key: unknown, options: Options): Promise<void>;
  batch(operations: object[], options: object): Promise<void>;
  _sublevel(name: unknown, options: unknown): object;
}

/**
 * Makes `put` and `del` of a database and its sublevels honour the option `sublevel`, as a batch does. `AbstractLevel`
 * would write to the database that is called, and its test suite requires that the option is accepted.
 */
export function useSublevelOption<Db extends object>(db: Db): Db {
  const level = db as Level;
  const { put, del, _sublevel } = level;
  const asBatch = (operation: object, { sublevel, ...options }: NonNullable<Options>): Promise<void> =>
    level.batch([{ ...operation, sublevel }], options);
  const methods: Omit<Level, 'batch'> = {
    put: (key, value, options) =>
      options?.sublevel ? asBatch({ type: 'put', key, value }, options) : put.call(db, key, value, options),
    del: (key, options) => (options?.sublevel ? asBatch({ type: 'del', key }, options) : del.call(db, key, options)),
    _sublevel: (name, options) => useSublevelOption(_sublevel.call(db, name, options)),
  };
  for (const [name, value] of Object.entries(methods)) {
    Object.defineProperty(db, name, { value, writable: true, configurable: true });
  }
  return db;
}
