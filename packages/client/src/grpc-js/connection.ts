import { isIP } from 'node:net';
import { type ConnectionOptions, checkServerIdentity, createSecureContext } from 'node:tls';
import {
  type ChannelCredentials,
  type ChannelOptions,
  Client,
  connectivityState,
  credentials,
  type Interceptor,
  type ServiceError,
  status,
} from '@grpc/grpc-js';
import type { GrpcOptions } from '../adapters/grpc.js';
import { type Endpoint, serverNameOf } from '../endpoints/endpoint.js';
import { connectionErrorOf, GrpcJsFailure } from './failure.js';

export interface GrpcJsOptions extends GrpcOptions {
  readonly credentials?: ChannelCredentials | undefined;
  readonly interceptors?: readonly Interceptor[] | undefined;
  readonly channelOptions?: ChannelOptions | undefined;
}

/** The longest delay of Node's timers. */
export const MAX_DELAY_MS: number = 2 ** 31 - 1;
/** The default of gRPC's other implementations. grpc-js has none. */
const CONNECT_TIMEOUT_MS = 20_000;
/** grpc-js always sends a server name, which must not be an IP address. No server has this one. @see RFC 6761 §6.4 */
const NO_SERVER_NAME = 'unnamed.invalid';

/** Messages stay encoded. */
export const asBuffer = (bytes: Uint8Array): Buffer => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);

/**
 * A channel of grpc-js that connects once. The next connection has a new one, so that it reads the certificates again,
 * and the client's delays between attempts are the only ones.
 */
export class GrpcJsConnection {
  readonly client: Client;
  /** Why the certificate is not that of the endpoint. Unlike the text of grpc-js, it has the certificate. */
  #identityError: Error | undefined;

  /** @param tls  for an endpoint with TLS and without `credentials` */
  constructor(endpoint: Endpoint, options: GrpcJsOptions, tls: ConnectionOptions | undefined) {
    const { address } = endpoint;
    const isUnix = address.startsWith('unix:');
    const host = serverNameOf(endpoint);
    const name = tls?.servername ?? options.channelOptions?.['grpc.ssl_target_name_override'] ?? host;
    const secure = tls && this.#credentialsOf(tls, name);
    this.client = new Client(
      isUnix ? address : `dns:${address}`,
      secure ?? options.credentials ?? credentials.createInsecure(),
      {
        'grpc.primary_user_agent': 'kontiki-client',
        'grpc.keepalive_time_ms': Math.min(Math.ceil(options.keepalive.timeMs), MAX_DELAY_MS),
        'grpc.keepalive_timeout_ms': Math.min(Math.ceil(options.keepalive.timeoutMs), MAX_DELAY_MS),
        // Callers limit their requests themselves.
        'grpc.max_receive_message_length': -1,
        // A retry policy from DNS could repeat a write.
        'grpc.service_config_disable_resolution': 1,
        'grpc.use_local_subchannel_pool': 1,
        ...(tls && {
          'grpc.ssl_target_name_override': isIP(name) === 0 ? name : NO_SERVER_NAME,
          'grpc.default_authority': isUnix ? host : address,
        }),
        ...options.channelOptions,
        interceptors: [...(options.interceptors ?? [])],
      },
    );
  }

  get isReady(): boolean {
    return this.client.getChannel().getConnectivityState(false) === connectivityState.READY;
  }

  /** Does not keep the process alive. @throws GrpcJsFailure */
  async connect(): Promise<void> {
    const channel = this.client.getChannel();
    let isLate = false;
    const timer = setTimeout(() => {
      isLate = true;
      this.close();
    }, CONNECT_TIMEOUT_MS).unref();
    let state = channel.getConnectivityState(true);
    while (state === connectivityState.IDLE || state === connectivityState.CONNECTING) {
      if (channel.getConnectivityState(false) === state) {
        await new Promise((resolve) => channel.watchConnectivityState(state, Number.POSITIVE_INFINITY, resolve));
      }
      // Asking a closed channel to connect would make it connect again.
      state = channel.getConnectivityState(channel.getConnectivityState(false) !== connectivityState.SHUTDOWN);
    }
    const details = state === connectivityState.TRANSIENT_FAILURE ? await this.#whyNotConnected() : undefined;
    clearTimeout(timer);
    if (state === connectivityState.READY) return;
    this.close();
    const text = details ?? (isLate ? `no connection within ${CONNECT_TIMEOUT_MS} ms` : 'the connection was closed');
    const cause = this.#identityError ?? connectionErrorOf(text);
    throw new GrpcJsFailure(status.UNAVAILABLE, text, { unsent: true, cause });
  }

  /** Calls that have been sent go on. */
  close(): void {
    this.client.close();
  }

  /** Whether the server responds at all. An error of its own, such as `UNIMPLEMENTED`, is a response. */
  async answers(timeoutMs: number): Promise<boolean> {
    const error = await this.#probe(Date.now() + Math.min(timeoutMs, MAX_DELAY_MS));
    return this.isReady && error?.code !== status.DEADLINE_EXCEEDED && error?.code !== status.UNAVAILABLE;
  }

  /** grpc-js tells it only to a call. */
  async #whyNotConnected(): Promise<string | undefined> {
    return (await this.#probe(Number.POSITIVE_INFINITY))?.details.replace(/\. Resolution note: $/, '');
  }

  /** A call that is harmless, and that no interceptor sees. */
  #probe(deadline: number): Promise<ServiceError | null> {
    const channelOverride = this.client.getChannel();
    const client = new Client('', credentials.createInsecure(), { channelOverride });
    return new Promise((resolve) => {
      client.makeUnaryRequest(
        '/grpc.health.v1.Health/Check',
        asBuffer,
        asBuffer,
        new Uint8Array(0),
        { deadline },
        resolve,
      );
    });
  }

  /** @param name  for which the certificate must be valid */
  #credentialsOf(tls: ConnectionOptions, name: string): ChannelCredentials {
    return credentials.createFromSecureContext(tls.secureContext ?? createSecureContext(tls), {
      rejectUnauthorized: tls.rejectUnauthorized !== false,
      checkServerIdentity: (_, certificate) => {
        this.#identityError = (tls.checkServerIdentity ?? checkServerIdentity)(name, certificate);
        return this.#identityError;
      },
    });
  }
}
