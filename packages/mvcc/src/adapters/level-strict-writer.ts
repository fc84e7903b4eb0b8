import type { LevelOperation } from './level-keys.js';

/** The documented members of `browser-level` and its sublevels that are used. */
interface BrowserDatabase {
  readonly parent?: BrowserDatabase | null;
  readonly status: string;
  readonly namePrefix: string;
  readonly location: string;
  prefixKey(key: Uint8Array, format: 'view'): Uint8Array;
  once(event: 'closed', listener: () => void): unknown;
}

/** The parts of IndexedDB that are used. */
interface OpenRequest {
  readonly result: Connection;
  readonly error: unknown;
  onsuccess: () => void;
  onerror: () => void;
}

interface Connection {
  transaction(store: string, mode: 'readwrite', options: { readonly durability: 'strict' }): Transaction;
  close(): void;
}

interface Transaction {
  readonly error: unknown;
  oncomplete: () => void;
  onabort: () => void;
  objectStore(name: string): { put(value: Uint8Array, key: Uint8Array): void; delete(key: Uint8Array): void };
  abort(): void;
}

/** Writes atomically, and resolves when the operations are durable. It rejects once the database has closed. */
export type StrictWriter = (operations: readonly LevelOperation[]) => Promise<void>;

/**
 * `browser-level` ignores `sync`, and by default IndexedDB need not wait for the disk. This writes to the same object
 * store through a second connection, which is closed with `db`.
 *
 * @param db  must be open
 * @returns undefined for other databases, and for a subclass, which may store keys and values in another form
 */
export async function openStrictWriter(db: object): Promise<StrictWriter | undefined> {
  const own = db as BrowserDatabase;
  let root = own;
  while (root.parent) root = root.parent;
  const { indexedDB } = globalThis as { readonly indexedDB?: { open(name: string): OpenRequest } };
  if (indexedDB === undefined || !Object.hasOwn(Object.getPrototypeOf(root), 'namePrefix')) return undefined;
  const { namePrefix, location } = root;
  const connection = await new Promise<Connection>((resolve, reject) => {
    const request = indexedDB.open(namePrefix + location);
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  if (own.status === 'open') own.once('closed', () => connection.close());
  else connection.close();
  return (operations) =>
    new Promise((resolve, reject) => {
      const transaction = connection.transaction(location, 'readwrite', { durability: 'strict' });
      transaction.oncomplete = () => resolve();
      transaction.onabort = () => reject(transaction.error ?? new Error('IndexedDB has aborted the transaction'));
      const store = transaction.objectStore(location);
      try {
        for (const operation of operations) {
          const key = own.prefixKey(operation.key, 'view');
          if (operation.type === 'put') store.put(operation.value, key);
          else store.delete(key);
        }
      } catch (error) {
        reject(error);
        // Otherwise the earlier operations would be committed.
        transaction.abort();
      }
    });
}
