import { RpcError } from '@kontiki/daemon/grpc';
import type { Method, Status } from '@kontiki/grpc';
import {
  type AnyMethodDefinition,
  type DeepPartial,
  errors,
  type RequestOf,
  type ResponseOf,
  rpc,
} from '@kontiki/proto';
import { LargeResponse } from '../../../reads/large-response.js';
import type { LongEvents } from '../../../reads/long-events.js';
import {
  type CallMetadata,
  InProcessStreamCall,
  InProcessUnaryCall,
  type Outcome,
} from '../../calls/in-process-call.js';
import type { Call } from '../../service.js';
import type { AbandonedKeys } from './abandoned-keys.js';
import type { Waiters } from './waiters.js';

/** The method handlers by path. */
export type Methods = ReadonlyMap<string, Method>;

/** What all delegated calls of a server share. */
export interface Services {
  /** Not available before the server is created. */
  methods(): Methods;
  readonly longEvents: LongEvents;
  readonly abandonedKeys: AbandonedKeys;
  readonly waiters: Waiters;
}

const { GrpcCode } = errors;

/** A longer value is not held for a caller, since very many may wait for the same key. */
const MAX_WHOLE_BYTES = 16 * 1024;

export interface WatchedEvents extends Pick<rpc.WatchResponse, 'header' | 'events'> {
  /** False if the response was long: the values of its events are empty. */
  readonly hasValues: boolean;
}

/**
 * Calls from one service to another on behalf of the original caller. They pass the same checks as the caller's own
 * calls.
 */
export class DelegatedCalls {
  readonly #services: Services;
  readonly #caller: Call;
  readonly #cancelled: AbortController | undefined;

  /** @param options.outlive  do not cancel the calls when the caller disconnects */
  constructor(services: Services, caller: Call, options: { readonly outlive?: boolean } = {}) {
    this.#services = services;
    this.#caller = caller;
    if (options.outlive === true) return;
    this.#cancelled = new AbortController();
    caller.onCancel(() => this.cancel());
  }

  /** Cancels the open calls and all later ones, as if the caller had disconnected. */
  cancel(): void {
    this.#cancelled?.abort();
  }

  get isCancelled(): boolean {
    return this.#cancelled?.signal.aborted === true;
  }

  /** The same calls, but not cancelled when the caller disconnects. For cleaning up. */
  get detached(): DelegatedCalls {
    return new DelegatedCalls(this.#services, this.#caller, { outlive: true });
  }

  get abandonedKeys(): AbandonedKeys {
    return this.#services.abandonedKeys;
  }

  get waiters(): Waiters {
    return this.#services.waiters;
  }

  /** @throws RpcError */
  ask<M extends AnyMethodDefinition>(method: M, request: DeepPartial<RequestOf<M>>): Promise<ResponseOf<M>> {
    return this.#ask(method, request, false) as Promise<ResponseOf<M>>;
  }

  /** Like {@link ask}, but a long response is left to the caller, who must read it to its end or be cancelled. */
  askUnread<M extends AnyMethodDefinition>(
    method: M,
    request: DeepPartial<RequestOf<M>>,
  ): Promise<ResponseOf<M> | LargeResponse> {
    return this.#ask(method, request, true);
  }

  #ask<M extends AnyMethodDefinition>(
    { path, requestType, responseType }: M,
    request: DeepPartial<RequestOf<M>>,
    leavesLong: boolean,
  ): Promise<ResponseOf<M> | LargeResponse> {
    const message = requestType.encode(requestType.fromPartial(request)).finish();
    return new Promise((resolve, reject) => {
      const settle = (outcome: Outcome): void => {
        stopWaiting();
        // Copied, because the memory is reused.
        if (outcome instanceof Uint8Array) resolve(responseType.decode(outcome.slice()));
        else reject(failure(outcome));
      };
      const leave = (large: LargeResponse): void => {
        large.sent.then(stopWaiting, stopWaiting);
        resolve(large);
      };
      const call = leavesLong
        ? new InProcessUnaryCall({ ...this.#metadata(path), maxWholeBytes: MAX_WHOLE_BYTES }, message, settle, leave)
        : new InProcessUnaryCall(this.#metadata(path), message, settle);
      const stopWaiting = this.#onCancel(() => {
        call.cancel();
        reject(failure(CANCELLED));
      });
      const handler = this.#services.methods().get(path);
      if (handler?.kind === 'unary') handler.handle(call);
    });
  }

  /**
   * Watches ranges on one stream. Ends if the start revision has been compacted: the caller must read the current state
   * and watch from there.
   * @throws RpcError
   */
  async *watch(ranges: readonly DeepPartial<rpc.WatchCreateRequest>[]): AsyncGenerator<WatchedEvents, void, undefined> {
    const { path } = rpc.WatchDefinition.methods.watch;
    const requests = ranges.map((value) => {
      const request = rpc.WatchRequest.fromPartial({ requestUnion: { $case: 'createRequest', value } });
      return rpc.WatchRequest.encode(request).finish();
    });
    const call = new InProcessStreamCall(
      { ...this.#metadata(path), maxWholeBytes: MAX_WHOLE_BYTES },
      requests[Symbol.iterator](),
    );
    const stopWaiting = this.#onCancel(() => call.cancel());
    const handler = this.#services.methods().get(path);
    if (handler?.kind === 'stream') handler.open(call);
    try {
      for (;;) {
        const outcome = await call.next();
        if (outcome instanceof LargeResponse) {
          const events = await this.#services.longEvents.withoutValues(outcome);
          if ('code' in events) throw failure(events);
          yield { ...events, hasValues: false };
          continue;
        }
        if (!(outcome instanceof Uint8Array)) throw failure(outcome);
        const response = rpc.WatchResponse.decode(outcome);
        if (response.compactRevision > 0) return;
        if (response.canceled) throw new RpcError(GrpcCode.Unknown, response.cancelReason);
        yield { ...response, hasValues: true };
      }
    } finally {
      stopWaiting();
      call.cancel();
    }
  }

  #metadata(path: string): CallMetadata {
    const { peer, client, identity } = this.#caller;
    const metadata = { get: (name: string) => this.#caller.metadata(name) };
    return { path, origin: 'service', peer, client, identity, metadata, deadlineMs: Number.POSITIVE_INFINITY };
  }

  /** Calls `callback` when the caller disconnects. @returns removes the callback */
  #onCancel(callback: () => void): () => void {
    if (this.isCancelled) callback();
    this.#cancelled?.signal.addEventListener('abort', callback, { once: true });
    return () => this.#cancelled?.signal.removeEventListener('abort', callback);
  }
}

const CANCELLED: Status = { code: GrpcCode.Canceled, details: 'context canceled' };

/** As in etcd, the error of an inner call keeps its text but gets the code Unknown. */
function failure({ code, details }: Status): RpcError {
  return new RpcError(code === GrpcCode.Canceled ? code : GrpcCode.Unknown, details);
}
