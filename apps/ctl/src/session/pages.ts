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
