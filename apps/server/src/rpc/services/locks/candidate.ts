import { type kv, rpc } from '@kontiki/proto';
import { type Condition, ServerError } from '../../../errors.js';
import { Candidates, type Place } from './candidates.js';
import type { DelegatedCalls } from './delegated-calls.js';

const { txn } = rpc.KVDefinition.methods;
/** TTL of the lease that the server creates for a candidate without one. */
const TTL_SECONDS = 60;
const DELETE = 1;

/** The key of a candidate, after {@link Candidate.createKey}. */
export interface CandidateKey {
  readonly createRevision: number;
  /** The key if it existed before. */
  readonly before: kv.KeyValue | undefined;
  /** At that time; `undefined` if it takes more reads to find. */
  readonly place: Place | undefined;
}

/** One candidate for a lock or an election: a key below its name. */
export class Candidate {
  readonly key: Uint8Array;
  readonly #calls: DelegatedCalls;
  readonly #candidates: Candidates;
  /** Set if this call has created the key. */
  #ownRevision: number | undefined;

  private constructor(
    calls: DelegatedCalls,
    name: Uint8Array,
    readonly lease: bigint,
  ) {
    this.#calls = calls;
    this.#candidates = new Candidates(calls, name);
    this.key = this.#candidates.keyOf(lease);
  }

  /** @param lease  0 to create one, which is not renewed */
  static async create(calls: DelegatedCalls, name: Uint8Array, lease: bigint): Promise<Candidate> {
    if (lease !== 0n) return new Candidate(calls, name, lease);
    const { ID } = await calls.ask(rpc.LeaseDefinition.methods.leaseGrant, { TTL: TTL_SECONDS });
    return new Candidate(calls, name, ID);
  }

  /** Creates the key unless it exists with this lease. */
  async createKey(value: Uint8Array): Promise<CandidateKey> {
    const { key, lease } = this;
    const page = { request: { $case: 'requestRange', value: this.#candidates.newest() } } as const;
    for (;;) {
      const { header, succeeded, responses } = await this.#calls.ask(txn, {
        compare: [createdAt(key, 0)],
        success: [{ request: { $case: 'requestPut', value: { key, value, lease } } }, page],
        failure: [{ request: { $case: 'requestRange', value: { key } } }, page],
      });
      const [own, newest] = responses.map(({ response }) =>
        response?.$case === 'responseRange' ? response.value : undefined,
      );
      const before = own?.kvs[0];
      if (before === undefined || this.#candidates.includes(before)) {
        const createRevision = succeeded ? header!.revision : before!.createRevision;
        if (succeeded) this.#ownRevision = createRevision;
        else if (this.#calls.abandonedKeys.isActive && !(await this.#rewrite(createRevision))) continue;
        return { createRevision, before, place: this.#candidates.placeIn(header!, newest!, { key, createRevision }) };
      }
      // The key exists but is not a candidate, so other clients would ignore it. It is deleted, then created again.
      await deleteKey(this.#calls, key, before.createRevision);
    }
  }

  /**
   * Resolves when this candidate is the oldest, with the header of a revision at which that is true. Deletes the key
   * before it fails.
   * @param deletedError  thrown if the key was deleted, for example because its lease has expired
   * @param keepsKeyAtStop  asked if the member stops
   * @throws ServerError Stopped if the member stops; RpcError
   */
  async waitUntilOldest(
    { createRevision, place }: Omit<CandidateKey, 'before'>,
    deletedError: Condition,
    keepsKeyAtStop?: () => Promise<boolean>,
  ): Promise<rpc.ResponseHeader> {
    const { key, lease } = this;
    const calls = this.#calls;
    const { waiters } = calls;
    const waiter = { createRevision, dismiss: () => calls.cancel() };
    waiters.add(waiter);
    try {
      for (place ??= await this.#candidates.placeOf({ key, createRevision }); ;) {
        if (!place.exists) throw new ServerError(deletedError);
        if (place.ahead === undefined) return place.header;
        await this.#waitForDeletion([key, place.ahead], place.header.revision + 1);
        place = await this.#candidates.placeOf({ key, createRevision });
      }
    } catch (error) {
      const isGone = place?.exists === false;
      // A stop also cancels calls whose clients have not given up.
      const hasGivenUp = calls.isCancelled && !waiters.areDismissed;
      try {
        if (isGone || hasGivenUp) await deleteKey(calls.detached, key, createRevision);
        else if (!(waiters.areDismissed && (await keepsKeyAtStop?.()))) {
          const header = await this.#withdraw(createRevision, place?.ahead);
          if (header !== undefined) return header;
        }
      } catch (failure) {
        await calls.abandonedKeys.delete({ key, lease, ownRevision: this.#ownRevision }, failure);
      }
      throw waiters.areDismissed && !isGone ? new ServerError('Stopped') : error;
    } finally {
      waiters.delete(waiter);
    }
  }

  /**
   * Deletes the key of a call that the member ends. Its client may repeat the call at another member, and win there with
   * the same key, before this delete has its turn in the log. So the delete has the condition that the key still waits.
   * @param ahead  an older candidate, if one is known
   * @returns the header of a revision at which this candidate is the oldest; `undefined` if its key is gone
   */
  async #withdraw(createRevision: number, ahead: Uint8Array | undefined): Promise<rpc.ResponseHeader | undefined> {
    const { key } = this;
    const calls = this.#calls.detached;
    const candidates = new Candidates(calls, this.#candidates.name);
    for (;;) {
      if (ahead !== undefined) {
        const { succeeded } = await deleteKey(calls, key, createRevision, existsSince(ahead, createRevision));
        if (succeeded) return undefined;
      }
      const place = await candidates.placeOf({ key, createRevision });
      if (!place.exists) return undefined;
      if (place.ahead === undefined) return place.header;
      ahead = place.ahead;
    }
  }

  /**
   * Gives an existing key a new version. The call that has created it may still wait, on any member, with a token that
   * is outdated. Its failure must not delete the key with which this call gets the lock.
   * @returns false if the key is gone
   */
  async #rewrite(createRevision: number): Promise<boolean> {
    const { key } = this;
    const { succeeded } = await this.#calls.ask(txn, {
      compare: [createdAt(key, createRevision)],
      success: [{ request: { $case: 'requestPut', value: { key, ignoreValue: true, ignoreLease: true } } }],
    });
    return succeeded;
  }

  /** Resolves when one of the keys is deleted, or if the history has been compacted. */
  async #waitForDeletion(keys: readonly Uint8Array[], startRevision: number): Promise<void> {
    for await (const { events } of this.#calls.watch(keys.map((key) => ({ key, startRevision })))) {
      if (events.some(({ type }) => type === DELETE)) return;
    }
  }
}

/** Deletes the key of a candidate unless it has been created again. @param conditions  must hold too */
export function deleteKey(
  calls: DelegatedCalls,
  key: Uint8Array,
  createRevision: number,
  conditions: readonly rpc.Compare[] = [],
): Promise<rpc.TxnResponse> {
  return calls.ask(txn, {
    compare: [createdAt(key, createRevision), ...conditions],
    success: [{ request: { $case: 'requestDeleteRange', value: { key } } }],
  });
}

/**
 * Changes the value of a candidate.
 * @param candidate.lease  new lease of the key; 0 to keep the current one
 * @throws ServerError ElectionNotLeader if the key was deleted; RpcError
 */
export async function proclaim(
  calls: DelegatedCalls,
  { key, rev, lease }: { readonly key: Uint8Array; readonly rev: number; readonly lease: bigint },
  value: Uint8Array,
): Promise<rpc.TxnResponse> {
  const put = { key, value, lease, ignoreLease: lease === 0n };
  const response = await calls.ask(txn, {
    compare: [createdAt(key, rev)],
    success: [{ request: { $case: 'requestPut', value: put } }],
  });
  if (!response.succeeded) throw new ServerError('ElectionNotLeader');
  return response;
}

function createdAt(key: Uint8Array, revision: number): rpc.Compare {
  const { EQUAL } = rpc.Compare_CompareResult;
  const { CREATE: target } = rpc.Compare_CompareTarget;
  return {
    result: EQUAL,
    target,
    key,
    targetUnion: { $case: 'createRevision', value: revision },
    rangeEnd: new Uint8Array(0),
  };
}

/** The conditions that a key has a lease, and has existed since `revision` or longer. */
function existsSince(key: Uint8Array, revision: number): rpc.Compare[] {
  const { LESS, NOT_EQUAL } = rpc.Compare_CompareResult;
  const { LEASE: target } = rpc.Compare_CompareTarget;
  return [
    { ...createdAt(key, revision + 1), result: LESS },
    rpc.Compare.fromPartial({ result: NOT_EQUAL, target, key, targetUnion: { $case: 'lease', value: 0n } }),
  ];
}
