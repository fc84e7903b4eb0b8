import assert from 'node:assert/strict';
import { JoinedHistory, type Store, type Transaction } from '@kontiki/transfer';
import { MemoryStore } from '@kontiki/transfer/testing';
import { BackupArchive } from '../../../src/backup/read/backup-archive.js';
import { BackupReader } from '../../../src/backup/read/backup-reader.js';
import type { Storage } from '../../../src/backup/storage/storage.js';
import type { World } from './world.js';

/** The reference model of the engine, whose writes and compactions reach the cluster that a backup follows. */
export class BackedUpStore extends MemoryStore {
  readonly #world: World;

  constructor(world: World) {
    super();
    this.#world = world;
  }

  override put(pairs: Iterable<readonly [string, string]>): this {
    super.put(pairs);
    this.#mirror();
    return this;
  }

  override delete(key: string): void {
    this.commit({ conditions: [], operations: [{ type: 'delete', key }] });
  }

  /** As in a real cluster, a transaction that changes nothing makes no revision. */
  override commit(transaction: Transaction): number | undefined {
    const isVoid = transaction.operations.every(
      (each) =>
        each.type === 'delete' &&
        ![...this.at().keys()].some((key) => (each.end ? each.key <= key && key < each.end : key === each.key)),
    );
    if (isVoid && transaction.conditions.length === 0) return this.revision;
    const revision = super.commit(transaction);
    if (revision !== undefined) this.#mirror();
    return revision;
  }

  compact(revision: number): void {
    this.compacted = Math.max(this.compacted, revision);
    this.#world.cluster.compact(revision);
  }

  /** Runs `read` as if nothing had ever been compacted. */
  async withWholeHistory<T>(read: () => Promise<T>): Promise<T> {
    const { compacted } = this;
    this.compacted = 0;
    return read().finally(() => {
      this.compacted = compacted;
    });
  }

  #mirror(): void {
    const [before, after] = [this.at(this.revision - 1), this.at()];
    const keys = [...new Set([...before.keys(), ...after.keys()])].filter((key) => before.get(key) !== after.get(key));
    this.#world.cluster.write(keys.map((key) => (after.has(key) ? { key, value: after.get(key)!.value } : { key })));
  }
}

/** @param beforeRead  is awaited before each read of a file with changes or of a snapshot */
export function joinedWith(
  world: World,
  store: Store,
  beforeRead = async (_name: string): Promise<unknown> => undefined,
): JoinedHistory & AsyncDisposable {
  const opened = new AsyncDisposableStack();
  const history = new JoinedHistory(store, async () => {
    const { storage: own, ...options } = world.reading;
    const storage: Storage = {
      create: () => assert.fail('the backup is only read'),
      remove: () => assert.fail('the backup is only read'),
      location: own.location,
      list: (listing) => own.list(listing),
      async *read(name, start) {
        if (/^(changes|full)/.test(name)) await beforeRead(name);
        yield* own.read(name, start);
      },
    };
    return opened.use(await BackupArchive.open(new BackupReader({ ...options, storage })));
  });
  return Object.assign(history, { [Symbol.asyncDispose]: () => opened.disposeAsync() });
}
