import type { ConnectionOptions } from 'node:tls';
import { readBytes, trustOnly } from '@kontiki/daemon/tls';
import { GrpcCallError, GrpcChannel, StatusCode } from '@kontiki/grpc/client';
import { type MethodDefinition, rpc } from '@kontiki/proto';
import { type Clock, prefixEnd } from '@kontiki/std';
import type { RegistryOptions } from '../config/options.js';
import type { Registry } from './registry.js';

const MIN_PING_INTERVAL_MS = 10_000;

const { range, put } = rpc.KVDefinition.methods;
const { authenticate } = rpc.AuthDefinition.methods;

/** The registry over gRPC. After a failure, the next request goes to the next endpoint. */
export class RegistryClient implements Registry {
  readonly #options: RegistryOptions;
  readonly #channels: readonly GrpcChannel[];
  #current = 0;
  /** The token of the current endpoint, if there is a user. */
  #token: string | undefined;

  private constructor(options: RegistryOptions, channels: readonly GrpcChannel[]) {
    this.#options = options;
    this.#channels = channels;
  }

  /** @throws Error that names a certificate file that cannot be read */
  static async open(options: RegistryOptions, clock: Clock): Promise<RegistryClient> {
    const material = await tlsMaterial(options);
    const channels = options.endpoints.map(
      ({ address, secure }) =>
        new GrpcChannel({
          address,
          clock,
          ...(secure && { tls: material }),
          connectTimeoutMs: options.dialTimeoutMs,
          // As etcd's clients: servers close connections that ping more often.
          keepalive: {
            timeMs: Math.max(options.keepaliveMs, MIN_PING_INTERVAL_MS),
            timeoutMs: options.keepaliveTimeoutMs,
          },
        }),
    );
    return new RegistryClient(options, channels);
  }

  async get(key: string): Promise<string | undefined> {
    const { kvs } = await this.#call(range, rpc.RangeRequest.create({ key: Buffer.from(key) }));
    return kvs[0] && textOf(kvs[0].value);
  }

  async list(prefix: string): Promise<readonly { readonly key: string; readonly value: string }[]> {
    const key = Buffer.from(prefix);
    const request = rpc.RangeRequest.create({
      key,
      rangeEnd: prefixEnd(key)!,
      sortTarget: rpc.RangeRequest_SortTarget.CREATE,
      sortOrder: rpc.RangeRequest_SortOrder.ASCEND,
    });
    const { kvs } = await this.#call(range, request);
    return kvs.map(({ key, value }) => ({ key: textOf(key), value: textOf(value) }));
  }

  async put(key: string, value: string): Promise<void> {
    await this.#call(put, rpc.PutRequest.create({ key: Buffer.from(key), value: Buffer.from(value) }));
  }

  async close(): Promise<void> {
    await Promise.all(this.#channels.map((channel) => channel.close()));
  }

  async #call<Request, Response>(method: MethodDefinition<Request, Response>, request: Request): Promise<Response> {
    const { user } = this.#options;
    try {
      if (user !== undefined && this.#token === undefined) {
        const login = rpc.AuthenticateRequest.create({ name: user.name, password: user.password });
        this.#token = (await this.#send(authenticate, login)).token;
      }
      return await this.#send(method, request, this.#token);
    } catch (error) {
      // The token may have expired, which also ends here.
      this.#token = undefined;
      if (!(error instanceof GrpcCallError) || error.grpcCode !== StatusCode.Unauthenticated) this.#current++;
      throw error;
    }
  }

  async #send<Request, Response>(
    { path, requestType, responseType }: MethodDefinition<Request, Response>,
    request: Request,
    token?: string,
  ): Promise<Response> {
    const channel = this.#channels[this.#current % this.#channels.length]!;
    const response = await channel.unary(path, requestType.encode(request).finish(), {
      timeoutMs: this.#options.requestTimeoutMs,
      ...(token !== undefined && { metadata: { token } }),
    });
    return responseType.decode(response);
  }
}

async function tlsMaterial({ tls }: RegistryOptions): Promise<ConnectionOptions> {
  const { certFile, keyFile, caFile, verify } = tls;
  const read = async (name: keyof ConnectionOptions, path: string | undefined): Promise<ConnectionOptions> =>
    path === undefined ? {} : { [name]: await readBytes(path) };
  const files = await Promise.all([read('cert', certFile), read('key', keyFile)]);
  const trust = caFile === undefined ? {} : trustOnly(await readBytes(caFile));
  return { ...Object.assign({}, ...files), ...trust, rejectUnauthorized: verify };
}

function textOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString();
}
