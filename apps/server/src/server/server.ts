/**
 * The composition root. `Server.start` is the wiring diagram: one function per phase, in the order in which they must run.
 */

import type { HttpHandler, Routes } from '@kontiki/daemon/http';
import { createHttp2Handler, createPageGuard } from '@kontiki/daemon/http';
import type { ServerLogger } from '@kontiki/daemon/log';
import { restrictDataDirectory } from '@kontiki/datadir';
import { createDialer } from '@kontiki/rafthttp';
import { Deferred } from '@kontiki/std';
import { systemClock, systemRandom } from '@kontiki/std/node';
import { AuditLog } from '../audit/audit-log.js';
import { Auditor } from '../audit/auditor.js';
import { clientLimitsOf, limitTrailersOf } from '../config/client-limits.js';
import type { ServerOptions } from '../config/options.js';
import { EventLoop } from '../consensus/event-loop.js';
import type { Node } from '../consensus/node.js';
import { ActivityRecorder } from '../console/activity.js';
import type { CallLogs } from '../console/logs.js';
import { consoleRoutes } from '../console/routes.js';
import { gatewayRoutes, maxJsonBytes } from '../gateway/gateway.js';
import { limitsHandler } from '../http/limits.js';
import { createEndpointDependencies } from '../http/member-endpoints.js';
import { clientRoutes, type EndpointDependencies, metricsRoutes, peerRoutes } from '../http/routes.js';
import { LocalMember } from '../member/local-member.js';
import { recordOptionMetrics, registerMemberGauges, rpcMetrics } from '../member/metrics-wiring.js';
import { PeerNetwork } from '../member/peer-network.js';
import { type PreloadedModules, preloadModules } from '../member/preload.js';
import { createMemberDependencies } from '../member/system-dependencies.js';
import { publishMember } from '../membership/publish-member.js';
import { logAuthentication, logMembers, logServing, logStart } from '../observability/events.js';
import { kontikictlCommand } from '../observability/kontikictl-command.js';
import { createMetrics, type ServerMetrics } from '../observability/metrics.js';
import { peerApiRoutes } from '../peers/routes.js';
import { memberStatusOf } from '../peers/status.js';
import { createAuthorizer } from '../rpc/authorization.js';
import { countClient, refuseOnLearner } from '../rpc/interceptors.js';
import { refuseOutOfService } from '../rpc/out-of-service.js';
import { RangeScheduler } from '../rpc/range-scheduler.js';
import { requireLeader } from '../rpc/require-leader.js';
import { createRpcServer, type RpcServer } from '../rpc/server.js';
import { createServices, RPC_OVERHEAD_BYTES } from '../rpc/services.js';
import { SlowRequestLog } from '../rpc/slow-request-log.js';
import { SlowestRequests } from '../rpc/slowest-requests.js';
import type { Tracing } from '../tracing/tracing.js';
import { advertiseBoundPorts } from './bound-ports.js';
import { Frontends } from './frontends.js';
import { warnOfReadableKeys } from './readable-keys.js';
import { openListeners, type ServerListeners } from './server-listeners.js';
import { openServerTls, type ServerTls } from './server-tls.js';

/** How long clients have to wait for a member that has not joined its cluster yet. */
const CLUSTER_READY_MS = 5000;
/** How long a leader that stops waits for the next one. */
const LEADERSHIP_TRANSFER_MS = 2000;

/** How long the console waits for the state of another member. */
const STATUS_TIMEOUT_MS = 1000;

/** What every phase of a start works with. */
interface StartContext {
  readonly options: ServerOptions;
  readonly logger: ServerLogger;
  readonly metrics: ServerMetrics;
  /** Adds a step to `Server.stop`, which runs them in reverse order, also after a start that failed. */
  onStop(step: () => Promise<unknown>): void;
  /** Adds a step that runs after all others. */
  onStopped(step: () => Promise<unknown>): void;
}

/** The gRPC services, and who may call them. */
interface Rpc {
  readonly server: RpcServer;
  readonly scheduler: RangeScheduler;
  readonly logs: CallLogs;
}

/** The listen sockets, and the servers behind them. */
interface Network {
  readonly tls: ServerTls;
  readonly listeners: ServerListeners;
  readonly frontends: Frontends;
}

/** The connections to other members, and the routes of the peer address, which are added once the member runs. */
interface PeerSide {
  readonly peerNetwork: PeerNetwork;
  readonly routes: Map<string, HttpHandler>;
}

/** Where a server listens: URLs with the ports that the system chose for port 0. */
export interface ListenAddresses {
  readonly clientUrls: readonly string[];
  readonly peerUrls: readonly string[];
}

export interface StartOptions {
  readonly onListening?: (addresses: ListenAddresses) => void;
  readonly signal?: AbortSignal;
}

/** A running server: a member and everything that listens. */
export class Server {
  private constructor(
    /** Rejects, once, with the error that made the member stop by itself. */
    readonly failed: Promise<never>,
    /** Accepts nothing new, completes the requests in progress, then closes everything. Resolves when all data is durable. */
    readonly stop: () => Promise<void>,
    /** Whether the web console is served below `/console/`. */
    readonly hasConsole: boolean,
    /**
     * Resolves when the member has joined its cluster: a quorum has committed an entry that it proposed after its start, and
     * it has applied the log up to there. Stays pending if the member stops first.
     */
    readonly ready: Promise<void>,
    /** Whether the member knows a leader now. */
    readonly hasLeader: () => boolean,
  ) {}

  /**
   * Resolves when clients are served. Clients that connect before that wait; other members get answers as soon as the
   * member runs.
   * @param onListening  called when every address is bound, which is long before `start` resolves
   * @param signal  ends the wait for the cluster, for a caller that is going to stop the server
   * @throws an Error whose message names the problem and, for a damaged directory, the remedy; MemberRemovedError
   */
  static async start(
    given: ServerOptions,
    logger: ServerLogger,
    { onListening, signal }: StartOptions = {},
  ): Promise<Server> {
    const stopSteps: (() => Promise<unknown>)[] = [];
    const stop = async (): Promise<void> => {
      for (const step of stopSteps.splice(0).reverse()) await step();
    };
    try {
      logStart(given, logger.named('server'));
      // First, because the installed files may be replaced while the server runs.
      const modules = await preloadModules(given, logger);
      const metrics = createMetrics(given.metrics);
      const beforeListening: StartContext = {
        options: given,
        logger,
        metrics,
        onStop: (step) => stopSteps.push(step),
        onStopped: (step) => stopSteps.unshift(step),
      };
      beforeListening.onStop(async () => metrics.close());
      beforeListening.onStop(async () => modules.tracing?.close());
      beforeListening.onStop(async () => modules.profiles?.close());
      // Before the data directory and the TLS keys are used.
      await checkFilePermissions(beforeListening);
      // Before the data directory is opened, which can take long: clients that connect meanwhile wait instead of failing.
      const network = await openTlsAndListeners(beforeListening);
      const { bound } = network.listeners;
      onListening?.({ clientUrls: [...bound.client.values()], peerUrls: [...bound.peer.values()] });
      const options = advertiseBoundPorts(given, bound);
      const context = { ...beforeListening, options };
      // Before the member, because members that bootstrap a cluster query each other: none may keep another one waiting.
      const peerSide = openPeerNetwork(context, network);
      const eventLoop = new EventLoop((callback) => void setImmediate(callback));
      const member = await openMember(context, network, peerSide, modules, eventLoop);
      // Before anything is served, because it fails if the audit log cannot be written.
      const rpc = openRpc(context, network, member, eventLoop, modules.tracing);
      const endpoints = createEndpointDependencies(member.node, metrics, logger.named('http'));
      // Before everything that waits for the cluster, because the cluster may be waiting for this member.
      servePeers(peerSide, member, endpoints);
      // Before the cluster is ready, because monitoring has to see that it is not.
      serveMetrics(network, endpoints);
      // Before clients can read corrupt data.
      if (options.tuning.initialCorruptCheck && !member.node.trouble.has('corruption')) await member.checks.initial();
      // Before clients are served, so that the cluster can tell them the addresses of this member.
      const ready = publish(context, member);
      await waitForCluster(context, Promise.race([ready, member.failed]), signal);
      const page = openConsole(context, member, peerSide, rpc, modules);
      serveClients(context, network, member, rpc, endpoints, new Map([...(modules.profiles?.routes ?? []), ...page]));
      return new Server(member.failed, stop, modules.consoleFiles.size > 0, ready, () => member.node.hasLeader);
    } catch (error) {
      await stop();
      throw error;
    }
  }
}

async function checkFilePermissions({ options, logger }: StartContext): Promise<void> {
  await restrictDataDirectory(options.member, logger.named('server'));
  await warnOfReadableKeys(options, logger.named('tls'));
}

/** Binds all addresses. Connections wait until `listeners.serve` names the server for their kind. */
async function openTlsAndListeners({ options, logger, onStop }: StartContext): Promise<Network> {
  const tls = await openServerTls(options, logger);
  onStop(async () => tls.close());
  const listeners = await openListeners(options, tls, logger);
  const frontends = new Frontends(listeners, systemClock, logger.named('http'));
  onStop(() => frontends.close());
  return { tls, listeners, frontends };
}

/** Serves the peer address. Until {@link servePeers} it answers raft's own requests, and others with 503. */
function openPeerNetwork(
  { options, logger, metrics, onStop }: StartContext,
  { tls, listeners, frontends }: Network,
): PeerSide {
  const peerNetwork = new PeerNetwork(options, logger, metrics, createDialer(tls.peer, options.member.dialFrom));
  onStop(async () => peerNetwork.remote.close());
  const routes = new Map<string, HttpHandler>();
  const server = frontends.openHttp({
    routes,
    access: undefined,
    guard: createPageGuard({ urls: options.advertise.peerUrls }),
    intercept: (request, response) => peerNetwork.take(request, response),
  });
  listeners.serve('peer', (socket, connection) => server.accept(socket, connection));
  return { peerNetwork, routes };
}

/** Recovers, bootstraps or joins, and starts raft. On stop all connections are closed before the member. */
async function openMember(
  { options, logger, metrics, onStop }: StartContext,
  { frontends }: Network,
  { peerNetwork }: PeerSide,
  modules: PreloadedModules,
  eventLoop: EventLoop,
): Promise<LocalMember> {
  const dependencies = createMemberDependencies(options, { logger, metrics, modules, peerNetwork, eventLoop });
  const member = await LocalMember.open(options, dependencies);
  const { node } = member;
  onStop(() => member.stop());
  onStop(() => frontends.close());
  onStop(() => transferLeadershipBeforeStop(node, logger));
  logMembers(node.membership, node.memberId, logger.named('cluster'));
  logAuthentication(node.auth, logger.named('auth'));
  recordOptionMetrics(metrics, options);
  registerMemberGauges(metrics, member);
  return member;
}

/** The others need not wait for an election timeout. */
async function transferLeadershipBeforeStop(node: Node, logger: ServerLogger): Promise<void> {
  const inTrouble = node.isLeader ? await node.clusterTrouble.unhealthyVoters() : [];
  const outcome = await node.members.transferLeadershipBeforeStop(LEADERSHIP_TRANSFER_MS, inTrouble);
  if (outcome !== 'not needed') logger.named('server').info('leadership transfer before stopping', { outcome });
}

/** Creates the gRPC services. They get no connections before {@link serveClients}. */
function openRpc(
  { options, logger, metrics, onStopped }: StartContext,
  { frontends }: Network,
  { node }: LocalMember,
  eventLoop: EventLoop,
  tracing: Tracing | undefined,
): Rpc {
  const clock = systemClock;
  const scheduler = new RangeScheduler({
    clock,
    nextIteration: (callback) => void setImmediate(callback),
    isPacing: () => server.isPacing,
    isBusy: () => server.isBusy,
    keepsArrivalOrder: options.limits.keepsArrivalOrder === true,
  });
  const services = createServices(node, options, {
    clock,
    scheduler,
    random: systemRandom,
    metrics,
    logger: logger.named('rpc'),
    methods: () => server.methods,
    openCalls: () => server.openCalls,
  });
  for (const { definition } of services) metrics.grpc.register(definition);
  const callMetrics = rpcMetrics(metrics);
  const audit = options.audit && new AuditLog({ ...options.audit, clock, logger: logger.named('audit') });
  // Calls that end during the stop are recorded, too.
  onStopped(async () => audit?.close());
  const authorizer = createAuthorizer(node);
  const slowest = new SlowestRequests(clock);
  const server = createRpcServer({
    services,
    authorizer,
    tracing,
    audit: audit && new Auditor(audit, options.audit!.reads),
    interceptors: [
      refuseOnLearner(node),
      refuseOutOfService(node),
      countClient(callMetrics),
      requireLeader(node, { clock, electionMs: options.member.electionMs }),
    ],
    metrics: callMetrics,
    slowRequests: new SlowRequestLog({
      thresholdMs: options.tuning.warningUnaryRequestDurationMs,
      logsAll: options.logging.level === 'debug',
      clock,
      logger: logger.named('rpc/slow-calls'),
      slowest,
    }),
    errorTrailers: limitTrailersOf(clientLimitsOf(options)),
    maxReceiveBytes: maxReceiveBytes(options),
    maxConcurrentStreams: options.limits.maxConcurrentStreams,
    floodPauseMs: options.limits.floodPauseMs,
    keepsArrivalOrder: options.limits.keepsArrivalOrder === true,
    keepalive: options.limits.grpcKeepAlive,
    minPingIntervalMs: options.limits.grpcMinPingIntervalMs,
    clock,
    logger: logger.named('rpc'),
    nextIteration: (callback) => eventLoop.nextIteration(callback),
  });
  metrics.service.floodPaced.readFrom(() => (server.isPacing ? 1 : 0));
  frontends.add((graceMs) => server.drain(graceMs));
  return {
    server,
    scheduler,
    logs: { authorizer, recent: audit && (() => audit.recent), slowest: () => slowest.recent },
  };
}

function maxReceiveBytes({ limits }: ServerOptions): number {
  return limits.maxRequestBytes + RPC_OVERHEAD_BYTES;
}

function servePeers({ peerNetwork, routes }: PeerSide, { node }: LocalMember, endpoints: EndpointDependencies): void {
  for (const [path, handler] of [...peerApiRoutes(node), ...peerRoutes(endpoints)]) routes.set(path, handler);
  peerNetwork.open();
}

function serveMetrics({ frontends }: Network, endpoints: EndpointDependencies): void {
  frontends.serveHttp('metrics', frontends.openHttp({ routes: metricsRoutes(endpoints), access: undefined }));
}

/** Stores name and client URLs of this member in the cluster. Resolves then, and never if it stops first. */
async function publish({ options, logger, onStop }: StartContext, { node, failed }: LocalMember): Promise<void> {
  const publishing = new AbortController();
  onStop(async () => publishing.abort());
  failed.catch(() => publishing.abort());
  await publishMember({
    memberId: node.memberId,
    membership: node.membership,
    name: options.member.name,
    clientUrls: options.advertise.clientUrls,
    propose: (name, clientUrls) => node.publish(name, clientUrls),
    clock: systemClock,
    random: systemRandom,
    logger: logger.named('server'),
    signal: publishing.signal,
  });
  if (publishing.signal.aborted) await new Promise(() => {});
}

/** Waits at most {@link CLUSTER_READY_MS}: a cluster that cannot elect a leader must still let operators inspect its members. */
async function waitForCluster({ logger }: StartContext, ready: Promise<void>, signal?: AbortSignal): Promise<void> {
  const timeout = new Deferred<void>();
  if (signal?.aborted) timeout.resolve();
  signal?.addEventListener('abort', () => timeout.resolve(), { once: true });
  const timer = systemClock.after(CLUSTER_READY_MS, () => {
    logger.named('server').warn('timed out waiting for the cluster to be ready; clients are served anyway');
    timeout.resolve();
  });
  await Promise.race([ready, timeout.promise]).finally(() => timer.cancel());
}

/** Serves gRPC and, on the same addresses or on their own, HTTP with the JSON gateway. @param optional  routes of parts that are not always on */
function serveClients(
  { options, logger }: StartContext,
  { listeners, frontends }: Network,
  { node }: LocalMember,
  { server: rpc }: Rpc,
  endpoints: EndpointDependencies,
  optional: Routes,
): void {
  const { corsOrigins, hostWhitelist, pageGuard, jsonGateway, clientHttpUrls } = options.listening;
  const gateway = (): Routes =>
    gatewayRoutes({
      methods: rpc.methods,
      maxReceiveBytes: maxReceiveBytes(options),
      corsOrigins,
      authenticatesByCertificate: () => node.auth.enabled,
      clock: systemClock,
    });
  const http = frontends.openHttp({
    routes: new Map([
      ...clientRoutes(endpoints),
      ['/limits', limitsHandler(clientLimitsOf(options))],
      ...(jsonGateway ? gateway() : []),
      ...optional,
    ]),
    access: { corsOrigins, hostWhitelist },
    guard:
      pageGuard &&
      createPageGuard({ ...pageGuard, urls: options.advertise.clientUrls, isActive: () => !node.auth.enabled }),
  });
  const maxBodyBytes = maxJsonBytes(maxReceiveBytes(options));
  // On a shared TLS address, HTTP clients may negotiate HTTP/2 as gRPC clients do.
  const web = clientHttpUrls.length === 0 ? createHttp2Handler(http, true, maxBodyBytes) : undefined;
  listeners.serve('grpc', (socket, { secure, identity, onFirstRequest }) =>
    rpc.accept(socket, { identity, onGreeted: onFirstRequest, ...(secure && web && { web }) }),
  );
  frontends.serveHttp('http', http, maxBodyBytes);
  logger.named('server').info('ready to serve client requests', { urls: listeners.urls });
  logServing(options.listening, logger.named('server'));
}

/** The web console. Nothing is recorded for it if it is off. */
function openConsole(
  { options, metrics, onStop }: StartContext,
  { node }: LocalMember,
  { peerNetwork }: PeerSide,
  { server: { methods }, scheduler, logs }: Rpc,
  { consoleFiles: files }: PreloadedModules,
): Routes {
  if (files.size === 0) return new Map();
  const activity = new ActivityRecorder(metrics, systemClock);
  onStop(async () => activity.close());
  return consoleRoutes({
    files,
    settings: {
      member: options.member.name,
      isReadOnly: options.listening.console === 'read-only',
      kontikictl: kontikictlCommand(),
    },
    activity,
    logs,
    members: {
      memberId: node.memberId,
      clock: systemClock,
      members: () => node.membership.list(),
      isConnected: (id) => activity.isConnected(id),
      status: () => memberStatusOf(node),
      statusOf: (peerUrls) => peerNetwork.remote.status(peerUrls, STATUS_TIMEOUT_MS),
    },
    keys: { methods, store: node.store, scheduler, clock: systemClock },
  });
}
