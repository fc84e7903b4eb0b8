import type { TlsMaterial } from '@kontiki/grpc/client';
import type { Clock, Random } from '@kontiki/std';
import {
  CALLBACK,
  CLOCK,
  FLAG,
  type Kind,
  type KindsOf,
  listOf,
  NAME,
  OBJECT,
  oneOf,
  orInfinity,
  POSITIVE,
  RANDOM,
  required,
} from './arguments.js';
import { METADATA, type Metadata } from './call-metadata.js';
import type { CommonOptions, RetryOptions } from './common-options.js';
import type { Endpoint } from './endpoints/endpoint.js';
import type { Observer } from './events/observer.js';
import type { Credentials } from './tokens/token.js';
import type { Transport } from './transport.js';
import { DELAY, DURATION, type Duration, toMs } from './values/duration.js';

export type { RetryOptions };

/** Detection of dead connections. */
export interface KeepaliveOptions {
  /** Idle time before a keepalive ping. Default 10 s; etcd closes connections that ping more often than every 5 s. */
  readonly time?: Duration | undefined;
  /** Time to wait for a response before the connection is closed. Default 3 s. */
  readonly timeout?: Duration | undefined;
}

/** Options of {@link createClient}. Only `endpoints` is required. */
export interface ClientOptions extends CommonOptions {
  // The options of browsers too are members of this type itself, where tools and programs look for them.
  readonly endpoints: string | readonly string[];
  readonly auth?: Credentials | undefined;
  readonly timeout?: Duration | undefined;
  readonly retry?: RetryOptions | undefined;
  readonly ordering?: 'monotonic' | undefined;
  readonly observers?: readonly Observer[] | undefined;
  /** `ca`, `cert` and `key` as for `tls.connect`. A function is called for each connection, to renew certificates. */
  readonly tls?: TlsMaterial | undefined;
  /** Headers for all calls. A function is called for each call and each stream, in the context of the caller. */
  readonly metadata?: Metadata | (() => Metadata) | undefined;
  readonly keepalive?: KeepaliveOptions | undefined;
  /** Interval at which the endpoints are updated from the member list. Default: never. */
  readonly autoSync?: Duration | undefined;
  /**
   * Members without a leader reject calls and watches, so that the client uses another member. Default true. Does not
   * apply to `serializable` reads.
   */
  readonly requireLeader?: boolean | undefined;
  /** Replaces gRPC over sockets, for tests. */
  readonly transport?: ((endpoint: Endpoint) => Transport) | undefined;
  /** Replaces real time and randomness, for tests. */
  readonly clock?: Clock | undefined;
  readonly random?: Random | undefined;
}

/** Only a call without arguments selects the local server. An `undefined` is usually a missing variable. */
export function optionsOrLocal<Options>(
  given: readonly [] | readonly [Options],
): Options | { readonly endpoints: string } {
  return given.length === 0 ? { endpoints: 'http://127.0.0.1:2379' } : given[0];
}

const ENDPOINTS: Kind = {
  element: NAME,
  description: "text such as 'http://127.0.0.1:2379', or an array with at least one",
  accepts: (value) => NAME.accepts(value) || (Array.isArray(value) && value.length > 0 && listOf(NAME).accepts(value)),
};
const PERIOD: Kind = {
  ...DURATION,
  description: `${DURATION.description}, longer than 0`,
  accepts: (value) => DURATION.accepts(value) && toMs(value as Duration, '') > 0,
};

export const RETRY_OPTIONS: KindsOf<RetryOptions> = { attempts: orInfinity(POSITIVE), base: DELAY, max: DELAY };
export const KEEPALIVE_OPTIONS: KindsOf<KeepaliveOptions> = { time: PERIOD, timeout: PERIOD };

export const COMMON_OPTIONS: KindsOf<CommonOptions> = {
  endpoints: required(ENDPOINTS),
  auth: OBJECT,
  timeout: DURATION,
  retry: OBJECT,
  ordering: oneOf('monotonic'),
  observers: listOf(CALLBACK),
};

export const CLIENT_OPTIONS: KindsOf<ClientOptions> = {
  ...COMMON_OPTIONS,
  tls: {
    description: '{ ca, cert, key } or a function',
    accepts: (value) => OBJECT.accepts(value) || CALLBACK.accepts(value),
  },
  metadata: {
    ...METADATA,
    description: `${METADATA.description}, or a function`,
    accepts: (value) => METADATA.accepts(value) || CALLBACK.accepts(value),
  },
  keepalive: OBJECT,
  autoSync: PERIOD,
  requireLeader: FLAG,
  transport: CALLBACK,
  clock: CLOCK,
  random: RANDOM,
};
