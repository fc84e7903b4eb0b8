import type { BlockPool } from '../frames/output.js';
import type { Admissions } from '../limits/admissions.js';
import type { Budget } from '../limits/guards.js';
import type { GrpcLimits } from '../limits/limits.js';
import type { MessageOptions } from '../messages/message.js';
import type { Method } from '../method.js';
import type { Status } from '../status.js';
import type { Deadlines } from '../timing/deadlines.js';

/** Callbacks for metrics and logs. */
export interface ConnectionObserver {
  opened?(peer: string): void;
  closed?(peer: string, reason: string): void;
  /** A call was rejected because of `maxConcurrentStreams`. */
  refusedStream?(peer: string): void;
  /** A connection was closed because of the limit with this name. */
  guardTripped?(peer: string, limit: string): void;
}

/** Shared by all connections of a server. */
export interface ServerContext {
  readonly methods: ReadonlyMap<string, Method>;
  unknownPath(path: string): Status;
  readonly limits: GrpcLimits;
  readonly messages: MessageOptions;
  readonly deadlines: Deadlines;
  readonly pool: BlockPool;
  readonly queued: Budget;
  /** Blocks that the sources of messages are filling. */
  readonly reading: Budget;
  readonly received: Budget;
  readonly unaryCalls: Budget;
  /** `undefined` without `maxLongRequestBytesOfAll`. */
  readonly admissions?: Admissions | undefined;
  /** For calls above `maxUnaryCallsOfAll`. */
  readonly overloaded: Status;
  readonly observer: ConnectionObserver;
  onHandlerError(path: string, error: unknown): void;
}
