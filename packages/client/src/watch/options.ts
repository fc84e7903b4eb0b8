import { COUNT, FLAG, type Kind, type KindsOf, oneOf, orInfinity, POSITIVE, SIGNAL } from '../arguments.js';
import { AS, type CodecOrName } from '../typed/codec.js';
import { DURATION, type Duration } from '../values/duration.js';

/**
 * What to do if missed revisions are compacted, or the cluster has a new history: end with `COMPACTED` or
 * `HISTORY_CHANGED`, or continue with a `reset` event.
 */
export type OnCompacted = 'throw' | 'resync';

/** Options of a watch. */
export interface WatchOptions<A extends CodecOrName | undefined = undefined, C extends OnCompacted = 'throw'> {
  /** The first revision wanted, 1 or more. Default: the one after the latest. */
  readonly from?: number | undefined;
  /** Include the previous key-value in events. */
  readonly prevKv?: boolean | undefined;
  /** Only events of this type. */
  readonly only?: 'put' | 'delete' | undefined;
  /** Decodes values as `'bytes'`, `'json'`, `'none'`, or with a codec. */
  readonly as?: A | undefined;
  /**
   * Approximate number of unread events at which the watch is paused on the server. No event is lost. Default 1,000.
   */
  readonly buffer?: number | undefined;
  /** Let `batches()` also yield progress notifications, as batches without events. */
  readonly progress?: boolean | undefined;
  readonly onCompacted?: C | undefined;
  /**
   * What it means if the cluster has not reached the revision before `from`: `'wait'` for it, or by default `'changed'`:
   * the revision is of a lost history.
   */
  readonly ifFuture?: 'wait' | 'changed' | undefined;
  /** Ends the watch with `DEADLINE_EXCEEDED` if no server has created it within this time. Default: unlimited. */
  readonly timeout?: Duration | undefined;
  /** Ends the watch with `CANCELED`. */
  readonly signal?: AbortSignal | undefined;
}

/** To etcd, revision 0 means "from now on"; to most callers, "from the beginning". */
const FROM: Kind = {
  ...POSITIVE,
  hint: (value) => (value === 0 ? 'Pass 1 for the whole history, or omit it for only new changes' : undefined),
};

export const WATCH_OPTIONS: KindsOf<WatchOptions<CodecOrName, OnCompacted>> = {
  from: FROM,
  prevKv: FLAG,
  only: oneOf('put', 'delete'),
  as: AS,
  buffer: orInfinity(COUNT),
  progress: FLAG,
  onCompacted: oneOf('throw', 'resync'),
  ifFuture: oneOf('wait', 'changed'),
  timeout: DURATION,
  signal: SIGNAL,
};
