import { type DeepPartial, type kv, rpc } from '@kontiki/proto';
import { prefixEnd } from '../formats/prefix-end.js';
import type { CallOptions, Session } from './session.js';

const PAGE_KEYS = 1000;
const FIRST_KEY = Uint8Array.of(0);

/** Some keys, in order, as of one revision. */
export interface Page {
  readonly revision: number;
  readonly kvs: readonly kv.KeyValue[];
}

/** All keys with a prefix, a page at a time, all as of the revision of the first page. @throws CallError */
export async function* pagesOf(
  session: Pick<Session, 'call'>,
  prefix: Uint8Array,
  request: DeepPartial<rpc.RangeRequest> = {},
  options?: CallOptions,
): AsyncGenerator<Page, void, undefined> {
  const rangeEnd = prefixEnd(prefix);
  let key: Uint8Array = prefix.length === 0 ? FIRST_KEY : prefix;
  let revision = request.revision ?? 0;
  for (;;) {
    const asked = { ...request, key, rangeEnd, revision, limit: PAGE_KEYS };
    const page = await session.call(rpc.KVDefinition.methods.range, asked, options);
    revision ||= page.header?.revision ?? 0;
    yield { revision, kvs: page.kvs };
    const last = page.kvs.at(-1);
    if (!page.more || last === undefined) return;
    key = Buffer.concat([last.key, FIRST_KEY]);
  }
}

export async function* pairsOf(pages: AsyncIterable<Page>): AsyncGenerator<kv.KeyValue, void, undefined> {
  for await (const { kvs } of pages) yield* kvs;
}

/** Two ordered lists side by side: a key that is in one of them only has nothing beside it. */
export async function* merge<Pair extends { readonly key: Uint8Array } | { readonly key: string }>(
  left: AsyncIterator<Pair>,
  right: AsyncIterator<Pair>,
): AsyncGenerator<readonly [Pair | undefined, Pair | undefined], void, undefined> {
  const next = async (pairs: AsyncIterator<Pair>): Promise<Pair | undefined> => {
    const { done, value } = await pairs.next();
    return done ? undefined : value;
  };
  let [a, b] = [await next(left), await next(right)];
  while (a !== undefined || b !== undefined) {
    const order = a === undefined ? 1 : b === undefined ? -1 : compareKeys(a.key, b.key);
    yield [order <= 0 ? a : undefined, order >= 0 ? b : undefined];
    [a, b] = [order <= 0 ? await next(left) : a, order >= 0 ? await next(right) : b];
  }
}

/** Both are bytes, or both have a character for each byte. */
function compareKeys(a: Uint8Array | string, b: Uint8Array | string): number {
  return typeof a === 'string' ? Number(a > b) - Number(a < b) : Buffer.compare(a, b as Uint8Array);
}
