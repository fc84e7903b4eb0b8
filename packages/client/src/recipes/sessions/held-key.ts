import type { AsyncClosable } from '@kontiki/std';
import { EtcdError } from '../../errors.js';
import type { Condition } from '../../txn/condition.js';
import type { QueuedKey } from './queued-key.js';

/**
 * Something that is held until it is released, its key is deleted or its lease is lost.
 *
 * A lease cannot guarantee that only one process believes to be the holder: after a pause of a minute, a process does
 * not know yet that its lease has expired, and a write that it has sent may arrive after the next holder has started.
 * `signal` aborts as early as possible. To exclude such writes, use {@link HeldKey.guard} for keys of the same
 * cluster, and the {@link HeldKey.fencingToken} for other systems.
 */
export class HeldKey implements AsyncClosable {
  /** @internal */
  readonly queuedKey: QueuedKey;

  /** @internal */
  constructor(queuedKey: QueuedKey) {
    this.queuedKey = queuedKey;
  }

  /** Its key in the cluster. */
  get key(): string {
    return this.queuedKey.key;
  }

  /** Increases with each holder. A store that rejects smaller tokens than it has seen is safe from former holders. */
  get fencingToken(): number {
    return this.queuedKey.createRevision;
  }

  /** Aborts with `LEASE_LOST` when it is lost, or with `CLOSED` when it is released. */
  get signal(): AbortSignal {
    return this.queuedKey.signal;
  }

  /** Code that takes this object for its signal would never see it abort. @internal */
  get aborted(): never {
    const remedy = 'use its .signal, as in withLock(client, name, ({ signal }) => …)';
    throw new EtcdError('INVALID_ARGUMENT', `a lock or leadership is no AbortSignal: ${remedy}`);
  }

  /** Whether it is held, as far as this process knows: false once `signal` has aborted. Writes need `guard`. */
  get isHeld(): boolean {
    return !this.signal.aborted;
  }

  /** Condition for transactions: `client.txn().if(() => [lock.guard]).then(…)` writes only while it is held. */
  get guard(): Condition {
    return this.queuedKey.exists;
  }

  /** Releases it. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.queuedKey.release();
  }
}
