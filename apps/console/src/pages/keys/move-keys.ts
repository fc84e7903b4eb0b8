import { type Key, showKey } from '@kontiki/transfer';
import { type Entry, type KeyStore, rangeOf, type Write } from '../../api/key-store.js';
import { OPERATION_BYTES, type TxnLimits } from '../../api/limits.js';
import type { KeyValue } from '../../api/range-response.js';
import type { Rights } from '../../api/rights.js';
import { t } from '../../i18n/index.js';

/** Gives keys other names: `to` replaces `from`, with which they all begin. */
export interface Move {
  /** A duplicate leaves the sources as they are. */
  readonly kind: 'move' | 'duplicate';
  readonly sources: readonly Entry[];
  readonly from: Key;
  readonly to: Key;
}

export interface MovePlan {
  /** Of the keys that are written. */
  readonly count: number;
  /** A key is put and deleted in the same one, so it is never lost and never there twice. */
  readonly transactions: readonly (readonly Write[])[];
}

export interface MovePorts {
  readonly keys: Pick<KeyStore, 'range' | 'getTogether'>;
  readonly rights: Pick<Rights, 'canWrite'>;
  readonly limits: TxnLimits;
}

/** The page holds all values. More is for export and import. */
const MAX_KEYS = 10_000;
const MAX_MEBIBYTES = 64;
const PAGE_KEYS = 64;

/**
 * Reads the keys at one revision and checks all of the move. Changes nothing. No key is overwritten. Values and leases
 * stay. After an interruption the same move plans what is left.
 *
 * @throws Error with a text for the user; GatewayError
 */
export async function planMove({ keys, rights, limits }: MovePorts, move: Move): Promise<MovePlan> {
  const { kind, sources, from, to } = move;
  if (to === from) throw new Error(t('move.same'));
  const pairs = (await readSources(keys, sources)).map((kv) => ({ kv, name: to + kv.key.slice(from.length) }));
  if (pairs.length === 0) throw new Error(t('move.none'));
  for (const { name } of pairs) {
    if (name === '') throw new Error(t('key.needsName'));
    if (!rights.canWrite(name)) throw new Error(t('move.forbidden', { key: showKey(name) }));
  }
  const existing = new Map<Key, KeyValue>();
  const step = Math.min(limits.maxOps, PAGE_KEYS);
  for (let at = 0; at < pairs.length; at += step) {
    const names = pairs.slice(at, at + step).map(({ name }) => name);
    for (const kv of await keys.getTogether(names)) existing.set(kv.key, kv);
  }
  // What a duplicate has written before it was interrupted.
  const left = pairs.filter(({ kv, name }) => kind === 'move' || !isEqual(kv, existing.get(name)));
  const taken = left.length === 0 ? pairs[0] : left.find(({ name }) => existing.has(name));
  if (taken !== undefined) throw new Error(t('move.exists', { key: showKey(taken.name) }));

  const transactions: Write[][] = [];
  let bytes = Number.POSITIVE_INFINITY;
  for (const { kv, name } of left) {
    const writes: Write[] = [{ type: 'put', key: name, value: kv.value, lease: kv.lease, expected: 0 }];
    if (kind === 'move') writes.push({ type: 'delete', key: kv.key, expected: kv.modRevision });
    // The condition names the key, too.
    const size = writes.reduce((sum, { key }) => sum + 2 * key.length + OPERATION_BYTES, kv.value.length);
    if (size > limits.maxBytes || writes.length > limits.maxOps)
      throw new Error(t('move.tooLarge', { key: showKey(kv.key) }));
    bytes += size;
    if (bytes > limits.maxBytes || transactions.at(-1)!.length + writes.length > limits.maxOps) {
      transactions.push([]);
      bytes = size;
    }
    transactions.at(-1)!.push(...writes);
  }
  // After an interruption nobody could tell the sources from what was written.
  const folders = sources.flatMap((source) => ('folder' in source ? source.folder : []));
  if (transactions.length > 1 && left.some(({ name }) => folders.some((folder) => name.startsWith(folder))))
    throw new Error(t('move.intoItself'));
  return { count: left.length, transactions };
}

async function readSources(keys: MovePorts['keys'], sources: readonly Entry[]): Promise<readonly KeyValue[]> {
  const kvs: KeyValue[] = [];
  let bytes = 0;
  let revision: number | undefined;
  for (const { from, end } of sources.map(rangeOf)) {
    for (let next: Key | undefined = from; next !== undefined; ) {
      const page = await keys.range(next, end, { revision, limit: PAGE_KEYS });
      revision ??= page.revision;
      bytes += page.kvs.reduce((sum, { value }) => sum + value.length, 0);
      if (kvs.length + page.count > MAX_KEYS || bytes > MAX_MEBIBYTES * 2 ** 20)
        throw new Error(t('move.tooMany', { count: MAX_KEYS, size: MAX_MEBIBYTES }));
      kvs.push(...page.kvs);
      next = page.count > page.kvs.length ? `${page.kvs.at(-1)!.key}\0` : undefined;
    }
  }
  return kvs;
}

function isEqual({ value, lease }: KeyValue, other: KeyValue | undefined): boolean {
  return (
    other?.lease === lease && other.value.length === value.length && value.every((byte, at) => byte === other.value[at])
  );
}
