import type { Key } from '../bytes.js';
import { ContinuedWatches } from '../history/continued-watches.js';
import { CompactedError, type History, KeysHistory } from '../history/replay.js';
import type { Store } from '../store.js';
import type { Plan, Step } from './plan.js';

/**
 * Follows the history of the keys that a plan creates. A key that others have made and deleted again must stay missing,
 * and no condition of a transaction can tell it from one that nobody has touched.
 */
export class Deletions {
  /** The first revision after the plan that has deleted a key. */
  readonly revisions: Map<Key, number> = new Map();
  /** False if a compaction has removed revisions before they were read. */
  isComplete: boolean = true;
  readonly #keys: ReadonlySet<Key>;
  readonly #history: KeysHistory;
  readonly #watches: ContinuedWatches;
  #readUntil: number;
  /** Whether the response to the last write has shown that there is nothing to read. */
  #isCurrent = false;

  constructor(store: Store, { untouchedAt, steps }: Plan) {
    this.#keys = new Set(untouchedAt === undefined ? [] : steps.filter(mustBeUntouched).map(({ key }) => key));
    this.#watches = new ContinuedWatches(store);
    const history: History & Pick<Store, 'range'> = {
      range: (from, end, options) => store.range(from, end, options),
      hasExactProgress: async () => (await store.hasExactProgress?.()) ?? true,
      watch: (range, first) => this.#watches.watch(range, first),
    };
    this.#history = new KeysHistory(history, this.#keys);
    this.#readUntil = untouchedAt ?? 0;
  }

  /** A revision of the action itself needs no reading. */
  skip(revision: number): void {
    this.#isCurrent = revision === this.#readUntil + 1;
    if (this.#isCurrent) this.#readUntil = revision;
  }

  /** Reads the history up to the present. @throws TransferError, or the errors of the store */
  async read(): Promise<void> {
    const wasCurrent = this.#isCurrent;
    this.#isCurrent = false;
    if (wasCurrent) return;
    try {
      const last = await this.#history.replayAfter(this.#readUntil, {}, ({ key, kind, revision }) => {
        if (kind === 'deleted' && this.#keys.has(key) && !this.revisions.has(key)) this.revisions.set(key, revision);
      });
      this.#readUntil = last;
    } catch (error) {
      // The plan may hold the only copy of its values now, so the action goes on.
      if (!(error instanceof CompactedError) || error.oldest <= this.#readUntil) throw error;
      [this.isComplete, this.#readUntil] = [false, error.oldest];
      return this.read();
    }
  }

  /** Ends its watch. */
  close(): Promise<void> {
    return this.#watches.close();
  }
}

/** Whether a step creates a key without the user's consent to what others do with it. */
export function mustBeUntouched({ expected, value, isAccepted }: Step): boolean {
  return expected === 0 && value !== undefined && !isAccepted;
}
