import { EMPTY } from '@kontiki/std';
import { encodePut, keyOnlyLength, kvFieldLength, writeKeyOnlyField } from '../codec.js';
import type { Leaf } from '../index/btree-node.js';
import { countersAt, ordinalAt } from '../index/key-index.js';
import { allocateInBlock } from '../short-lived-bytes.js';
import type { KeyRange, KvFields } from '../types.js';
import { INDEX_STRIDE } from './matches.js';
import type { Selection } from './plan.js';
import type { Steps } from './steps.js';
import type { CursorSource } from './version-reader.js';

/** Longer keys are read from the files, so that a batch stays small. */
const MAX_KEY_BYTES = 1024;
/** A batch ends when its entries have this length. */
const BATCH_BYTES = 16 * 1024;

/** Used only within one piece of synchronous code. It has room for one more entry after `BATCH_BYTES`. */
const scratch = new Uint8Array(BATCH_BYTES + 2 * MAX_KEY_BYTES);

/** Entries are encoded one by one or as the fields of a response, or only their length is counted. */
type Form = 'single' | 'packed' | 'skipped';

/** Builds one batch of a keys-only range from the index, synchronously. */
export class KeyEntries {
  /** In the form `skipped`: the length that the entries would have as fields of a response. */
  skippedBytes = 0;
  readonly #source: CursorSource;
  readonly #items: (number | Uint8Array | KvFields)[];
  readonly #form: Form;
  #scratchBytes = 0;
  #bytes = 0;

  /** @param items  gets the entries, and the ordinals of versions that must be read */
  constructor(source: CursorSource, items: (number | Uint8Array | KvFields)[], form: Form) {
    this.#source = source;
    this.#items = items;
    this.#form = form;
  }

  get isFull(): boolean {
    return this.#bytes + this.#scratchBytes >= BATCH_BYTES;
  }

  /** Adds the version that `ordinalAt` has just found. */
  add(leaf: Leaf, at: number): void {
    const { ordinal, createRevision, modRevision, version } = countersAt(leaf, at);
    const key = leaf.keyAt(at)!;
    // Counters and lease are known only for the newest version of a key.
    const isKnown = version > 0 && key.length > 0 && key.length <= MAX_KEY_BYTES;
    const lease = isKnown ? this.#source.leaseOf?.(key) : undefined;
    if (lease === undefined || this.#scratchBytes >= BATCH_BYTES) this.flush();
    if (lease === undefined) this.#items.push(ordinal);
    else if (this.#form === 'skipped') {
      this.skippedBytes += kvFieldLength({ length: keyOnlyLength(key, createRevision, modRevision, version, lease) });
    } else if (this.#form === 'packed') {
      this.#scratchBytes = writeKeyOnlyField(
        scratch,
        this.#scratchBytes,
        key,
        createRevision,
        modRevision,
        version,
        lease,
      );
    } else {
      const entry = encodePut(key, createRevision, modRevision, version, EMPTY, lease, allocateInBlock);
      this.#items.push(entry);
      this.#bytes += entry.length;
    }
  }

  /** Must be called after the last {@link add}. */
  flush(): void {
    if (this.#scratchBytes === 0) return;
    this.#items.push({ fields: scratch.slice(0, this.#scratchBytes) });
    this.#bytes += this.#scratchBytes;
    this.#scratchBytes = 0;
  }
}

/**
 * Looks up versions of a selection in the index again, since sorts and filters keep only their ordinals.
 * @returns for each its entry without the value, or its ordinal if it must be read
 */
export function* findKeyEntries(
  source: CursorSource,
  { range, revision, endOrdinal, plan }: Selection,
  ordinals: readonly number[],
): Steps<(number | Uint8Array | KvFields)[]> {
  const items: (number | Uint8Array | KvFields)[] = [...ordinals];
  const uncached = new Map<number, number>();
  for (const [index, ordinal] of ordinals.entries())
    if (source.loadCached(ordinal) === undefined) uncached.set(ordinal, index);
  const found: typeof items = [];
  const entries = new KeyEntries(source, found, 'single');
  for (let rest: KeyRange | null = range; rest !== null && uncached.size > 0; yield) {
    let visited = 0;
    const visit = (leaf: Leaf, from: number, to: number): boolean => {
      for (let at = from; at < to; at++) {
        const ordinal = ordinalAt(leaf, at, revision, endOrdinal);
        const index = uncached.get(ordinal);
        if (index === undefined) continue;
        uncached.delete(ordinal);
        entries.add(leaf, at);
        items[index] = found.pop()!;
      }
      visited += to - from;
      return visited < INDEX_STRIDE;
    };
    rest = source.index.leavesStep(rest, revision, visit, plan.backwards);
  }
  return items;
}
