import type { CallInfo } from '@kontiki/grpc';
import { type CallOptions, GrpcCallError, StatusCode } from '@kontiki/grpc/client';
import { election, health, lock, rpc } from '@kontiki/proto';
import { type Clock, type Logger, pause, type Timer } from '@kontiki/std';
import { isConnectionLost, isFromLearner, isWithoutLeader, SlowHandshakeError, unavailable } from './call-errors.js';
import type { ProxiedEndpoint } from './endpoints.js';
import { checkHealth, checkReading } from './probes.js';
import { type Channel, type ServerCallOptions, UpstreamServer } from './upstream-server.js';

export interface UpstreamOptions {
  /** At least one. */
  readonly endpoints: readonly ProxiedEndpoint[];
  createChannel(endpoint: ProxiedEndpoint): Channel;
  readonly clock: Clock;
  readonly logger: Logger;
}

export type Headers = Readonly<Record<string, string>>;

/** Headers that etcd's servers read. */
const FORWARDED = ['token', 'authorization', 'hasleader', 'client-api-version', 'traceparent', 'tracestate'] as const;

const LEASE = rpc.LeaseDefinition.methods;
const AUTH = rpc.AuthDefinition.methods;
const MAINTENANCE = rpc.MaintenanceDefinition.methods;
/** Methods that change nothing, so that they can be called again when nobody knows what became of the first call. */
export const READS: ReadonlySet<string> = new Set(
  [
    rpc.KVDefinition.methods.range,
    rpc.ClusterDefinition.methods.memberList,
    election.ElectionDefinition.methods.leader,
    health.HealthDefinition.methods.check,
    health.HealthDefinition.methods.list,
    LEASE.leaseTimeToLive,
    LEASE.leaseLeases,
    MAINTENANCE.status,
    MAINTENANCE.hashKV,
    AUTH.authStatus,
    AUTH.userGet,
    AUTH.userList,
    AUTH.roleGet,
    AUTH.roleList,
  ].map(({ path }) => path),
);
const WAITS: ReadonlySet<string> = new Set([
  lock.LockDefinition.methods.lock.path,
  election.ElectionDefinition.methods.campaign.path,
]);

/** Interval of the checks of servers in use, and time for the response. */
const CHECK_MS = 1000;
/** Time that a suspect server has to answer before the others are asked. */
const HEAD_START_MS = 500;
/** Silence after which a server is taken for lost, with the calls that cannot be repeated. */
const SILENCE_MS = 5000;
/** How often a call goes round the servers while none answers and a handshake is still in progress. */
const MAX_ROUNDS = 20;

/** The headers of a client, as the server behind the proxy must get them. */
export function metadataOf(call: Pick<CallInfo, 'metadata'>): Headers {
  return Object.fromEntries(
    FORWARDED.flatMap((name) => {
      const value = call.metadata(name);
      return value === undefined ? [] : [[name, value]];
    }),
  );
}

/**
 * The servers behind a proxy. Calls go to one of them, so that clients do not read older data after newer. It is
 * replaced when its connection is lost, when it has no space, or when it fails a check that another one passes. While
 * all fail it, as during an election, nothing changes.
 */
export class Upstream {
  readonly #options: UpstreamOptions;
  #servers: readonly UpstreamServer[] = [];
  #current: UpstreamServer;
  /** Servers that are no longer endpoints, until their calls have ended. */
  readonly #former = new Set<UpstreamServer>();
  readonly #checking = new Set<UpstreamServer>();
  /** Servers whose failure is in the log. */
  readonly #failing = new WeakSet<UpstreamServer>();
  readonly #timer: Timer;
  #closed = false;

  constructor(options: UpstreamOptions) {
    this.#options = options;
    this.#servers = options.endpoints.map((endpoint) => this.#serverAt(endpoint));
    this.#current = this.#servers[0]!;
    this.#timer = options.clock.every(CHECK_MS, () => this.#checkServers());
  }

  /** The server that gets new calls. */
  get current(): UpstreamServer {
    return this.#current;
  }

  /** Replaces the endpoints, unless there are none. Calls in progress stay where they are. @returns whether they differ */
  use(endpoints: readonly ProxiedEndpoint[]): boolean {
    if (endpoints.length === 0) return false;
    const before = this.#servers;
    const known = [...this.#servers, ...this.#former];
    this.#servers = endpoints.map(
      (wanted) =>
        known.find(({ endpoint }) => endpoint.address === wanted.address && endpoint.secure === wanted.secure) ??
        this.#serverAt(wanted),
    );
    this.#former.clear();
    for (const server of known) if (!this.#servers.includes(server)) this.#former.add(server);
    if (this.#former.has(this.#current)) this.#current = this.#servers[0]!;
    return before.length !== this.#servers.length || this.#servers.some((server) => !before.includes(server));
  }

  /** The first server that was not tried, beginning with the current one. `undefined` if all were. */
  pick(tried: ReadonlySet<UpstreamServer>): UpstreamServer | undefined {
    if (this.#closed) return undefined;
    if (!tried.has(this.#current)) return this.#current;
    const first = this.#servers.indexOf(this.#current);
    return [...this.#servers.slice(first), ...this.#servers.slice(0, first)].find((server) => !tried.has(server));
  }

  /** Reports the error of a call. If the server is lost or a learner, later calls go to the next one. */
  failed(server: UpstreamServer, error: GrpcCallError): void {
    if (this.#closed || !(isConnectionLost(error) || isFromLearner(error))) return;
    if (server === this.#current) this.#current = this.pick(new Set([server])) ?? server;
    this.#report(server, error);
  }

  /**
   * Calls the next server if the last one has certainly not processed the request, or cannot serve a read.
   * @throws GrpcCallError
   */
  unary(path: string, message: Uint8Array, options: ServerCallOptions = {}): Promise<Uint8Array> {
    const isRepeatable = READS.has(path);
    const kind = WAITS.has(path) ? 'wait' : 'unary';
    const deadlineMs = this.#options.clock.monotonic() + (options.timeoutMs ?? Number.POSITIVE_INFINITY);
    return this.#callNext(
      (server) => server.unary(kind, path, message, { ...options, ...this.#timeout(deadlineMs), isRepeatable }),
      isRepeatable,
    );
  }

  /** {@link unary} with headers and deadline of a client's call, and cancelled with it. */
  forward(call: CallInfo, message: Uint8Array): Promise<Uint8Array> {
    return this.unary(call.path, message, {
      metadata: metadataOf(call),
      client: call,
      ...this.#timeout(call.deadlineMs),
    });
  }

  /** {@link forward} for a stream with one request. @param take  gets each response; the next one waits for it */
  forwardStream(call: CallInfo, request: Uint8Array, take: (message: Uint8Array) => Promise<void>): Promise<void> {
    return this.#callNext(async (server) => {
      const stream = server.stream(call.path, { metadata: metadataOf(call), ...this.#timeout(call.deadlineMs) });
      call.onCancel(() => stream.cancel());
      try {
        stream.send(request);
        stream.end();
        for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive()) {
          for (const message of messages) await take(message);
        }
      } finally {
        stream.cancel();
      }
    }, false);
  }

  /** Whether any server serves clients. @returns the error of the current one if none does */
  async check(): Promise<GrpcCallError | undefined> {
    const { serving, problem } = await this.#findServing(this.#current);
    return serving === undefined ? problem : undefined;
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#timer.cancel();
    await Promise.all([...this.#servers, ...this.#former].map((server) => server.disconnect()));
  }

  #serverAt(endpoint: ProxiedEndpoint): UpstreamServer {
    return new UpstreamServer(endpoint, () => this.#options.createChannel(endpoint), this.#options.clock);
  }

  #timeout(deadlineMs: number): Pick<CallOptions, 'timeoutMs'> {
    if (deadlineMs === Number.POSITIVE_INFINITY) return {};
    return { timeoutMs: Math.max(1, deadlineMs - this.#options.clock.monotonic()) };
  }

  async #callNext<T>(attempt: (server: UpstreamServer) => Promise<T>, isRead: boolean, round = 1): Promise<T> {
    let isConnecting = false;
    const tried = new Set<UpstreamServer>();
    let answered: GrpcCallError | undefined;
    let lost = unavailable('it is stopping', true);
    for (let server = this.pick(tried); server !== undefined; server = this.pick(tried)) {
      tried.add(server);
      try {
        const result = await attempt(server);
        this.#failing.delete(server);
        return result;
      } catch (error) {
        if (!(error instanceof GrpcCallError)) throw error;
        this.failed(server, error);
        isConnecting ||= error instanceof SlowHandshakeError;
        if (isConnectionLost(error) && (error.unsent || isRead)) lost = error;
        else if (isFromLearner(error) || (isRead && isWithoutLeader(error))) answered = error;
        else throw error;
      }
    }
    if (isConnecting && answered === undefined && round < MAX_ROUNDS) return this.#callNext(attempt, isRead, round + 1);
    throw answered ?? lost;
  }

  #checkServers(): void {
    for (const server of this.#former) {
      if (server.isInUse || this.#checking.has(server)) continue;
      this.#former.delete(server);
      void server.disconnect();
    }
    const servers = [...this.#servers, ...this.#former];
    if (servers.length === 1) return;
    for (const server of servers) {
      if (this.#checking.has(server)) continue;
      this.#checking.add(server);
      void this.#replaceIfFailing(server).finally(() => this.#checking.delete(server));
    }
  }

  async #replaceIfFailing(server: UpstreamServer): Promise<void> {
    const lackOfSpace = server.takeLackOfSpace();
    if (lackOfSpace !== undefined && server === this.#current) await this.#tryNext(server, lackOfSpace);
    // A server that gets no new calls has none whose failure would show that its watches are behind.
    const isSuspect = server.takeSuspicion() || server !== this.#current;
    if (!server.isInUse && server !== this.#current) return;
    if (!isSuspect && (!server.isInUse || (await checkHealth(server, CHECK_MS)) === undefined)) return;
    const { serving, problem } = await this.#findServing(server);
    if (serving === undefined || serving === server || !this.#servers.includes(serving)) return;
    if (this.#current === server) this.#current = serving;
    this.#report(server, problem);
    server.evict();
    if (this.#closed) return;
    const silence = await checkHealth(server, SILENCE_MS);
    if (silence?.grpcCode === StatusCode.DeadlineExceeded && server !== this.#current) await server.disconnect();
  }

  /**
   * Sends new calls to the next server that answers a read. Only a write shows whether that one has space, and perhaps
   * none has, so streams stay where they are.
   */
  async #tryNext(server: UpstreamServer, problem: GrpcCallError): Promise<void> {
    const tried = new Set([server]);
    for (let next = this.pick(tried); next !== undefined && server === this.#current; next = this.pick(tried)) {
      tried.add(next);
      if ((await checkReading(next, CHECK_MS)) !== undefined) continue;
      if (server !== this.#current || !this.#servers.includes(next)) return;
      this.#current = next;
      this.#report(server, problem);
    }
  }

  /** @returns the first server that answers a read, if any, and the problem of `preferred` if it is another one */
  async #findServing(
    preferred: UpstreamServer,
  ): Promise<{ readonly serving: UpstreamServer | undefined; readonly problem: GrpcCallError }> {
    let problem = unavailable(`${preferred.endpoint.address} does not answer in time`);
    const check = async (server: UpstreamServer): Promise<UpstreamServer> => {
      const error = this.#closed ? problem : await checkReading(server, HEAD_START_MS + CHECK_MS);
      if (error === undefined) return server;
      if (server === preferred) problem = error;
      throw error;
    };
    const first = check(preferred);
    const early = await Promise.race([first, pause(this.#options.clock, HEAD_START_MS)]).catch(() => undefined);
    const others = (): Promise<UpstreamServer>[] => this.#servers.filter((each) => each !== preferred).map(check);
    const serving = early ?? (await Promise.any([first, ...others()]).catch(() => undefined));
    return { serving, problem };
  }

  #report(server: UpstreamServer, { message }: GrpcCallError): void {
    if (this.#failing.has(server)) return;
    this.#failing.add(server);
    this.#options.logger.warn('an endpoint does not serve clients', {
      endpoint: server.endpoint.address,
      error: message,
      'next-endpoint': this.#current.endpoint.address,
    });
  }
}
