import { fromEtcd, MvccError, type PackedRangeResult } from '@kontiki/mvcc';
import { PreencodedRangeResponse, rpc } from '@kontiki/proto';
import {
  checkDelete,
  checkPut,
  checkRange,
  checkTxn,
  fromProtoTxn,
  HeaderField,
  header,
  toProtoTxnResponse,
  toRangeOptions,
} from '@kontiki/rules';
import { type Clock, EMPTY, type Histogram, toLatin1 } from '@kontiki/std';
import { costOfPut, costOfTxn } from '../apply/quota.js';
import type { ResponseFields, Waiter } from '../apply/waiter.js';
import type { Reader } from '../consensus/read-barrier.js';
import { ServerError } from '../errors.js';
import type { Parts } from '../member-parts.js';
import { checkQuota } from './check-quota.js';
import { getFastPath } from './get-fast-path.js';
import { RangeMemory } from './range-memory.js';
import type { Pause, RangeScheduler } from './range-scheduler.js';
import { type RangeStreamOptions, streamRange } from './range-stream.js';
import { ResponseWithHeader } from './response-with-header.js';
import { type Handlers, type Service, service, type UnaryCall } from './service.js';
import { writeFastPaths } from './write-fast-paths.js';

const MAX_REVISION_DIGITS = 19;

export interface KvOptions {
  /** Limit for the compares, and for the operations of each branch. */
  readonly maxTxnOps: number;
  readonly clock: Clock;
  /** Decides when reads of several keys may use a time slice. */
  readonly scheduler: RangeScheduler;
  /** The limit of a range. Default: none. */
  readonly maxRangeBytes?: number;
  /** Responses that clients have not read. */
  readonly queuedBytes?: () => number;
  /** Duration of range reads, without the read barrier and without those of transactions. */
  rangeSeconds(success: boolean): Histogram;
}

export function kvService(
  member: Parts<'consensus' | 'store' | 'auth' | 'quota' | 'autopilot' | 'memory'>,
  options: KvOptions,
): Service {
  const headers = new HeaderField(member.consensus);
  const { clock, scheduler, rangeSeconds: seconds, maxRangeBytes: maxBytes = Number.POSITIVE_INFINITY } = options;
  const rangeMemory = new RangeMemory({
    maxBytes,
    queuedBytes: options.queuedBytes,
    hasRoom: () => member.memory?.admits('range') !== false,
  });
  const ranges: RangeDependencies = { member, headers, scheduler, rangeMemory, clock, seconds };
  const { put, txn } = writeFastPaths(member, (call) => new Operation(headers, call));
  const handlers: Handlers<rpc.KVDefinition> = {
    range(request, call) {
      if (!request.serializable && !member.consensus.servesClients) throw new ServerError('NotSupportedForLearner');
      checkRange(request);
      const range = new Range(ranges, request, call);
      if (request.serializable) range.read();
      else member.consensus.admit(range);
      return undefined;
    },

    rangeStream(stream) {
      return stream.receive((request) => streamRange(ranges, request, stream));
    },

    put(request, call) {
      checkQuota(member, costOfPut(request));
      checkPut(request);
      member.consensus.submit('put', call.message, new Operation(headers, call), call.by);
      return undefined;
    },

    deleteRange(request, call) {
      checkDelete(request);
      member.consensus.submit('deleteRange', call.message, new Operation(headers, call), call.by);
      return undefined;
    },

    txn(request, call) {
      checkQuota(member, costOfTxn(request), !precedesCompaction(request));
      checkTxn(request, options.maxTxnOps);
      if (isReadOnly(request)) return readTxn(ranges, request, call);
      member.consensus.submit('txn', call.message, new Operation(headers, call), call.by);
      return undefined;
    },

    async compact(request) {
      try {
        const reply = await member.consensus.compact(request);
        if (request.physical) await member.quota.unlessDiskFull(async () => reply.deleted);
        return { header: header(member.consensus, reply.header?.revision) };
      } catch (error) {
        // Another client has compacted the revision. With `physical` the response still waits until the data is
        // deleted.
        if (request.physical && error instanceof MvccError && error.code === 'COMPACTED')
          await member.quota.unlessDiskFull(() => member.store.compacted());
        throw error;
      }
    },
  };
  const range = getFastPath(ranges);
  // The fast path for transactions accepts one operation per branch, which a limit of 0 forbids.
  return service(rpc.KVDefinition, handlers, options.maxTxnOps > 0 ? { range, put, txn } : { range, put });
}

class RangeResponse extends PreencodedRangeResponse {
  readonly summary: { readonly count: number };

  constructor(header: Uint8Array, result: PackedRangeResult) {
    super(header, result);
    this.summary = { count: result.count };
  }
}

/** Dependencies of all range reads. */
interface RangeDependencies extends RangeStreamOptions {
  readonly rangeMemory: RangeMemory;
  readonly seconds: KvOptions['rangeSeconds'];
}

/**
 * One Range request. A single key is read as soon as the read barrier allows it. Larger ranges are scheduled, and read
 * in time slices.
 */
class Range implements Reader {
  readonly #ranges: RangeDependencies;
  readonly #request: rpc.RangeRequest;
  readonly #call: UnaryCall;
  #startedMs = 0;

  constructor(ranges: RangeDependencies, request: rpc.RangeRequest, call: UnaryCall) {
    this.#ranges = ranges;
    this.#request = request;
    this.#call = call;
  }

  read(): void {
    const { member, scheduler } = this.#ranges;
    if (this.#request.rangeEnd.length > 0) {
      return void scheduler.run(this.#call.client, (pause) => this.#readInSlices(pause));
    }
    this.#startedMs = member.consensus.nowMs();
    try {
      this.#call.reauthorize();
      const result = member.store.cached.rangeEncoded(
        fromEtcd(this.#request.key, EMPTY),
        toRangeOptions(this.#request),
      );
      if (result instanceof Promise) void this.#respondLater(() => result);
      else this.#respond(result);
    } catch (error) {
      this.#fail(error);
    }
  }

  async #readInSlices(pause: Pause): Promise<void> {
    if (this.#call.cancelled) return;
    this.#startedMs = this.#ranges.member.consensus.nowMs();
    const { key, rangeEnd } = this.#request;
    await this.#respondLater(() => {
      this.#call.reauthorize();
      const options = toRangeOptions(this.#request);
      const { member, rangeMemory } = this.#ranges;
      return rangeMemory.run(pause, (signal, countingPause) =>
        member.store.encoded.rangeInSlices(fromEtcd(key, rangeEnd), options, signal, countingPause),
      );
    });
  }

  async #respondLater(read: () => Promise<PackedRangeResult>): Promise<void> {
    try {
      const result = await read();
      // Permissions may have changed during the read.
      this.#call.reauthorize();
      this.#respond(result);
    } catch (error) {
      this.#fail(error);
    }
  }

  failed(error: unknown): void {
    this.#call.fail(error);
  }

  #respond(result: PackedRangeResult): void {
    const { headers, scheduler, rangeMemory } = this.#ranges;
    const { revision } = result;
    const response = new RangeResponse(headers.encode(revision), result);
    rangeMemory.checkResponse(response.byteLength);
    this.#measure(true);
    if (this.#request.rangeEnd.length > 0) scheduler.responded(this.#call.client, response.byteLength);
    this.#call.respond(response, revision);
  }

  #fail(error: unknown): void {
    this.#measure(false);
    this.#call.fail(error);
  }

  #measure(success: boolean): void {
    const { member, seconds } = this.#ranges;
    seconds(success).observe((member.consensus.nowMs() - this.#startedMs) / 1000);
  }
}

/** Responds to a call when its proposed operation is applied. */
class Operation implements Waiter {
  readonly #headers: HeaderField;
  readonly #call: UnaryCall;

  constructor(headers: HeaderField, call: UnaryCall) {
    this.#headers = headers;
    this.#call = call;
  }

  applied(revision: number, fields: ResponseFields): void {
    this.#call.respond(new ResponseWithHeader(this.#headers, this.#headers.shown(revision), fields), revision);
  }

  failed(error: unknown): void {
    this.#call.fail(error);
  }
}

async function readTxn(
  { member, rangeMemory }: RangeDependencies,
  request: rpc.TxnRequest,
  call: UnaryCall,
): Promise<rpc.TxnResponse> {
  if (!isSerializable(request)) await member.consensus.readBarrier();
  call.reauthorize();
  const response = toProtoTxnResponse(await member.store.cached.read(fromProtoTxn(request), rangeMemory.check));
  // The read may have waited for the disk.
  call.reauthorize();
  return { ...response, header: header(member.consensus, response.header?.revision) };
}

/** An API server of Kubernetes compacts only after it has written the revision to this key. Compacting frees memory. */
function precedesCompaction({ success, failure }: rpc.TxnRequest): boolean {
  const puts = [...success, ...failure].filter((op) => op.request?.$case !== 'requestRange');
  const put = puts.length === 1 && puts[0]!.request?.$case === 'requestPut' ? puts[0]!.request.value : undefined;
  return put !== undefined && put.value.length <= MAX_REVISION_DIGITS && toLatin1(put.key) === 'compact_rev_key';
}

/** As in etcd, a nested transaction is proposed even if it only reads. */
function isReadOnly(txn: rpc.TxnRequest): boolean {
  return [...txn.success, ...txn.failure].every((op) => op.request?.$case === 'requestRange');
}

/** As in etcd, a transaction without operations counts as serializable. */
function isSerializable(txn: rpc.TxnRequest): boolean {
  return [...txn.success, ...txn.failure].every(
    (op) => op.request?.$case === 'requestRange' && op.request.value.serializable,
  );
}
