import type { AsyncClosable } from '@kontiki/std';
import { refClock } from '../adapters/clock.js';
import { connectGateway } from '../adapters/gateway.js';
import { webRandom } from '../adapters/web-random.js';
import { checkOptions } from '../arguments.js';
import { CallExecutor } from '../calls/call-executor.js';
import type { CommonOptions } from '../common-options.js';
import { endpointOf, splitEndpoints } from '../endpoints/endpoint.js';
import { EndpointPool } from '../endpoints/endpoint-pool.js';
import { EtcdError } from '../errors.js';
import { Namespace } from '../kv/namespace.js';
import { LeaseStream } from '../lease/stream.js';
import { COMMON_OPTIONS, RETRY_OPTIONS } from '../options.js';
import { CREDENTIALS } from '../tokens/token.js';
import { text } from '../typed/codec.js';
import { toMs } from '../values/duration.js';
import { KeyPrefix } from '../values/key.js';
import { WatchStream } from '../watch/stream.js';
import { Format } from '../wire/format.js';

/** The options that apply without sockets. */
export type WebClientOptions = CommonOptions;

/** Keys, transactions, watches and leases of a cluster, without cluster administration. */
export class WebClient extends Namespace implements AsyncClosable {
  /** @internal */
  constructor(options: WebClientOptions) {
    checkOptions(options, COMMON_OPTIONS);
    const { endpoints, auth, timeout = 5_000, retry = {}, ordering, observers = [] } = options;
    checkOptions(retry, RETRY_OPTIONS, 'retry');
    if (auth !== undefined) checkOptions(auth, CREDENTIALS, 'auth');
    const urls = [...new Set(splitEndpoints(endpoints).map((url) => endpointOf(url, false).url))];
    const calls = new CallExecutor(new EndpointPool(urls, (url) => connectGateway({ url })), auth, {
      clock: refClock,
      random: webRandom,
      timeoutMs: toMs(timeout, 'timeout'),
      attemptsMax: retry.attempts ?? Number.POSITIVE_INFINITY,
      backoff: { baseMs: toMs(retry.base ?? 50, 'retry.base'), maxMs: toMs(retry.max ?? 2_000, 'retry.max') },
      requireLeader: true,
      isMonotonic: ordering === 'monotonic',
      observers,
    });
    const connection = { calls, watches: new WatchStream(calls), leases: new LeaseStream(calls), hasFewWatches: true };
    super(connection, new Format(new KeyPrefix('', 'text'), text, 'throw'));
  }

  /** Ends all calls, watches and leases. Leases that were not revoked expire. Idempotent. */
  async close(): Promise<void> {
    this.connection.leases.close(new EtcdError('CLOSED', 'the client is closed'));
    await this.connection.calls.close();
  }

  /** Like {@link close}. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/**
 * Creates a client for browsers and other environments with `fetch` but without sockets.
 *
 * @example
 * const client = createClient({ endpoints: 'https://etcd.example:2379' });
 * @throws EtcdError `INVALID_ARGUMENT`
 */
export function createClient(options: WebClientOptions): WebClient {
  return new WebClient(options);
}
