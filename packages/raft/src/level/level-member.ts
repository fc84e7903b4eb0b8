import type { CallOptions, DiskRaftNodeOptions } from '../node/options.js';
import type { RaftNode } from '../node/raft-node.js';
import { startRaftNode } from '../node/start-node.js';
import { invalid } from '../options.js';
import { CheckedStore } from './checked-store.js';
import { type ChangeListener, LevelStateMachine } from './level-state-machine.js';
import type { ByteStore, LevelStore } from './store-layout.js';

export interface RaftLevelOptions<K, V> extends Omit<DiskRaftNodeOptions<boolean>, 'stateMachine'> {
  /**
   * Persistent, empty at the first start, and for this member alone: nothing else may write to it. Its `keyEncoding` and `valueEncoding` are
   * those of the database, and must be the same on all members.
   */
  readonly store: LevelStore<K, V>;
}

/** A running member of a replicated database, whose keys and values are bytes. */
export interface LevelMember {
  readonly node: Omit<RaftNode<boolean>, 'propose'>;
  /** @param command  a result of `encodeWrite`. @returns whether its requirements were met */
  write(command: Uint8Array, options?: CallOptions): Promise<boolean>;
  /** Calls `query` when the store has every write that was acknowledged before. */
  read<T>(query: (store: CheckedStore) => Promise<T>, options?: CallOptions): Promise<T>;
  /** Closes the member, and then the store. */
  close(): Promise<void>;
}

/** The stores of members that start or run. */
const storesInUse: WeakSet<object> = new WeakSet();

/** @throws RaftError INVALID_OPTIONS */
export function checkStore<K, V>(options: RaftLevelOptions<K, V>): LevelStore<K, V> {
  if (typeof options?.store?.sublevel === 'function') return options.store;
  throw invalid('store must be an abstract-level database, such as new Level(path)');
}

/** If it fails, the store is closed, unless another member uses it. */
export async function startLevelMember<K, V>(
  options: RaftLevelOptions<K, V>,
  listener?: ChangeListener,
): Promise<LevelMember> {
  const store = checkStore(options);
  const isShared = storesInUse.has(store);
  storesInUse.add(store);
  try {
    return await start(options, listener);
  } catch (error) {
    if (isShared) throw error;
    storesInUse.delete(store);
    // The error of the start says more than one of the store.
    await store.close().catch(() => {});
    throw error;
  }
}

async function start<K, V>(
  { store, ...options }: RaftLevelOptions<K, V>,
  listener?: ChangeListener,
): Promise<LevelMember> {
  if (store.supports.implicitSnapshots !== true) {
    throw invalid(
      'the iterators of the store must read from a snapshot (supports.implicitSnapshots), as from abstract-level 3 on',
    );
  }
  let started: RaftNode<boolean> | undefined;
  // A member with a corrupt store can neither decide conditions nor send a snapshot.
  const checked = new CheckedStore(store as unknown as ByteStore, (error) => started?.fail(error));
  const node = await startRaftNode({ ...options, stateMachine: new LevelStateMachine(checked, listener) });
  started = node;
  const write = node.propose.bind(node);
  // Types do not stop JavaScript, and a committed command that is no write would stop every member at every start.
  node.propose = () => Promise.reject(new TypeError('a replicated database takes no commands: use put, del or batch'));
  return {
    node,
    write,
    read: async (query, callOptions) => await node.read(() => query(checked), callOptions),
    async close() {
      await node.close();
      storesInUse.delete(store);
      await store.close();
    },
  };
}
