import type { ChannelCredentials, ChannelOptions, Interceptor } from '@grpc/grpc-js';
import { CALLBACK, checkOptions, type KindsOf, listOf, made, OBJECT } from '../arguments.js';
import { Client } from '../client.js';
import { EtcdError } from '../errors.js';
import { CLIENT_OPTIONS, type ClientOptions, optionsOrLocal } from '../options.js';
import { connectGrpcJs } from './transport.js';

/** The options of the main entry point, and those of grpc-js. */
export interface GrpcJsClientOptions extends Omit<ClientOptions, 'transport'> {
  /** Instead of `tls`. They may be combined with call credentials. */
  readonly credentials?: ChannelCredentials | undefined;
  /** See every attempt of a call, with encoded messages. One that retries must leave writes alone. */
  readonly interceptors?: readonly Interceptor[] | undefined;
  /** Override those that the client sets, such as the ones for `keepalive`. */
  readonly channelOptions?: ChannelOptions | undefined;
}

const { transport: _, ...SHARED_OPTIONS } = CLIENT_OPTIONS;
const OPTIONS: KindsOf<GrpcJsClientOptions> = {
  ...SHARED_OPTIONS,
  credentials: made('ChannelCredentials of grpc-js', '_isSecure'),
  interceptors: listOf(CALLBACK),
  channelOptions: OBJECT,
};

/** Creates a client of `http://127.0.0.1:2379`. It connects with the first call. */
export function createClient(): Client;
/**
 * Creates a client whose calls go through grpc-js. It connects with the first call.
 *
 * @example
 * await using client = createClient({ endpoints: 'http://127.0.0.1:2379', interceptors: [logCalls] });
 * @throws EtcdError `INVALID_ARGUMENT`
 */
export function createClient(options: GrpcJsClientOptions): Client;
export function createClient(...given: [] | [GrpcJsClientOptions]): Client {
  const options: GrpcJsClientOptions = optionsOrLocal(given);
  checkOptions(options, OPTIONS);
  const { credentials, interceptors, channelOptions, tls } = options;
  if (credentials !== undefined && tls !== undefined) {
    throw new EtcdError('INVALID_ARGUMENT', '`credentials` and `tls` both say how to connect: pass one of them');
  }
  const shared = Object.fromEntries(Object.keys(SHARED_OPTIONS).map((name) => [name, options[name as 'tls']]));
  // With secure credentials, as with `tls`, an endpoint without a scheme is https, and http is an error.
  return new Client(
    { ...shared, endpoints: options.endpoints, tls: credentials?._isSecure() ? {} : tls },
    (endpoint, grpc) => connectGrpcJs(endpoint, { ...grpc, credentials, interceptors, channelOptions }),
  );
}
