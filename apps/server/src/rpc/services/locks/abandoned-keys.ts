import { AuthError } from '@kontiki/auth';
import { errors, rpc } from '@kontiki/proto';
import { type Logger, messageOf } from '@kontiki/std';
import type { Parts } from '../../../member-parts.js';

const ACCESS_DENIED: ReadonlySet<errors.ErrorName | undefined> = new Set([
  'AuthOldRevision',
  'InvalidAuthToken',
  'PermissionDenied',
  'UserEmpty',
  'UserNotFound',
] as const);
/** An entry is rejected if users or roles change between its proposal and its turn in the log. */
const MAX_ATTEMPTS = 100;

export interface AbandonedKey {
  readonly key: Uint8Array;
  readonly lease: bigint;
  /** The revision at which the failed call has created the key; `undefined` if the key existed before. */
  readonly ownRevision: number | undefined;
}

/**
 * Deletes the key of a failed waiter whose credentials no longer allow that. It would block the lock until its lease ends.
 *
 * The entry is an ordinary transaction in the name of root, so etcd and earlier releases apply it alike. It deletes only
 * the version that the failed call itself has written.
 */
export class AbandonedKeys {
  readonly #member: Parts<'consensus' | 'users'>;
  readonly #logger: Logger;

  constructor(member: Parts<'consensus' | 'users'>, logger: Logger) {
    this.#member = member;
    this.#logger = logger;
  }

  /** Whether keys may be deleted in this way. A call that relies on an existing key must then write it again. */
  get isActive(): boolean {
    return this.#member.users.itself !== undefined;
  }

  /**
   * Never throws. A delete that has timed out is not repeated: by then the client may hold the lock with that key,
   * through a call that has not written it.
   *
   * @param failure  of the waiter's own delete
   */
  async delete({ key, lease, ownRevision }: AbandonedKey, failure: unknown): Promise<void> {
    const fields = { 'lease-id': lease.toString(16) };
    try {
      if (ownRevision === undefined || !ACCESS_DENIED.has(errors.rpcErrorOf(messageOf(failure))?.name)) throw failure;
      await this.#deleteVersion(key, ownRevision);
      this.#logger.info('cleaned up after a lock or election waiter that has lost its access', fields);
    } catch (error) {
      const message = 'the key of a failed lock or election waiter may remain until its lease expires or is revoked';
      this.#logger.warn(message, { ...fields, error: messageOf(error) });
    }
  }

  async #deleteVersion(key: Uint8Array, modRevision: number): Promise<void> {
    const { consensus, users } = this.#member;
    const { EQUAL: result } = rpc.Compare_CompareResult;
    const { MOD: target } = rpc.Compare_CompareTarget;
    const request = rpc.TxnRequest.fromPartial({
      compare: [{ result, target, key, targetUnion: { $case: 'modRevision', value: modRevision } }],
      success: [{ request: { $case: 'requestDeleteRange', value: { key } } }],
    });
    const body = rpc.TxnRequest.encode(request).finish();
    for (let attempt = 1; ; attempt++) {
      try {
        await new Promise((applied, failed) => consensus.submit('txn', body, { applied, failed }, users.itself));
        return;
      } catch (error) {
        if (!(error instanceof AuthError) || attempt === MAX_ATTEMPTS) throw error;
      }
    }
  }
}
