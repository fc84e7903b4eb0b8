import { type AnyMethodDefinition, rpc } from '@kontiki/proto';
import { type Clock, formatDuration, type Logger } from '@kontiki/std';
import { deleteText, putText, rangeText, txnText } from './request-text.js';
import type { SlowestRequests } from './slowest-requests.js';

export interface SlowRequestLogOptions {
  /** Calls that take longer are logged. */
  readonly thresholdMs: number;
  /** Whether all other calls are logged, too, at level `debug`. */
  readonly logsAll?: boolean;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Also gets the slowest calls that are not slow enough for the log. */
  readonly slowest?: SlowestRequests;
}

/** A completed unary call. */
export interface CompletedCall {
  readonly method: AnyMethodDefinition;
  /** host:port of the client. */
  readonly remote: string;
  readonly tookMs: number;
  /** The decoded request. */
  readonly request: unknown;
  /** In bytes, as received. */
  readonly requestSize: number;
  /** In bytes; 0 for an error. */
  readonly responseSize: number;
  /** `undefined` for an error, and if the response is too long to be decoded. */
  readonly response: unknown;
}

/** Numbers of keys and bytes; -1 if etcd does not count them. */
interface Stats {
  readonly requestCount: number;
  readonly requestSize: number;
  readonly responseCount: number;
  readonly responseSize: number;
  readonly content: string;
}

const NOT_COUNTED: Stats = { requestCount: -1, requestSize: -1, responseCount: -1, responseSize: -1, content: '' };

/** Longer descriptions are cut. */
const MAX_CONTENT = 4096;

/** Limit for log lines, so that an overloaded member does not spend its time on logging. */
const MAX_PER_SECOND = 10;

/**
 * Logs slow unary requests as etcd's `request stats`, with keys but without values. If there are too many in one
 * second, the others are only counted. At log level `debug`, every request is logged.
 */
export class SlowRequestLog {
  readonly #thresholdMs: number;
  readonly #logsAll: boolean;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #slowest: SlowestRequests | undefined;
  /** Slow calls in the current second, which starts with the first one. */
  #slow = 0;

  constructor(options: SlowRequestLogOptions) {
    this.#thresholdMs = options.thresholdMs;
    this.#logsAll = options.logsAll === true;
    this.#clock = options.clock;
    this.#logger = options.logger;
    this.#slowest = options.slowest;
  }

  /** Counts a call if it was slow. @returns whether the caller must call {@link log} */
  shouldLog(tookMs: number): boolean {
    if (this.#logsAll) return true;
    if (tookMs <= this.#thresholdMs) return this.#slowest?.accepts(tookMs) === true;
    if (this.#slow === 0) this.#clock.after(1000, () => this.#endSecond());
    return ++this.#slow <= MAX_PER_SECOND;
  }

  #endSecond(): void {
    const omitted = this.#slow - MAX_PER_SECOND;
    this.#slow = 0;
    if (omitted > 0) this.#logger.warn('some slow requests were not logged', { omitted });
  }

  /** Never throws, because the response has been sent. */
  log(call: CompletedCall): void {
    try {
      this.#log(call);
    } catch (error) {
      this.#logger.error('failed to log a slow request', { 'response type': call.method.path, error });
    }
  }

  #log(call: CompletedCall): void {
    const { requestCount, requestSize, responseCount, responseSize, content: whole } = statsOf(call);
    const content = whole.length > MAX_CONTENT ? `${whole.slice(0, MAX_CONTENT)}...` : whole;
    const time = this.#clock.now() - call.tookMs;
    if (this.#slowest?.accepts(call.tookMs)) {
      const { tookMs, remote, method } = call;
      this.#slowest.add({ time, tookMs, method: method.path, remote, content });
    }
    const isSlow = call.tookMs > this.#thresholdMs;
    if (!isSlow && !this.#logsAll) return;
    this.#logger[isSlow ? 'warn' : 'debug']('request stats', {
      'start time': new Date(time).toISOString(),
      'time spent': formatDuration(call.tookMs),
      remote: call.remote,
      'response type': call.method.path,
      'request count': requestCount,
      'request size': requestSize,
      'response count': responseCount,
      'response size': responseSize,
      'request content': content,
    });
  }
}

function statsOf({ method, request, requestSize, responseSize, response }: CompletedCall): Stats {
  const counted = (requestCount: number, responseCount: number, content: string): Stats => ({
    requestCount,
    requestSize,
    responseCount,
    responseSize,
    content,
  });
  switch (method.path) {
    case '/etcdserverpb.KV/Range':
      return counted(
        0,
        (response as rpc.RangeResponse | undefined)?.count ?? 0,
        rangeText(request as rpc.RangeRequest),
      );
    case '/etcdserverpb.KV/Put':
      return counted(1, 0, putText(request as rpc.PutRequest));
    case '/etcdserverpb.KV/DeleteRange': {
      const deleted = (response as rpc.DeleteRangeResponse | undefined)?.deleted ?? 0;
      return counted(0, deleted, deleteText(request as rpc.DeleteRangeRequest));
    }
    case '/etcdserverpb.KV/Txn':
      return txnStats(request as rpc.TxnRequest, responseSize, response as rpc.TxnResponse | undefined);
    default:
      return NOT_COUNTED;
  }
}

/** Counts the operations of the executed branch. A failed transaction has none. */
function txnStats(request: rpc.TxnRequest, responseSize: number, response: rpc.TxnResponse | undefined): Stats {
  if (response === undefined) {
    // The response was too long to be decoded, so the executed branch is unknown.
    if (responseSize > 0) return { ...NOT_COUNTED, responseSize, content: txnText(request) };
    return { requestCount: 0, requestSize: 0, responseCount: 0, responseSize: 0, content: '' };
  }
  const taken = response.succeeded ? request.success : request.failure;
  return {
    requestCount: taken.length,
    requestSize: taken.reduce((sum, op) => sum + rpc.RequestOp.encode(op).finish().length, 0),
    responseCount: 0,
    responseSize,
    content: txnText(request),
  };
}
