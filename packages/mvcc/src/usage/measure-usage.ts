import { assert } from '@kontiki/std';
import type { KeyIndex } from '../index/key-index.js';
import { prefix as below, folderOf, single } from '../range.js';
import type { IncrementalViewOptions } from '../txn/incremental-view.js';
import type { VersionReader } from '../txn/version-reader.js';
import type { Key, KeyRange } from '../types.js';
import { type LengthHint, Tally } from './tally.js';
import type { Usage, UsageEntry, UsageOptions } from './types.js';
import { VersionWalk } from './version-walk.js';

/** Versions of the index between two pauses: about a tenth of a millisecond. */
const INDEX_STRIDE = 1024;
/** Versions that are looked up in memory between two pauses. */
const LOOKUP_STRIDE = 128;
/** Versions that are read together. Writes of the log wait for the same threads, and each is checked in this one. */
const READ_STRIDE = 4;
/** Of an entry, however small its share is. */
const MIN_SAMPLES = 2;
/** The rest begins when the entries have names of this length. */
const MAX_NAME_BYTES = 1024 * 1024;

interface Child extends Pick<UsageEntry, 'kind' | 'key'> {
  readonly range: KeyRange;
  /** An upper bound. */
  readonly versions: number;
}

/** See `MvccStore.scan.usage`. `view.oldest` must be pinned. */
export async function measureUsage(
  source: VersionReader,
  view: IncrementalViewOptions,
  options: UsageOptions,
): Promise<Usage> {
  const { index, history: log } = source;
  const { maxSamples = 1024, sinceRevision = view.revision } = options;
  const children: Child[] = [];
  for (const child of childrenOf(index, options)) {
    children.push(child);
    await giveWay(view);
  }
  const hints = new Map<number, LengthHint>();
  for (const chunk of log.longVersions?.() ?? []) {
    for (const [ordinal, length] of chunk) hints.set(ordinal, length ?? 'long');
    await giveWay(view);
  }
  const total = children.reduce((sum, { versions }) => sum + versions, 0);
  const since = Math.max(sinceRevision, view.oldest);
  const measured = [];
  const sampled = new Set<number>();
  for (const { kind, key, range, versions } of children) {
    // Half of the samples are divided by size, half evenly: small entries are exact, and large ones precise.
    const share = (versions / total + 1 / children.length) / 2;
    const samples = total <= maxSamples ? maxSamples : Math.max(MIN_SAMPLES, Math.floor(maxSamples * share));
    const [current, history, written] = [new Tally(samples), new Tally(samples), new Tally(samples)];
    const walk = new VersionWalk(index, range, view, (ordinal, main, isCurrent) => {
      const hint = hints.get(ordinal) ?? 'short';
      (isCurrent ? current : history).add(ordinal, hint);
      if (main > since) written.add(ordinal, hint);
    });
    do await giveWay(view);
    while (walk.step(INDEX_STRIDE));
    measured.push({ kind, key, current, history, written });
    for (const tally of [current, history, written]) for (const ordinal of tally.samples) sampled.add(ordinal);
  }
  const lengths = await readLengths(source, view, Float64Array.from(sampled));
  const entries: UsageEntry[] = [];
  for (const { kind, key, ...tallies } of measured) {
    const [current, history] = [tallies.current.amount(lengths), tallies.history.amount(lengths)];
    if (current.count + history.count > 0)
      entries.push({ kind, key, current, history, written: tallies.written.amount(lengths) });
    await giveWay(view);
  }
  return { revision: view.revision, entries };
}

/** The folders and keys of the index directly below the prefix. The index may change between two of them. */
function* childrenOf(
  index: KeyIndex,
  { prefix = '', separator = '/', from = '', maxEntries = 500 }: UsageOptions,
): Generator<Child, void> {
  assert(maxEntries >= 0, `maxEntries must not be negative, not ${maxEntries}`);
  const { end } = below(prefix);
  let next: Key | null = from > prefix ? from : prefix;
  for (let count = 0, nameBytes = 0; next !== null; count++) {
    const start = firstKeyOf(index, { start: next, end, single: false });
    if (start === undefined) return;
    const folder = folderOf(start, prefix, separator);
    const kind = count >= maxEntries || nameBytes >= MAX_NAME_BYTES ? 'rest' : folder === undefined ? 'key' : 'folder';
    next = kind === 'rest' ? end : (folder === undefined ? single(start) : below(folder)).end;
    nameBytes += (folder ?? start).length;
    const range: KeyRange = { start, end: next, single: false };
    yield { kind, key: kind === 'folder' ? folder! : start, range, versions: countVersions(index, range) };
  }
}

function firstKeyOf(index: KeyIndex, range: KeyRange): Key | undefined {
  let first: Key | undefined;
  index.walk(range, {
    enter: () => true,
    visit(leaf, from) {
      first = leaf.keyAt(from);
      return false;
    },
  });
  return first;
}

/** From the sums of the tree, so only the edges of the range are visited. */
function countVersions(index: KeyIndex, range: KeyRange): number {
  let count = 0;
  index.walk(range, {
    enter({ live, stale }) {
      count += live + stale;
      return false;
    },
    visit({ history }, from, to) {
      for (let at = from; at < to; at++) count += 1 + (history?.count(at) ?? 0);
      return true;
    },
  });
  return count;
}

/** Reads in the order of the files, and does not block on the disk. @returns the lengths by ordinal */
async function readLengths(
  source: VersionReader,
  view: IncrementalViewOptions,
  ordinals: Float64Array,
): Promise<ReadonlyMap<number, number>> {
  const lengths = new Map<number, number>();
  const missing: number[] = [];
  const fetchMissing = async (): Promise<void> => {
    for (let at = 0; at < missing.length;) {
      const end = await view.slices.waitFor(source.fetch(missing, at));
      view.check();
      for (; at < end; at++) lengths.set(missing[at]!, source.load(missing[at]!).length);
    }
    missing.length = 0;
  };
  for (const [at, ordinal] of ordinals.sort().entries()) {
    const cached = source.loadCached(ordinal);
    if (cached !== undefined) lengths.set(ordinal, cached.length);
    else if (missing.push(ordinal) === READ_STRIDE) await fetchMissing();
    if (at % LOOKUP_STRIDE === 0) await giveWay(view);
  }
  await fetchMissing();
  return lengths;
}

async function giveWay({ slices, check }: IncrementalViewOptions): Promise<void> {
  await slices.giveWay();
  check();
}
