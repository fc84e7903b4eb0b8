/* The options that also apply in browsers. Their types need none of Node's. */

import type { Observer } from './events/observer.js';
import type { Credentials } from './tokens/token.js';
import type { Duration } from './values/duration.js';

/** Retries of a call. */
export interface RetryOptions {
  /** Maximum number of attempts per call. Default: limited by the timeout only. */
  readonly attempts?: number | undefined;
  /** Maximum delay before the first retry. Doubles with each further one. Default 50 ms. */
  readonly base?: Duration | undefined;
  /** Maximum delay before any retry. Default 2 s. */
  readonly max?: Duration | undefined;
}

/** Options of the clients for Node and for browsers. */
export interface CommonOptions {
  /**
   * `https://host:2379`, `http://host:2379`, `host:2379` or `unix:path`. Preferably those of all members, in an array or
   * separated by commas.
   */
  readonly endpoints: string | readonly string[];
  readonly auth?: Credentials | undefined;
  /** Time limit of a call with all its attempts. Streams have none. Default 5 s. */
  readonly timeout?: Duration | undefined;
  readonly retry?: RetryOptions | undefined;
  /**
   * `monotonic`: no read returns an older state than an earlier read, whichever member responds. Members that lag
   * behind are skipped. Matters only for `serializable` reads.
   */
  readonly ordering?: 'monotonic' | undefined;
  /** Called for every call: for logs, metrics and traces. */
  readonly observers?: readonly Observer[] | undefined;
}
