import type { Store } from '../store.js';
import { MAX_BATCH_BYTES, type Plan, type Step, sizeOf, transactionOf } from './plan.js';

/** Enough to keep a member busy while responses travel. Another client's write waits for no more than these. */
const MAX_TRANSACTIONS = 4;

/** The steps of one transaction. */
export interface Batch {
  readonly steps: readonly Step[];
  readonly attempts: number;
}

/** `revision` is that of {@link Store.write}. */
export type Outcome = { readonly revision: number | undefined } | { readonly error: unknown };

/**
 * The transactions of a run that were sent, and whose outcome it has not taken yet. Each one that succeeds allows one
 * more at a time, so a run that meets conflicts or errors sends them one by one. Together they have no more bytes than
 * a single one may have.
 */
export class Inflights {
  readonly #store: Store;
  readonly #sent = new Map<Batch, { readonly bytes: number; readonly outcome: Promise<Outcome> }>();
  readonly #maxCount: number;
  #allowedCount = 1;
  #bytes = 0;

  constructor(store: Store, { isUnordered, limits: { isRestricted, prefixQuotas = [] } }: Plan) {
    this.#store = store;
    // Quotas decide the order and the pace of writes, and a restricted user may not see them.
    this.#maxCount = isUnordered && !isRestricted && prefixQuotas.length === 0 ? MAX_TRANSACTIONS : 1;
  }

  /**
   * Sends the next batch unless it is in flight, and those after it that may be. Does not reject.
   *
   * @param queue  the next batch is the last
   * @returns the outcome of the next batch
   */
  async next(queue: readonly Batch[]): Promise<Outcome> {
    const next = queue.at(-1)!;
    for (const batch of queue.slice(-this.#allowedCount).reverse()) {
      if (this.#sent.has(batch)) continue;
      const bytes = batch.steps.reduce((sum, step) => sum + sizeOf(step), 0);
      const mayJoin = this.#bytes + bytes <= MAX_BATCH_BYTES && isIndependent(batch) && isIndependent(next);
      if (batch !== next && !mayJoin) break;
      this.#bytes += bytes;
      this.#sent.set(batch, { bytes, outcome: this.#write(batch) });
    }
    const outcome = await this.#take(next);
    const hasSucceeded = 'revision' in outcome && outcome.revision !== undefined;
    this.#allowedCount = hasSucceeded ? Math.min(this.#allowedCount + 1, this.#maxCount) : 1;
    return outcome;
  }

  /** Waits for all that are in flight. Does not reject. */
  async drain(): Promise<Map<Batch, Outcome>> {
    const outcomes = new Map<Batch, Outcome>();
    for (const batch of this.#sent.keys()) outcomes.set(batch, await this.#take(batch));
    return outcomes;
  }

  async #write({ steps }: Batch): Promise<Outcome> {
    try {
      return { revision: await this.#store.write(transactionOf(steps)) };
    } catch (error) {
      return { error };
    }
  }

  #take(batch: Batch): Promise<Outcome> {
    const { bytes, outcome } = this.#sent.get(batch)!;
    this.#sent.delete(batch);
    this.#bytes -= bytes;
    return outcome;
  }
}

/** A key that the user has included later may get the name that another step frees. */
function isIndependent({ steps }: Batch): boolean {
  return !steps.some(({ isAccepted }) => isAccepted);
}
