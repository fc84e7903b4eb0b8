import type { Field } from '../hpack/static-table.js';
import type { Method } from '../method.js';
import { parseRequestHeaders, type RequestHead, withOtherTimeout } from './request-headers.js';

const RECENT_HEADS = 4;
/** A larger head does not fit the HPACK table, so its fields would not come again. */
const MAX_LIST_BYTES = 4096;

/**
 * Parses the request headers of one connection. A client whose calls have deadlines never repeats a header block, but
 * its blocks mostly differ in nothing else. The other fields are then not checked again.
 */
export class RequestHeadParser {
  readonly #methods: ReadonlyMap<string, Method>;
  /** The newest is first. */
  readonly #recent: RequestHead[] = [];

  constructor(methods: ReadonlyMap<string, Method>) {
    this.#methods = methods;
  }

  /** Gives the result of {@link parseRequestHeaders}. */
  parse(fields: readonly Field[]): RequestHead | undefined {
    for (const known of this.#recent) {
      const head = withOtherTimeout(known, fields);
      if (head !== undefined) return head;
    }
    const head = parseRequestHeaders(fields, this.#methods);
    if (head !== undefined && head.listBytes <= MAX_LIST_BYTES && this.#recent.unshift(head) > RECENT_HEADS)
      this.#recent.pop();
    return head;
  }
}
