import { BinaryReader, BinaryWriter } from '@kontiki/proto';
import { RequestOpTag, TxnRequestTag, TxnResponseTag } from '@kontiki/proto/tags';
import { canceled } from '../async/cancellation.js';
import { Fifo } from '../async/fifo.js';
import type { CallExecutor, Method } from '../calls/call-executor.js';
import { isTransient } from '../error-table.js';
import type { Key, WireRange } from '../values/key.js';
import { readRevision } from '../wire/header.js';
import { writeRange } from '../wire/range-request.js';
import type { Page, Reader } from '../wire/reader.js';

/** How to read the current state of a watch's range. */
export interface StateSource {
  readonly span: WireRange;
  readonly values: Reader<unknown, Key>;
  /** Whether the values are left out. */
  readonly keysOnly: boolean;
  /** Lists the range. */
  readonly relist: (signal: AbortSignal) => Promise<Page<unknown, Key>>;
}

/** One of the callbacks is called once, and must not throw. */
export interface StateRead {
  readonly source: StateSource;
  readonly signal: AbortSignal;
  resolve(page: Page<unknown, Key>): void;
  reject(error: unknown): void;
}

const TXN: Method = { path: '/etcdserverpb.KV/Txn', isRepeatable: true, hasRevision: true, isLinearizable: true };
/** The default of `--max-txn-ops`. */
const MAX_KEYS_PER_TXN = 128;
const MAX_CONCURRENT_LISTS = 64;

/**
 * The reads with which the watches of a client catch up. After a reconnect all of them read at once, so the number of
 * concurrent requests is limited: renewals of leases use the same connection and the same event loop. Single keys
 * without values, such as those of locks, share a transaction.
 */
export class StateReads {
  readonly #calls: CallExecutor;
  readonly #keys: Fifo<StateRead> = new Fifo();
  readonly #lists: Fifo<StateRead> = new Fifo();
  #isReadingKeys = false;
  #runningLists = 0;

  constructor(calls: CallExecutor) {
    this.#calls = calls;
  }

  /** Makes a linearizable read that starts after this call. */
  add(read: StateRead): void {
    const { keysOnly, span } = read.source;
    if (!keysOnly || span.end !== undefined) return this.#list(read);
    this.#keys.push(read);
    if (!this.#isReadingKeys) void this.#readKeys();
  }

  #list(read: StateRead): void {
    this.#lists.push(read);
    if (this.#runningLists < MAX_CONCURRENT_LISTS) void this.#runLists();
  }

  async #runLists(): Promise<void> {
    this.#runningLists++;
    for (let read = this.#lists.shift(); read !== undefined; read = this.#lists.shift()) {
      await read.source.relist(read.signal).then(read.resolve.bind(read), read.reject.bind(read));
    }
    this.#runningLists--;
  }

  async #readKeys(): Promise<void> {
    this.#isReadingKeys = true;
    while (this.#keys.size > 0) {
      const reads: StateRead[] = [];
      while (reads.length < MAX_KEYS_PER_TXN && this.#keys.size > 0) {
        const read = this.#keys.shift()!;
        if (read.signal.aborted) read.reject(canceled(read.signal));
        else reads.push(read);
      }
      if (reads.length > 0) await this.#readTogether(reads);
    }
    this.#isReadingKeys = false;
  }

  /** Settles each read, or passes it on to be read alone. */
  async #readTogether(reads: readonly StateRead[]): Promise<void> {
    let pages: readonly Page<unknown, Key>[];
    try {
      pages = decodePages(await this.#calls.unary(TXN, encodeTxn(reads)), reads);
    } catch (error) {
      // The server may allow fewer operations, or deny one of the keys. That must not fail the other watches.
      for (const read of reads) {
        if (isTransient(error)) read.reject(error);
        else this.#list(read);
      }
      return;
    }
    for (let i = 0; i < reads.length; i++) reads[i]!.resolve(pages[i]!);
  }
}

function encodeTxn(reads: readonly StateRead[]): Uint8Array {
  const writer = new BinaryWriter();
  for (const { source } of reads) {
    writer.tag(TxnRequestTag.success).fork().tag(RequestOpTag.requestRange).fork();
    writeRange(writer, source.span, { as: 'none' });
    writer.join().join();
  }
  return writer.finish();
}

/** @throws unless the response has a result for each read */
function decodePages(message: Uint8Array, reads: readonly StateRead[]): readonly Page<unknown, Key>[] {
  const reader = new BinaryReader(message);
  const results: Page<unknown, Key>[] = [];
  let revision = 0;
  while (reader.pos < reader.end) {
    const tag = reader.tag();
    if (tag === TxnResponseTag.header) revision = readRevision(reader);
    else if (tag === TxnResponseTag.responses) {
      const outer = reader.enter(reader.length());
      // The tag of a range response.
      reader.tag();
      results.push(reads[results.length]!.source.values.range(reader, reader.length()));
      reader.leave(outer);
    } else reader.skip(tag);
  }
  if (results.length < reads.length) throw new RangeError('the response lacks results');
  return results.map(({ kvs, count, more }) => ({ kvs, count, more, revision }));
}
