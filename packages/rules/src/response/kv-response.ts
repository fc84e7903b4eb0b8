/*
 * The responses of the KV service, from plans of the store. One pass finds their length. If they are small, that pass
 * reads the entries; otherwise they are read while they are sent.
 */
import type { MeasuredRange, OpOutcome, PlanReader, RangeItem, Selection, Steps } from '@kontiki/mvcc';
import {
  bytesFieldBytes,
  numberFieldBytes,
  PreencodedRangeResponse,
  putBytesField,
  putFieldHead,
} from '@kontiki/proto';
import {
  DeleteRangeResponseTag,
  PutResponseTag,
  RangeResponseTag,
  ResponseHeaderTag,
  ResponseOpTag,
  TxnResponseTag,
} from '@kontiki/proto/tags';
import { EMPTY } from '@kontiki/std';
import {
  type ChunkWriter,
  type Piece,
  PlannedMessage,
  type StoredFields,
  type WholeMessage,
} from './planned-message.js';

/** What a request has read and changed: one operation, or the transaction with its operations. */
export type KvOutcome = OpOutcome<Selection>;

export interface KvResponseOptions {
  readonly reader: PlanReader;
  /** The encoded header, with tag and length. */
  readonly header: Uint8Array;
  /** A response with more bytes of entries is not kept in memory. */
  readonly maxWholeBytes: number;
  /** Whether the caches of the store may be filled. Default true. */
  readonly fillsCaches?: boolean;
}

const OP_TAGS = {
  range: ResponseOpTag.responseRange,
  put: ResponseOpTag.responsePut,
  delete: ResponseOpTag.responseDeleteRange,
  txn: ResponseOpTag.responseTxn,
} as const;

/** Measures the response to a request. Throws `CORRUPT`. */
export function* measureResponse(outcome: KvOutcome, options: KvResponseOptions): Steps<WholeMessage | PlannedMessage> {
  const builder = new ResponseBuilder(options, countRanges(outcome), getsOf(outcome));
  const summary = yield* builder.add(outcome);
  const { parts, byteLength, isWhole } = builder;
  if (!isWhole)
    return new PlannedMessage(
      parts.map((part) => toPiece(part, options.reader, options.fillsCaches === false ? undefined : byteLength)),
      summary,
    );
  if (outcome.kind !== 'range') return new WholeResponse(parts, byteLength, summary);
  const { kvs, more, count } = (parts[1] as Entries).measured;
  return new WholeRangeResponse(options.header, { kvs: kvs!, more, count });
}

/** Single keys do not count. */
function countRanges(outcome: KvOutcome): number {
  if (outcome.kind === 'txn') return outcome.results.reduce((sum, result) => sum + countRanges(result), 0);
  return outcome.kind === 'range' && !outcome.read.range.single ? 1 : 0;
}

/** The single keys whose current or previous values are returned. */
function getsOf(outcome: KvOutcome, gets: Selection[] = []): readonly Selection[] {
  if (outcome.kind === 'txn') {
    for (const result of outcome.results) getsOf(result, gets);
    return gets;
  }
  const selection = outcome.kind === 'range' ? outcome.read : outcome.previous;
  if (selection?.range.single && !selection.plan.keysOnly && !selection.plan.countOnly) gets.push(selection);
  return gets;
}

/** Encoded bytes; a number or the length of a message, with its tag; or the entries of a read. */
type Part = Uint8Array | FieldHead | Entries;

interface FieldHead {
  readonly tag: number;
  value: number;
}

interface Entries {
  readonly tag: number;
  readonly selection: Selection;
  readonly measured: MeasuredRange;
}

class ResponseBuilder {
  readonly parts: Part[];
  byteLength: number;
  /** Of the entries. */
  heldBytes = 0;
  readonly #options: KvResponseOptions;
  readonly #ranges: number;
  readonly #gets: readonly Selection[];

  constructor(options: KvResponseOptions, ranges: number, gets: readonly Selection[]) {
    this.parts = [options.header];
    this.byteLength = options.header.length;
    this.#options = options;
    this.#ranges = ranges;
    this.#gets = gets;
  }

  get isWhole(): boolean {
    return this.heldBytes <= this.#options.maxWholeBytes;
  }

  /** Adds the fields of a response, after its header. @returns the response without its entries, for logs */
  *add(outcome: KvOutcome): Steps<object> {
    switch (outcome.kind) {
      case 'range': {
        const { more, count } = yield* this.#entries(RangeResponseTag.kvs, outcome.read);
        this.#number(RangeResponseTag.more, more ? 1 : 0);
        this.#number(RangeResponseTag.count, count);
        return { count };
      }
      case 'put':
        if (outcome.previous !== undefined) yield* this.#entries(PutResponseTag.prevKv, outcome.previous);
        return {};
      case 'delete':
        this.#number(DeleteRangeResponseTag.deleted, outcome.deleted);
        if (outcome.previous !== undefined) yield* this.#entries(DeleteRangeResponseTag.prevKvs, outcome.previous);
        return { deleted: outcome.deleted };
      case 'txn': {
        this.#number(TxnResponseTag.succeeded, outcome.succeeded ? 1 : 0);
        const responses: object[] = [];
        for (const result of outcome.results) {
          const outer: FieldHead = { tag: TxnResponseTag.responses, value: 0 };
          const inner: FieldHead = { tag: OP_TAGS[result.kind], value: 0 };
          this.parts.push(outer, inner);
          const start = this.byteLength;
          this.#innerHeader(result);
          responses.push({ response: { $case: ResponseOpTag[inner.tag], value: yield* this.add(result) } });
          inner.value = this.byteLength - start;
          outer.value = bytesFieldBytes(inner.value);
          this.byteLength = start + bytesFieldBytes(outer.value);
        }
        return { succeeded: outcome.succeeded, responses };
      }
    }
  }

  /** As in etcd, inner responses have a header with only the revision, and nested transactions an empty one. */
  #innerHeader(outcome: KvOutcome): void {
    const revision = outcome.kind === 'txn' ? 0 : outcome.revision;
    this.parts.push({ tag: TxnResponseTag.header, value: numberFieldBytes(revision) });
    this.byteLength += bytesFieldBytes(0);
    this.#number(ResponseHeaderTag.revision, revision);
  }

  #number(tag: number, value: number): void {
    if (value > 0) this.parts.push({ tag, value });
    this.byteLength += numberFieldBytes(value);
  }

  *#entries(tag: number, selection: Selection): Steps<MeasuredRange> {
    const { reader, maxWholeBytes: maxHeldBytes, fillsCaches } = this.#options;
    const measured = yield* reader.measure(selection, {
      packs: tag === RangeResponseTag.kvs,
      held: this,
      maxHeldBytes,
      ranges: Math.max(1, this.#ranges),
      gets: this.#gets,
      // The values of a deleted range are hardly read again.
      fillsCaches: tag === DeleteRangeResponseTag.prevKvs && !selection.range.single ? false : fillsCaches,
    });
    this.parts.push({ tag, selection, measured });
    this.byteLength += measured.byteLength;
    return measured;
  }
}

function toPiece(part: Part, reader: PlanReader, responseBytes: number | undefined): Piece {
  if (part instanceof Uint8Array) return part;
  if ('value' in part) {
    const bytes = new Uint8Array(bytesFieldBytes(part.value) - part.value);
    putFieldHead(bytes, 0, part.tag, part.value);
    return bytes;
  }
  const { tag, selection } = part;
  const { byteLength } = part.measured;
  if (byteLength === 0) return EMPTY;
  const fields: StoredFields<RangeItem> = {
    byteLength,
    open: () =>
      reader.entries(selection, tag === RangeResponseTag.kvs ? { packs: true, responseBytes } : { packs: false }),
    encode: (item, chunk: ChunkWriter) =>
      item instanceof Uint8Array ? chunk.field(tag, item) : chunk.bytes(item.fields),
  };
  return fields;
}

class WholeRangeResponse extends PreencodedRangeResponse {
  readonly summary: { readonly count: number };

  constructor(header: Uint8Array, range: { kvs: readonly RangeItem[]; more: boolean; count: number }) {
    super(header, range);
    this.summary = { count: range.count };
  }
}

class WholeResponse implements WholeMessage {
  readonly byteLength: number;
  readonly summary: object;
  readonly #parts: readonly Part[];

  constructor(parts: readonly Part[], byteLength: number, summary: object) {
    this.#parts = parts;
    this.byteLength = byteLength;
    this.summary = summary;
  }

  writeTo(into: Uint8Array, start: number): void {
    let at = start;
    const put = (bytes: Uint8Array): number => {
      into.set(bytes, at);
      return at + bytes.length;
    };
    for (const part of this.#parts) {
      if (part instanceof Uint8Array) at = put(part);
      else if ('value' in part) at = putFieldHead(into, at, part.tag, part.value);
      else {
        for (const kv of part.measured.kvs!)
          at = kv instanceof Uint8Array ? putBytesField(into, at, part.tag, kv) : put(kv.fields);
      }
    }
  }
}
