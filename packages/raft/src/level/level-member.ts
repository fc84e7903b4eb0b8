import { FLAG } from '@kontiki/std';
import type { DiskRaftNodeOptions } from '../node/options.js';
import type { RaftNode } from '../node/raft-node.js';
import { startRaftNode } from '../node/start-node.js';
import { checker, invalid } from '../options.js';
import type { Term } from '../types.js';
import { CheckedStore } from './checked-store.js';
import { ExclusiveLock } from './exclusive-lock.js';
import { LevelSession } from './level-session.js';
import { type ChangeListener, LevelStateMachine } from './level-state-machine.js';
import { warnWithoutQuorum } from './quorum-warning.js';
import type { ByteStore, LevelStore } from './store-layout.js';

export interface RaftLevelOptions<K, V> extends Omit<DiskRaftNodeOptions<boolean>, 'stateMachine'> {
  /**
   * Persistent, empty at the first start, and for this member alone: nothing else may write to it. Its `keyEncoding` and `valueEncoding` are
   * those of the database, and must be the same on all members.
   */
  readonly store: LevelStore<K, V>;
  /**
   * Reads from this member's store without a request to other members. Such a read sees all acknowledged writes of
   * this instance, but may miss those of others. Default false.
   */
  readonly localReads?: boolean;
}

/**
 * The same options, for a store that is constructed in place. With the whole `LevelStore` as its expected type,
 * TypeScript infers from the result of `get` that the values of `new Level(path)` are `undefined`.
 */
export type WithInlineStore<Options, K, V> = Omit<Options, 'store'> & {
  readonly store: Pick<LevelStore<K, V>, 'keyEncoding' | 'valueEncoding' | 'supports'>;
};

interface MemberOptions<K, V> extends RaftLevelOptions<K, V> {
  readonly exclusive?: boolean;
}

/** A running member of a replicated database, whose keys and values are bytes. */
export interface LevelMember {
  readonly node: Omit<RaftNode<boolean>, 'propose'>;
  /** Only in the exclusive mode. */
  readonly lock: ExclusiveLock | undefined;
  listener: ChangeListener | undefined;
  /** The previous session must have failed. @param term  that of the lock */
  openSession(term?: Term): LevelSession;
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
  options: MemberOptions<K, V>,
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
  { store, exclusive = false, localReads = false, ...options }: MemberOptions<K, V>,
  listener?: ChangeListener,
): Promise<LevelMember> {
  if (store.supports.implicitSnapshots !== true) {
    throw invalid(
      'the iterators of the store must read from a snapshot (supports.implicitSnapshots), as from abstract-level 3 on',
    );
  }
  checker.properties('', { localReads }, { localReads: FLAG });
  if (Object(options).stateMachine !== undefined)
    throw invalid('a replicated database has no option stateMachine: its state is store');
  let member: LevelMember | undefined;
  let session: LevelSession | undefined;
  // A member with a corrupt store can neither decide conditions nor send a snapshot.
  const checked = new CheckedStore(store as unknown as ByteStore, (error) => {
    session?.failReads(error);
    member?.node.fail(error);
  });
  const node = await startRaftNode({
    ...options,
    stateMachine: new LevelStateMachine(checked, {
      onChange: (changes) => (member?.listener ?? listener)?.onChange(changes),
      onRestore() {
        session?.writes.onRestore();
        (member?.listener ?? listener)?.onRestore();
      },
    }),
    onState(state) {
      session?.writes.onLeaderChange();
      options.onState?.(state);
    },
  });
  // Types do not stop JavaScript, and a committed command that is no write would stop every member at every start.
  node.propose = () => Promise.reject(new TypeError('a replicated database takes no commands: use put, del or batch'));
  const lock = exclusive ? new ExclusiveLock(node) : undefined;
  const { driver } = node.internals();
  const quorumCheck = warnWithoutQuorum(node.internals());
  // Rejects when the member stops. A handler on `node.closed` would keep a failure from ending the process.
  driver.applied.reached(Number.MAX_SAFE_INTEGER).catch((error: unknown) => {
    quorumCheck.cancel();
    session?.fail(error);
    lock?.stop(error);
  });
  member = {
    node,
    lock,
    listener,
    openSession(term) {
      session = new LevelSession(node, checked, { localReads, term });
      return session;
    },
    async close() {
      if (lock !== undefined) await lock.handOver();
      await node.close();
      storesInUse.delete(store);
      await store.close();
    },
  };
  return member;
}
