import { HpackDecoder } from '../hpack/decoder.js';
import type { Field } from '../hpack/static-table.js';
import type { GrpcLimits } from '../limits/limits.js';
import { HeaderBlockCache } from './header-block-cache.js';

const TABLE_BYTES = 4096;

/** Decodes the header blocks of one connection, in order. Repeated blocks come from a cache. */
export class HeaderBlockReader<Head extends object> {
  readonly #decoder: HpackDecoder;
  #parse: (fields: readonly Field[]) => Head | undefined;
  readonly #cache = new HeaderBlockCache<Head>();

  /** @param parse  returns `undefined` if the fields are malformed */
  constructor(
    parse: (fields: readonly Field[]) => Head | undefined,
    limits: Pick<GrpcLimits, 'maxHeaderListBytes' | 'maxHeaderFields'>,
  ) {
    this.#parse = parse;
    this.#decoder = new HpackDecoder({
      maxTableBytes: TABLE_BYTES,
      maxListBytes: limits.maxHeaderListBytes,
      maxFields: limits.maxHeaderFields,
    });
  }

  /** Calls back once, with the next valid block. Later blocks do not pay for it. */
  onNext(callback: (head: Head) => void): void {
    const parse = this.#parse;
    this.#parse = (fields) => {
      const head = parse(fields);
      if (head === undefined) return undefined;
      this.#parse = parse;
      callback(head);
      return head;
    };
  }

  /** @throws HpackError */
  read(bytes: Buffer, start: number, end: number): Head | 'malformed' | 'too large' {
    const { table } = this.#decoder;
    const { version } = table;
    const cached = this.#cache.find(bytes, start, end, version);
    if (cached !== undefined) return cached;
    const { fields, tooLarge } = this.#decoder.decode(bytes, start, end);
    if (tooLarge) return 'too large';
    const head = this.#parse(fields);
    if (head === undefined) return 'malformed';
    // A block that changes the table would not mean the same a second time.
    if (table.version === version) this.#cache.add(bytes, start, end, version, head);
    return head;
  }

  /** Decodes a block only for its effect on the HPACK table. @throws HpackError */
  skip(bytes: Buffer, start: number, end: number): void {
    this.#decoder.decode(bytes, start, end);
  }
}
