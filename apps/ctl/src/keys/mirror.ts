import type { KeyEvent } from '@kontiki/client';
import { type DeepPartial, type kv, rpc } from '@kontiki/proto';
import { isRefusal } from '@kontiki/transfer';
import { pagesOf } from '../session/pages.js';
import type { Session } from '../session/session.js';

const { methods } = rpc.KVDefinition;
type Operation = DeepPartial<rpc.RequestOp>;

/** A larger transaction would delay the other clients of the destination, and gain little. */
const MAX_BATCH_BYTES = 256 * 1024;

/** Keys of one cluster that are kept the same in another. */
export class Mirror {
  /** Keys and changes written so far. */
  count = 0;
  readonly #source: Session;
  readonly #destination: Session;
  readonly #prefix: Uint8Array;
  readonly #newPrefix: Uint8Array;
  readonly #maxOps: number;
  /** The keys in a transaction of the first copy. Fewer after the destination has refused one. */
  #batchKeys: number;

  constructor(source: Session, destination: Session, prefix: Uint8Array, newPrefix: Uint8Array, maxOps: number) {
    this.#source = source;
    this.#destination = destination;
    this.#prefix = prefix;
    this.#newPrefix = newPrefix;
    this.#maxOps = maxOps;
    this.#batchKeys = maxOps;
  }

  /** Copies every key as of one revision. @param revision  0 for the current one. @returns that revision */
  async copy(revision = 0): Promise<number> {
    let copied = revision;
    for await (const page of pagesOf(this.#source, this.#prefix, { revision })) {
      copied = page.revision;
      for (let at = 0; at < page.kvs.length;) at += await this.#putFirst(page.kvs.slice(at, at + this.#batchKeys));
    }
    return copied;
  }

  /** Writes as many of the pairs as fit into a transaction. @returns how many; 0 if it has to be a smaller one */
  async #putFirst(pairs: readonly kv.KeyValue[]): Promise<number> {
    const puts: { readonly key: Uint8Array; readonly value: Uint8Array }[] = [];
    let bytes = 0;
    for (const { key, value } of pairs) {
      bytes += key.length + value.length;
      if (bytes > MAX_BATCH_BYTES && puts.length > 0) break;
      puts.push({ key: this.#renamed(key), value });
    }
    // A value near the request limit fits only into a plain put.
    if (puts.length === 1) await this.#destination.call(methods.put, puts[0]!);
    else {
      try {
        const success = puts.map((value): Operation => ({ request: { $case: 'requestPut', value } }));
        await this.#destination.call(methods.txn, { success });
      } catch (error) {
        // Any other request may still be applied, and would then overwrite later changes.
        if (!isRefusal((error as Error).message)) throw error;
        this.#batchKeys = puts.length >> 1;
        return 0;
      }
    }
    this.count += puts.length;
    return puts.length;
  }

  /** Repeats every change from a revision on. */
  async follow(from: number): Promise<void> {
    const keys = this.#source.client.namespace('', { keys: 'bytes' });
    const target = this.#prefix.length === 0 ? { start: Uint8Array.of(0) } : { prefix: this.#prefix };
    for await (const { events } of keys.watch(target, { from, as: 'bytes' }).batches()) {
      for (let at = 0; at < events.length; at += this.#maxOps) {
        const success = events.slice(at, at + this.#maxOps).map((event) => this.#operation(event));
        await this.#destination.call(methods.txn, { success });
        this.count += success.length;
      }
    }
  }

  #operation(event: KeyEvent<Uint8Array, Uint8Array>): Operation {
    const key = this.#renamed(event.key);
    if (event.type === 'delete') return { request: { $case: 'requestDeleteRange', value: { key } } };
    return { request: { $case: 'requestPut', value: { key, value: event.kv.value } } };
  }

  #renamed(key: Uint8Array): Uint8Array {
    return Buffer.concat([this.#newPrefix, key.subarray(this.#prefix.length)]);
  }
}
