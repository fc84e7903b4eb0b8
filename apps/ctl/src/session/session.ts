import type { Client, KeepaliveOptions, MessageStream } from '@kontiki/client';
import { createClientWithSetting, readStream, type StreamRead } from '@kontiki/client/internal';
import { OPERATOR_SETTING } from '@kontiki/daemon/net';
import { type DeepPartial, kontiki, type MethodDefinition, rpc } from '@kontiki/proto';
import { routeOf } from '../certificates/routes.js';
import { Exit, ExitCode } from '../process/exit.js';
import type { Log } from '../process/log.js';
import { CallError, statusText, toCallError } from './call-error.js';
import { failedWith } from './error-kinds.js';
import type { Credentials, Settings } from './settings.js';

/** For calls without a limit: a day, which Node's timers can still count. */
const FOREVER_MS = 24 * 60 * 60 * 1000;
/** Servers close a connection that pings more often than every 5 s. etcdctl raises shorter times to the same value. */
const MIN_KEEPALIVE_MS = 10_000;
const DEFAULT_KEEPALIVE_TIMEOUT_MS = 20_000;
/** As in etcdctl, the login is part of connecting, so `--command-timeout` does not apply. */
const SLOW_LOGIN = 'check --endpoints, and run "%s doctor"; a slow login needs a higher --dial-timeout';
const { path: AUTHENTICATE } = rpc.AuthDefinition.methods.authenticate;

/** Methods that only read, so that they can be asked again. */
const READS: ReadonlySet<string> = new Set(
  [
    rpc.KVDefinition.methods.range,
    rpc.LeaseDefinition.methods.leaseTimeToLive,
    rpc.LeaseDefinition.methods.leaseLeases,
    rpc.ClusterDefinition.methods.memberList,
    rpc.MaintenanceDefinition.methods.status,
    rpc.MaintenanceDefinition.methods.hashKV,
    rpc.AuthDefinition.methods.authStatus,
    rpc.AuthDefinition.methods.userGet,
    rpc.AuthDefinition.methods.userList,
    rpc.AuthDefinition.methods.roleGet,
    rpc.AuthDefinition.methods.roleList,
    kontiki.UsageDefinition.methods.measure,
    kontiki.QuotasDefinition.methods.list,
    kontiki.ClientsDefinition.methods.authors,
  ].map(({ path }) => path),
);

function isRead(path: string, request: unknown): boolean {
  if (path !== rpc.KVDefinition.methods.txn.path) return READS.has(path);
  const { success = [], failure = [] } = request as DeepPartial<rpc.TxnRequest>;
  return [...success, ...failure].every((operation) => operation.request?.$case === 'requestRange');
}

export interface CallOptions {
  /** Default: none, as for commands that etcdctl gives no limit. */
  readonly timeoutMs?: number;
  /** Default: any. */
  readonly endpoint?: string;
  readonly signal?: AbortSignal;
  /** Whether the call is sent again if its response is lost. Default: only reads are. */
  readonly isRepeatable?: boolean;
}

/** A connection to the cluster, for calls with the messages of `@kontiki/proto`. */
export class Session implements AsyncDisposable {
  readonly settings: Settings;
  readonly client: Client;
  readonly #log: Log;

  private constructor(settings: Settings, client: Client, log: Log) {
    this.settings = settings;
    this.client = client;
    this.#log = log;
  }

  /** @throws Exit when the user cannot be authenticated */
  static async open(settings: Settings, log: Log): Promise<Session> {
    const { credentials } = settings;
    const token = credentials === undefined ? undefined : await authenticate(settings, credentials, log);
    const auth =
      credentials === undefined
        ? undefined
        : 'token' in credentials
          ? { username: 'token', password: expired, token: credentials.token }
          : { ...credentials, token };
    return new Session(settings, connect(settings, auth), log);
  }

  /** @throws CallError */
  async call<Request, Response>(
    method: MethodDefinition<Request, Response>,
    request: DeepPartial<Request>,
    { timeoutMs = FOREVER_MS, endpoint, signal, isRepeatable = isRead(method.path, request) }: CallOptions = {},
  ): Promise<Response> {
    const message = method.requestType.encode(method.requestType.create(request)).finish();
    const { maxRequestBytes, maxResponseBytes } = this.settings;
    if (message.length > maxRequestBytes) {
      throw tooLarge(`trying to send message larger than max (${message.length} vs. ${maxRequestBytes})`);
    }
    let response: Uint8Array;
    try {
      const options = { timeout: Math.max(timeoutMs, 1), endpoint, signal };
      response = await this.client.call({ path: method.path, isRepeatable }, message, options);
    } catch (error) {
      throw this.failure(error, method.path);
    }
    if (response.length > maxResponseBytes) {
      throw tooLarge(`grpc: received message larger than max (${response.length} vs. ${maxResponseBytes})`);
    }
    return method.responseType.decode(response);
  }

  /**
   * Reads a stream from any endpoint that serves it.
   *
   * @param limit  for the whole read
   * @throws CallError
   */
  async *read<Item>(
    options: Omit<StreamRead<Item>, 'signal'>,
    limit: Pick<CallOptions, 'timeoutMs'> = {},
  ): AsyncGenerator<Item, void> {
    const signal = limit.timeoutMs === undefined ? undefined : AbortSignal.timeout(Math.max(limit.timeoutMs, 1));
    const { connection, endpoints } = this.client;
    try {
      yield* readStream(connection.calls, endpoints.length, { ...options, signal });
    } catch (error) {
      throw error instanceof CallError ? error : this.failure(error, options.path);
    }
  }

  /** Opens a stream once, for a session with a single endpoint. Others use {@link read}. @throws CallError */
  async stream(path: string, { timeoutMs }: Pick<CallOptions, 'timeoutMs'> = {}): Promise<MessageStream> {
    try {
      const signal = timeoutMs === undefined ? undefined : AbortSignal.timeout(Math.max(timeoutMs, 1));
      return await this.client.stream(path, { signal });
    } catch (error) {
      throw this.failure(error, path);
    }
  }

  /** Converts an error of {@link client}, and logs the reason if no server has answered. */
  failure(error: unknown, path: string): CallError {
    const failure = toCallError(error);
    explain(failure, path, this.settings.endpoints, this.#log);
    return failure;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.client.close();
  }
}

/** Says on stderr why no answer came: the error itself has etcd's text, which names no reason. */
function explain({ obstacle }: CallError, method: string, endpoints: readonly string[], log: Log): void {
  if (obstacle === undefined) return;
  const fields = { endpoints: endpoints.join(','), method, error: obstacle };
  log.write('warn', 'no server has answered', fields, `No server has answered at ${endpoints.join(', ')}: ${obstacle}`);
}

function connect(
  { endpoints, tls, keepalive, requireLeader = false }: Settings,
  auth?: { readonly username: string; readonly password: string | (() => string); readonly token: string | undefined },
): Client {
  if (endpoints.length === 0) throw new Exit(ExitCode.BadConnection, 'etcdclient: no available endpoints');
  try {
    // What says http:// is spoken to in plain text, whatever certificates there are.
    const isPlain = endpoints.every((endpoint) => endpoint.startsWith('http://'));
    return createClientWithSetting(
      { endpoints, tls: isPlain ? undefined : tls, auth, keepalive: keepaliveOf(keepalive), requireLeader },
      // A single endpoint is reached even if it leaves its clients to other members. Among several, it is skipped.
      endpoints.length === 1 ? OPERATOR_SETTING : undefined,
      routeOf,
    );
  } catch (error) {
    throw new Exit(ExitCode.BadConnection, (error as Error).message, { cause: error });
  }
}

/** As in etcdctl, a time of 0 turns pings off, and a timeout of 0 stands for gRPC's default. */
function keepaliveOf({ timeMs, timeoutMs }: Settings['keepalive']): KeepaliveOptions {
  return {
    time: timeMs > 0 ? Math.max(timeMs, MIN_KEEPALIVE_MS) : FOREVER_MS,
    timeout: timeoutMs > 0 ? Math.max(timeoutMs, 1) : DEFAULT_KEEPALIVE_TIMEOUT_MS,
  };
}

/** @returns a token; empty where the server asks for none */
async function authenticate(settings: Settings, credentials: Credentials, log: Log): Promise<string> {
  if ('token' in credentials) return credentials.token;
  const client = connect(settings);
  try {
    const request = rpc.AuthenticateRequest.encode({ name: credentials.username, password: credentials.password });
    const options = { timeout: Math.max(settings.dialTimeoutMs, 1) };
    const response = await client.call({ path: AUTHENTICATE, isRepeatable: true }, request.finish(), options);
    return rpc.AuthenticateResponse.decode(response).token;
  } catch (cause) {
    const error = toCallError(cause);
    if (failedWith(error, 'AuthNotEnabled')) return '';
    explain(error, AUTHENTICATE, settings.endpoints, log);
    const hint = failedWith(error, 'ContextDeadlineExceeded') ? SLOW_LOGIN : undefined;
    throw new Exit(ExitCode.BadConnection, error.message, { cause: error, hint });
  } finally {
    await client.close();
  }
}

/** There is no password to get another token with: what stays is the server's answer. */
function expired(): never {
  throw Object.assign(new Error('etcdserver: invalid auth token'), { grpcCode: 16 });
}

function tooLarge(message: string): CallError {
  return new CallError(statusText(8, message));
}
