import { ok } from 'node:assert/strict';
import { type Client, createClient } from '@kontiki/client';
import { rpc } from '@kontiki/proto';
import { VALUE_BYTES } from '../key-space.js';
import { largeRange, sendTransactions } from '../loads/large-keys.js';
import type { BenchServer } from '../server.js';
import type { Stage } from './part.js';

const KEY = Buffer.from('bare');
const PUT = rpc.PutRequest.encode(rpc.PutRequest.fromPartial({ key: KEY, value: Buffer.alloc(VALUE_BYTES) })).finish();
const GET = rpc.RangeRequest.encode(rpc.RangeRequest.fromPartial({ key: KEY })).finish();

/** Calls with prepared requests, whose responses are not decoded. */
export class BareCalls {
  readonly client: Client;

  constructor({ url }: BenchServer, stage: Stage) {
    this.client = createClient({ endpoints: url, timeout: '5m' });
    stage.defer(() => this.client.close());
  }

  put(): Promise<Uint8Array> {
    return this.#call('Put', PUT);
  }

  get(): Promise<Uint8Array> {
    return this.#call('Range', GET);
  }

  /** Reads all keys of `fillLarge` in one response. @throws Error if it is too short for so many */
  async range(keys: number, { keysOnly = false } = {}): Promise<void> {
    const request = rpc.RangeRequest.fromPartial({ ...largeRange(), keysOnly });
    const { length } = await this.#call('Range', rpc.RangeRequest.encode(request).finish());
    ok(length > keys * (keysOnly ? request.key.length : VALUE_BYTES), 'the range lacks keys');
  }

  /** Sends the requests of `largeTransactions`. The harness's client would take a third longer. */
  write(transactions: readonly Uint8Array[]): Promise<void> {
    return sendTransactions(transactions.values(), (request) => this.#call('Txn', request));
  }

  #call(method: string, request: Uint8Array): Promise<Uint8Array> {
    return this.client.call({ path: `/etcdserverpb.KV/${method}`, isRepeatable: false }, request);
  }
}
