/* The size of a version for `PrefixTotals`: the length of its key plus that of its value. */
import { bigVarintSize, varintSize } from '@kontiki/std';
import { readFields } from '../codec.js';
import type { Head } from '../index/key-index.js';
import type { StoreState } from '../store-state.js';
import type { Steps } from '../txn/steps.js';
import { VersionLoader } from '../txn/version-loader.js';
import type { Key, KeyRange } from '../types.js';

/** Keys of the index that one step visits. */
export const STEP_KEYS = 1024;
/** The tags of the key, the two revisions and the version. */
const TAG_BYTES = 4;

/** @returns `undefined` if the version must be read from the disk */
export function knownSize(
  { versions, revision }: StoreState,
  key: Key,
  head: Head,
  knownLease?: bigint,
): number | undefined {
  // The owner of the leases has not seen the changes of a write in progress.
  const storedBytes = head.main > revision ? undefined : versions.history.lengthOf?.(head.ordinal);
  const lease = storedBytes === undefined ? undefined : (knownLease ?? versions.leaseOf?.(key));
  if (storedBytes === undefined || lease === undefined) {
    const stored = versions.loadCached(head.ordinal);
    return stored && sizeOfStored(stored);
  }
  const numberBytes =
    varintSize(key.length) + varintSize(head.createRevision) + varintSize(head.main) + varintSize(head.version);
  const leaseBytes = lease === 0n ? 0 : 1 + bigVarintSize(lease);
  return key.length + valueLength(storedBytes - TAG_BYTES - key.length - numberBytes - leaseBytes);
}

/** @param fieldBytes  of the tag, the length and the value; 0 for an empty value */
function valueLength(fieldBytes: number): number {
  if (fieldBytes <= 0) return 0;
  let lengthBytes = 1;
  while (varintSize(fieldBytes - 1 - lengthBytes) > lengthBytes) lengthBytes++;
  return fieldBytes - 1 - lengthBytes;
}

function sizeOfStored(stored: Uint8Array): number {
  const { keyStart, keyEnd, valueStart, valueEnd } = readFields(stored);
  return keyEnd - keyStart + valueEnd - valueStart;
}

/** Reads versions, which must be pinned, without filling the caches. Throws `CORRUPT`. @returns their total size */
export function* readSizes({ versions }: StoreState, ordinals: readonly number[]): Steps<number> {
  const loader = new VersionLoader(versions);
  const sorted = ordinals.toSorted((a, b) => a - b);
  let bytes = 0;
  for (const [at, ordinal] of sorted.entries())
    bytes += sizeOfStored(loader.peek(ordinal) ?? (yield* loader.load(sorted, at)));
  return bytes;
}

interface CountedStep {
  keys: number;
  /** Without the versions of `unread`. */
  bytes: number;
  readonly unread: number[];
  rest: KeyRange | undefined;
}

/** Counts the first existing keys of a range. */
export function countStep(state: StoreState, range: KeyRange): CountedStep {
  const step: CountedStep = { keys: 0, bytes: 0, unread: [], rest: undefined };
  state.versions.index.forEachHead(range, (key, head) => {
    if (step.keys === STEP_KEYS) {
      step.rest = { start: key, end: range.end, single: false };
      return false;
    }
    const size = knownSize(state, key, head);
    step.keys++;
    if (size === undefined) step.unread.push(head.ordinal);
    else step.bytes += size;
    return true;
  });
  return step;
}
