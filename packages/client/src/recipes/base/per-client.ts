import { toLatin1 } from '@kontiki/std';
import type { Connection } from '../../kv/connection.js';
import type { Keys } from '../../kv/open-watch.js';
import type { Key } from '../../values/key.js';

/** State that the callers of one client share for a key, through whichever namespace they name it. */
export class PerClient<T> {
  readonly #maps: WeakMap<Connection, Map<string, T>> = new WeakMap();

  /** The client's entries by {@link idOfKey}. Whoever adds one must delete it. */
  of({ connection }: Keys<unknown, Key>): Map<string, T> {
    const map = this.#maps.get(connection) ?? new Map<string, T>();
    this.#maps.set(connection, map);
    return map;
  }
}

/** The key with the prefix of its namespace. */
export function idOfKey({ format }: Keys<unknown, Key>, key: string): string {
  return toLatin1(format.scope.full(key));
}
