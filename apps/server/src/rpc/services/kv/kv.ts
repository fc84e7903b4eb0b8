import { fromEtcd, MvccError } from '@kontiki/mvcc';
import { rpc } from '@kontiki/proto';
import {
  checkRange,
  checkTxn,
  fromProtoTxn,
  HeaderField,
  header,
  type KvOutcome,
  measureResponse,
  toRangeOptions,
  type WriteReply,
} from '@kontiki/rules';
import type { Histogram } from '@kontiki/std';
import { WriteAdmission, type WriteAdmissionOptions } from '../../../admission/write-admission.js';
import type { ResponseFields, Waiter } from '../../../apply/waiter.js';
import type { Reader } from '../../../consensus/read-barrier.js';
import { ServerError } from '../../../errors.js';
import type { Parts } from '../../../member-parts.js';
import type { PlannedResponse, PlanSender } from '../../../reads/plan-sender.js';
import type { RangeScheduler } from '../../../reads/range-scheduler.js';
import { ResponseWithHeader } from '../../response-with-header.js';
import { type FastPath, type Handlers, type Service, service, type UnaryCall } from '../../service.js';
import { getFastPath } from './get-fast-path.js';
import { shortenOverlongTxn } from './overlong-txn.js';
import { type RangeStreamOptions, streamRange } from './range-stream.js';
import { writeFastPaths } from './write-fast-paths.js';

export interface KvOptions extends WriteAdmissionOptions {
  /** Decides when reads of several keys may use a time slice. */
  readonly scheduler: RangeScheduler;
  readonly plans: PlanSender;
  /** Duration of range reads, without the read barrier and without those of transactions. */
  rangeSeconds(success: boolean): Histogram;
}

export function kvService(
  member: Parts<'consensus' | 'store' | 'auth' | 'quota' | 'autopilot' | 'memory' | 'leases' | 'membership' | 'alarms'>,
  options: KvOptions,
): Service {
  const headers = new HeaderField(member.consensus);
  const { scheduler, plans, rangeSeconds: seconds } = options;
  const ranges: RangeDependencies = { member, headers, scheduler, plans, seconds };
  const admission = new WriteAdmission(member, options);
  const { put, txn: simpleTxn } = writeFastPaths(admission, (call) => new Operation(ranges, call));
  const txn: FastPath = { ...simpleTxn, shorten: (message) => shortenOverlongTxn(message, options.maxTxnOps) };
  const untilCompacted = (own?: Promise<unknown>): Promise<void> =>
    member.quota.unlessDiskFull(() => {
      // Waiting for all compactions also ends their rests.
      const all = member.store.compacted();
      return plans.holds.awaitCompaction(own ?? all);
    });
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

    put: (request, call) => void admission.put(request, call, new Operation(ranges, call)),

    deleteRange: (request, call) => void admission.deleteRange(request, call, new Operation(ranges, call)),

    txn(request, call) {
      if (!isReadOnly(request)) return void admission.txn(request, call, new Operation(ranges, call));
      checkTxn(request, options.maxTxnOps);
      readTxn(ranges, request, call).catch((error) => call.fail(error));
      return undefined;
    },

    async compact(request, call) {
      try {
        const reply = await member.consensus.compact(request, call);
        if (request.physical) await untilCompacted(reply.deleted);
        return { header: header(member.consensus, reply.header?.revision) };
      } catch (error) {
        // Another client has compacted the revision. With `physical` the response still waits until the data is
        // deleted.
        if (request.physical && error instanceof MvccError && error.code === 'COMPACTED') await untilCompacted();
        throw error;
      }
    },
  };
  const get = getFastPath(ranges);
  const range: FastPath = {
    ...get,
    // It responds with whole values.
    handle: (call) =>
      call.maxWholeBytes === undefined
        ? get.handle(call)
        : void handlers.range!(rpc.RangeRequest.decode(call.message), call),
  };
  // The fast path for transactions accepts one operation per branch, which a limit of 0 forbids.
  return service(rpc.KVDefinition, handlers, options.maxTxnOps > 0 ? { range, put, txn } : { range, put });
}

/** Dependencies of all range reads. */
interface RangeDependencies extends RangeStreamOptions {
  readonly member: Parts<'consensus' | 'store' | 'auth' | 'memory'>;
  readonly plans: PlanSender;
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
    const { scheduler, plans } = this.#ranges;
    const call = this.#call;
    if (this.#request.rangeEnd.length === 0) {
      const response = this.#plan();
      return response && plans.respond(call, response);
    }
    void scheduler.run(call.client, async (pause) => {
      const response = call.cancelled ? undefined : this.#plan();
      if (response !== undefined) await plans.respondInTurn(call, response, pause);
    });
  }

  /** @returns `undefined` if the call has failed, or is read again later */
  #plan(): PlannedResponse | undefined {
    const { store, consensus } = this.#ranges.member;
    const call = this.#call;
    // It must not wait in its turn of the scheduler, which the responses in progress need.
    if (store.paused !== undefined) return void store.paused.then(() => this.read());
    this.#startedMs = consensus.nowMs();
    try {
      call.reauthorize();
      const read = store.planned.range(
        fromEtcd(this.#request.key, this.#request.rangeEnd),
        toRangeOptions(this.#request),
      );
      const { revision } = store;
      const response = planResponse(this.#ranges, call, { kind: 'range', revision, read }, revision, read.revision);
      response.onMeasured = () => {
        // Permissions may have changed during the read.
        call.reauthorize();
        this.#measure(true);
      };
      response.onFailed = () => this.#measure(false);
      return response;
    } catch (error) {
      this.#measure(false);
      call.fail(error);
      return undefined;
    }
  }

  failed(error: unknown): void {
    this.#call.fail(error);
  }

  #measure(success: boolean): void {
    const { member, seconds } = this.#ranges;
    seconds(success).observe((member.consensus.nowMs() - this.#startedMs) / 1000);
  }
}

/** Responds to a call when its proposed operation is applied. */
class Operation implements Waiter {
  readonly #ranges: RangeDependencies;
  readonly #call: UnaryCall;

  constructor(ranges: RangeDependencies, call: UnaryCall) {
    this.#ranges = ranges;
    this.#call = call;
  }

  get isCancelled(): boolean {
    return this.#call.cancelled;
  }

  applied(revision: number, result: ResponseFields | WriteReply): void {
    const { headers, plans } = this.#ranges;
    this.#call.executed?.(revision, result);
    if ('outcome' in result)
      plans.respond(
        this.#call,
        planResponse(this.#ranges, this.#call, result.outcome, revision, result.oldestRevision),
      );
    else this.#call.respond(new ResponseWithHeader(headers, headers.shown(revision), result), revision);
  }

  failed(error: unknown): void {
    this.#call.fail(error);
  }
}

/** Must be called in the synchronous code that has planned the outcome. */
function planResponse(
  { member, headers, plans }: RangeDependencies,
  call: UnaryCall,
  outcome: KvOutcome,
  revision: number,
  oldestRevision: number,
): PlannedResponse {
  const reader = member.store.planned.reader(oldestRevision);
  const { maxWholeBytes: ofMember, fillsCaches } = plans.limits;
  const maxWholeBytes = Math.min(ofMember, call.maxWholeBytes ?? ofMember);
  const options = { reader, header: headers.encode(revision), maxWholeBytes, fillsCaches };
  return { reader, revision, measurement: measureResponse(outcome, options) };
}

async function readTxn(ranges: RangeDependencies, request: rpc.TxnRequest, call: UnaryCall): Promise<void> {
  const { member, plans } = ranges;
  if (!isSerializable(request)) await member.consensus.readBarrier();
  call.reauthorize();
  await member.store.planned.read(fromProtoTxn(request), ({ succeeded, results, revision, oldestRevision }) => {
    const outcome: KvOutcome = { kind: 'txn', succeeded, results };
    const response = planResponse(ranges, call, outcome, revision, oldestRevision);
    // The read may have waited for the disk.
    response.onMeasured = () => {
      call.reauthorize();
      call.executed?.(revision, { outcome });
    };
    plans.respond(call, response);
  });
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
