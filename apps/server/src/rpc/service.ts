/** The interface between services and transports: a service is a set of handlers for decoded messages. */
import type { Identity } from '@kontiki/auth';
import type { MessageSource } from '@kontiki/grpc';
import type { AnyMethodDefinition, RequestOf, ResponseOf, ServiceDefinition } from '@kontiki/proto';
import type { Caller, EncodedParts } from '@kontiki/rules';
import type { CallAuthorization } from '../admission/authorization.js';
import type { Origin } from '../availability/decide.js';
import type { OutgoingMessage } from '../reads/calls.js';

export type { OutgoingMessage };

/** A call as its handler sees it. */
export interface Call {
  readonly origin: Origin;
  /** First value of a metadata key, which must be in lower case. */
  metadata(key: string): string | undefined;
  /** Common name of the verified client certificate of the connection. */
  readonly identity: string | undefined;
  /** Address of the client: host:port, or the path of a Unix socket. */
  readonly peer: string;
  /** Equal (`===`) for all calls of a connection. */
  readonly client: unknown;
  /** Longer responses should come from a source, because the transport needs several times their size. Absent: it does not. */
  readonly maxWholeBytes?: number | undefined;
  /** True if the client has cancelled the call, its deadline is exceeded, or the connection is closed. */
  readonly cancelled: boolean;
  /** Calls `callback` once when `cancelled` becomes true; immediately if it is. */
  onCancel(callback: () => void): void;
  /** Only in a streaming call. */
  readonly stream: StreamControl | undefined;
}

/** Control of a stream by other code than its handler. */
export interface StreamControl {
  /** Ends the stream with the status of an error. Its handler sees it cancelled. */
  end(error: unknown): void;
  /** Calls `callback` once when the stream has ended. */
  onEnd(callback: () => void): void;
}

/** A call with one request and one response. */
export interface UnaryCall extends Call {
  /** The monotonic time at which the client gives up. */
  readonly deadlineMs?: number;
  /** The encoded request. Must not be kept after the call has ended. */
  readonly message: Uint8Array;
  /** Of a traced write: the encoded field that is appended to its request in the log. */
  readonly traceField?: Uint8Array | undefined;
  /** Monotonic time of the arrival. */
  readonly startedMs: number;
  /** The authenticated caller; `undefined` while authentication is disabled. */
  readonly by: Identity | undefined;
  /** Checks the permissions again. Must be called before results are sent that took time. @throws AuthError */
  reauthorize(): void;
  /** Authenticates and authorizes the call from the start, after a read barrier. @throws AuthError */
  admitAgain(): Promise<void>;
  /**
   * Sends the response. A handler that returns undefined must call `respond` or `fail` once.
   * @param revision  in the header of the response
   */
  respond(response: OutgoingMessage, revision: number): void;
  /** Like {@link respond}, as the client reads. `fail` may be called meanwhile. Resolves when the source is not used any more. */
  respondFrom(response: MessageSource & Pick<OutgoingMessage, 'summary'>, revision: number): Promise<void>;
  /** @param error  converted to a status as if the handler had thrown it */
  fail(error: unknown): void;
  /**
   * Lets other long requests in while the handler waits. It must keep nothing of its request.
   * @param summary  replaces the decoded request, for the logs
   */
  releaseRequest(summary: unknown): void;
  /**
   * Records the effect of the request in the audit log at once, whatever becomes of the response.
   * @param result  as the state machine has returned it
   */
  executed?(revision: number, result: object): void;
  /** Like {@link releaseRequest}, but `message` becomes a copy. The handler must limit the memory of such calls. */
  detachRequest(): void;
}

/** A streaming call. */
export interface StreamCall<Request, Response> extends Call {
  /**
   * Calls `handle` for each request, the next time when the returned promise is fulfilled. Can be called once.
   * @returns resolves when the client half-closes or the call is cancelled. Rejects with the error of `handle`, or if a
   *   request is invalid
   */
  receive(handle: (request: Request) => void | Promise<void>): Promise<void>;
  /** For the authorization of single messages. */
  readonly admission: CallAuthorization;
  /** @returns false if the client reads too slowly: wait for {@link drained} before the next response */
  write(response: Response | EncodedParts): boolean;
  /** {@link write} for a response that is encoded immediately, so that its data can be reused. */
  writeWith(response: OutgoingMessage): boolean;
  /** Sends a response as the client reads it; nothing else may be written meanwhile. @returns false if the call has ended before */
  writeFrom(response: MessageSource): Promise<boolean>;
  /** Resolves when the next response can be written, or the call is cancelled. */
  drained(): Promise<void>;
}

/** Returns the response, or `undefined` if it calls `respond` or `fail` of the call. */
export type UnaryHandler<Request, Response> = (
  request: Request,
  call: UnaryCall,
) => Promise<Response> | Response | undefined;
/** The stream ends with OK when the promise resolves, and with the status of the error when it rejects. */
export type StreamHandler<Request, Response> = (stream: StreamCall<Request, Response>) => Promise<void>;

export type HandlerOf<Method extends AnyMethodDefinition> = true extends
  | Method['requestStream']
  | Method['responseStream']
  ? StreamHandler<RequestOf<Method>, ResponseOf<Method>>
  : UnaryHandler<RequestOf<Method>, ResponseOf<Method>>;

/**
 * The handlers of a service by the names in its definition. Methods without a handler respond with Unimplemented.
 */
export type Handlers<Definition extends ServiceDefinition> = {
  readonly [Name in keyof Definition['methods']]?: HandlerOf<Definition['methods'][Name]>;
};

/** Handles calls on the encoded request, with the same result as the regular handler. */
export interface FastPath {
  /** @returns false if the request must be decoded for the regular handler */
  matches(message: Uint8Array): boolean;
  /** The access rule of the method, for any message that {@link matches}. @throws AuthError */
  readonly rule: (caller: Caller, message: Uint8Array) => void;
  /** Handles the call whose message was passed to {@link matches} last, and which was just admitted. Throws as a handler does. */
  handle(call: UnaryCall): void;
  /** For a message that does not match: what is decoded in its place. Must have the same result. */
  shorten?(message: Uint8Array): Uint8Array;
}

export interface Service {
  readonly definition: ServiceDefinition;
  readonly handlers: Readonly<Record<string, UnaryHandler<never, unknown> | StreamHandler<never, unknown> | undefined>>;
  readonly fastPaths: Readonly<Record<string, FastPath | undefined>>;
}

/** Combines a definition with its handlers. The compiler checks the type of each handler. */
export function service<Definition extends ServiceDefinition>(
  definition: Definition,
  handlers: Handlers<Definition>,
  fastPaths: { readonly [Name in keyof Definition['methods']]?: FastPath } = {},
): Service {
  return { definition, handlers: handlers as Service['handlers'], fastPaths };
}
