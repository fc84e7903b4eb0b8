import type { AuthState } from '@kontiki/auth';
import type { MvccStore } from '@kontiki/mvcc';
import type { errors, rpc } from '@kontiki/proto';
import type { Clock, Counter, Histogram, Random, Synchronous } from '@kontiki/std';
import type { AccessRule } from '../access-rules.js';
import type { EncodedParts } from '../encoded-parts.js';
import type { HeaderSource } from '../header.js';
import type { WholeMessage } from '../response/planned-message.js';
import type { BatchSplitter } from './batch-splitter.js';
import type { PlannedResponses } from './planned-responses.js';
import type { WatchIdTable } from './watch-id-table.js';
import type { WatchResponseEncoder } from './watch-response-encoder.js';

/** The member whose store is watched. */
export interface WatchSource extends HeaderSource {
  readonly store: MvccStore;
  readonly auth: Pick<AuthState, 'enabled' | 'onChange'>;
}

/** The port for the stream of one client. */
export interface WatchStream {
  /** Must call back once, when the client has disconnected. */
  onCancel(callback: () => void): void;
  /** Must pass each request to `take`, and wait for its promise before the next one. Must reject with the error of `take`. */
  receive(take: (request: rpc.WatchRequest) => void | Promise<void>): Promise<void>;
  /** Authorization of the client: for new requests and, synchronously, for continuing ones. Both throw AuthError. */
  readonly admission: {
    /** The caller, if it is known and `mustStill` depends on no other user. Changes of other users then cause no check. */
    readonly by?: { readonly user: string } | undefined;
    admit<Request>(rule: AccessRule<Request>, request: Request): Promise<void>;
    mustStill<Request>(rule: AccessRule<Request>, request: Request): Synchronous<void>;
  };
  /** @returns false if the send buffer is full: wait for {@link drained} before the next response */
  write(response: rpc.WatchResponse | EncodedParts): boolean;
  /** Like {@link write}, for a response that copies itself into the send buffer. Optional: it saves a copy. */
  writeWith?(response: { readonly byteLength: number; writeTo(into: Uint8Array, at: number): void }): boolean;
  /**
   * Like {@link write} or {@link writeWith}, for `count` responses, each after its gRPC prefix of five bytes. Must not
   * change the bytes, which other streams get too. Optional: it saves a call for each response.
   */
  writeFramed?(responses: Uint8Array | WholeMessage, count: number): boolean;
  /** Resolves when the send buffer has space again, or the client has disconnected. */
  drained(): Promise<void>;
}

/** Duration of the send loop per response, in seconds. */
export interface WatchSendSeconds {
  /** Responses with events. */
  readonly events: Histogram;
  /** Responses with events, divided by the number of events. */
  readonly perEvent: Histogram;
  /** Responses to requests of the client. */
  readonly control: Histogram;
  /** Rounds of progress notifications. */
  readonly progress: Histogram;
}

/** The port that limits the events of all streams together. */
export interface EventPacing {
  /** Whether a stream may take events now. */
  readonly hasRoom: boolean;
  sent(bytes: number): void;
  /** Must call back once, when there is room, in the order of the calls. A callback that waits already keeps its place. */
  wait(resume: () => void): void;
}

export interface WatchSessionOptions {
  /** Interval of progress notifications for idle watchers. */
  readonly progressNotifyMs: number;
  /** Size above which responses are split for watchers that accept fragments. */
  readonly fragmentBytes: number;
  readonly clock: Clock;
  readonly random: Random;
  readonly encoder: WatchResponseEncoder;
  readonly watchIds: WatchIdTable;
  /** Absent: each batch of the store is one response, with the revision of the batch. */
  readonly splitter?: BatchSplitter | undefined;
  /**
   * Makes the error that ends a stream with watchers when its user is deleted, gets a new password, or loses the
   * permission for a watcher. Absent: only the watchers are cancelled, which some clients do not notice.
   */
  revocationError?(status: errors.RpcStatus): unknown;
  /** Number of events sent. */
  readonly events: Counter;
  readonly sendSeconds?: WatchSendSeconds;
  /**
   * Sends the events of a revision that the store has not read. Must pin their reader at once, release it in the end, and
   * end the stream on an error instead of rejecting. Absent: all events are read into memory.
   */
  writePlanned?(stream: WatchStream, responses: PlannedResponses): Promise<void>;
  /** The most that the next response of a stream may hold. A larger revision goes to `writePlanned`. Absent: no limit. */
  maxWholeBytes?(stream: WatchStream): number;
  /** Absent: only the send buffer of a stream holds its events back. */
  readonly pacing?: EventPacing | undefined;
  /** Why this watcher may not be created now; `undefined` if it may. */
  readonly refusal?: (request: rpc.WatchCreateRequest, stream: WatchStream) => string | undefined;
  /** Follows the watchers of each client. `watcher` is the number in the store, which is reused. */
  readonly accounting?: {
    /** @param sender  the same object for all watchers of the stream. It is backed up while the client reads too slowly */
    opened(
      watcher: number,
      stream: WatchStream,
      request: rpc.WatchCreateRequest,
      sender: { readonly stream: WatchStream; readonly isBackedUp: boolean },
    ): void;
    closed(watcher: number): void;
  };
}
