import { randomUUID } from 'node:crypto';
import { hexId } from '@kontiki/cluster';
import { remoteAddressOf } from '@kontiki/daemon/address';
import { isSecure } from '@kontiki/daemon/flags';
import { createHttp2Handler, type Routes, textResponse } from '@kontiki/daemon/http';
import { rpc as messages } from '@kontiki/proto';
import { systemClock } from '@kontiki/std/node';
import { createAuditSearch } from '../audit/search.js';
import { clientLimitsOf } from '../config/client-limits.js';
import { ActivityRecorder } from '../console/activity.js';
import { consoleRoutes } from '../console/routes.js';
import { gatewayRoutes, maxJsonBytes } from '../gateway/gateway.js';
import { createMemberPageGuard } from '../http/foreign-pages.js';
import { limitsHandler } from '../http/limits.js';
import { metricsHandler } from '../http/metrics.js';
import { isAdministrator } from '../http/report-access.js';
import { clientRoutes } from '../http/routes.js';
import type { PreloadedModules } from '../member/system/preload.js';
import { sharesOf } from '../memory/shares.js';
import { collectCertificates } from '../observability/certificate-metrics.js';
import { logServing } from '../observability/events.js';
import { kontikictlCommand } from '../observability/kontikictl-command.js';
import { AuditRequests } from '../peers/audit-requests.js';
import { routesForOwnCluster } from '../peers/identity.js';
import { memberStatusOf } from '../peers/status.js';
import { receiveLimitsOf } from '../rpc/server.js';
import { connectionsBehindGate } from './behind-gate.js';
import type { TrackConnection } from './frontends.js';
import type { Network, PeerSide } from './open-network.js';
import { maxReceiveBytes } from './open-rpc.js';
import type { Listeners, ServingMember } from './serving-member.js';
import type { StartContext } from './start-context.js';
import { trackRevisions } from './track-revisions.js';

/** A long JSON body is copied so many times as often as a gRPC message. */
const JSON_COPIES = 4;
const CLOSED_INACTIVE = 'closed connections for lack of memory: they were idle, or their clients had stopped reading';
const CONSOLE_OFF =
  'The web console is off. Start this member with --console=on, or put `console: "on"` into its configuration file. It also needs the JSON gateway (--enable-grpc-gateway).';

/** How long the console waits for the state of another member. */
const STATUS_TIMEOUT_MS = 1000;

export function listenersOf(
  context: Pick<StartContext, 'options' | 'metrics'>,
  { tls, frontends }: Network,
  { peerNetwork, routes }: PeerSide,
): Listeners {
  return {
    serve({ peers, metrics }, member) {
      for (const [path, handler] of peers) routes.set(path, handler);
      peerNetwork.open(member);
      context.metrics.onScrape((family, scope) =>
        collectCertificates(family, tls, systemClock.now(), scope === 'administrator' || !member.auth.enabled),
      );
      // No login applies to these addresses.
      const guard = createMemberPageGuard(context.options, () => false);
      frontends.serveHttp('metrics', frontends.openHttp({ routes: metrics, access: undefined, guard }));
    },
    hasInvalidCertificateFiles: () => [tls.client, tls.peer].some((side) => side?.hasInvalidFiles),
    close: () => frontends.close(),
  };
}

/** Serves gRPC and, on the same addresses or on their own, HTTP with the JSON gateway. @param further  routes of other parts */
export function serveClients(
  { options, logger }: StartContext,
  { tls, listeners, frontends }: Network,
  { member, rpc: { server: rpc, clients, logs }, gate, availability, endpoints }: ServingMember,
  further: Routes,
): void {
  const access = { member, gate, authorizer: logs.authorizer, isRootPassword: async () => false, clock: systemClock };
  const { corsOrigins, hostWhitelist, jsonGateway, clientHttpUrls } = options.listening;
  const shares = sharesOf(options.limits.memoryBudgetBytes);
  const gateway = (): Routes =>
    gatewayRoutes({
      methods: rpc.methods,
      maxReceiveBytes: maxReceiveBytes(options),
      maxWholeBytes: shares.jsonResponse,
      freeBytes: () => member.memory?.poll().freeBytes ?? Number.POSITIVE_INFINITY,
      corsOrigins,
      authenticatesByCertificate: () => member.auth.enabled,
      clock: systemClock,
      availability,
      onShutdown: (callback) => frontends.add(async () => callback()),
      nextIteration: (callback) => void setImmediate(callback),
    });
  const maxBodyBytes = maxJsonBytes(maxReceiveBytes(options));
  const limits = receiveLimitsOf(shares, maxBodyBytes);
  const http = frontends.openHttp({
    limits: {
      maxTotalBodyBytes: limits.maxReceivedBytesOfAll,
      maxAdmittedBodyBytes: shares.longRequests / JSON_COPIES,
    },
    pauseMs: () => member.memory?.garbagePauseMs() ?? 0,
    routes: new Map([
      ...clientRoutes(endpoints),
      ['/metrics', metricsHandler(endpoints.metrics, 'clients', (request) => isAdministrator(access, request))],
      ['/limits', limitsHandler(clientLimitsOf(options))],
      ...(jsonGateway ? gateway() : []),
      ...further,
    ]),
    access: { corsOrigins, hostWhitelist },
    guard: createMemberPageGuard(options, () => member.auth.enabled),
  });
  // On a shared TLS address, HTTP clients may negotiate HTTP/2 as gRPC clients do.
  const web = clientHttpUrls.length === 0 ? createHttp2Handler(http, true, maxBodyBytes) : undefined;
  member.memory?.limitConnections(
    listeners.clients,
    [...options.listening.clientUrls, ...clientHttpUrls].some(isSecure),
    (keep) => {
      const connections = rpc.closeInactive(keep) + http.closeStalled(keep) + listeners.idle.closeOldest();
      if (connections > 0) logger.named('server').warn(CLOSED_INACTIVE, { connections });
    },
  );
  frontends.add((graceMs) => rpc.drain(graceMs));
  // The gate delays or refuses HTTP/2 connections, so probes and Prometheus must not negotiate that protocol meanwhile.
  const chooseProtocol = (): void => tls.client?.preferHttp1(gate.state !== 'serving');
  chooseProtocol();
  gate.onChange(chooseProtocol);
  const track: TrackConnection = (socket, { identity }) => {
    if (socket.destroyed) return {};
    const { close, ...reports } = clients.open(remoteAddressOf(socket), identity, socket);
    socket.on('close', close);
    return reports;
  };
  listeners.serve(
    'grpc',
    connectionsBehindGate(gate, (socket, connection) => {
      const { secure, identity, onFirstRequest: onGreeted } = connection;
      rpc.accept(socket, {
        identity,
        onGreeted,
        ...track(socket, connection),
        ...(secure && web && { web }),
      });
    }),
  );
  frontends.serveHttp('http', http, maxBodyBytes, limits, track);
  void gate.opened.then(() => {
    logger.named('server').info('ready to serve client requests', { urls: listeners.urls });
    logServing(options.listening, logger.named('server'));
  });
}

/** The web console, and the audit search for the consoles of other members. Nothing is recorded if both are off. */
export async function openConsole(
  context: StartContext,
  serving: ServingMember,
  { peerNetwork, routes: peerRoutes }: PeerSide,
  { consoleFiles: files }: PreloadedModules,
): Promise<Routes> {
  const { options, metrics, onStop, lifetimes } = context;
  const { member } = serving;
  const {
    server: { methods },
    scheduler,
    logs,
  } = serving.rpc;
  const hasConsole = options.listening.console !== 'off' && files.size > 0;
  const revisions = hasConsole || options.audit ? await trackRevisions(context, serving, systemClock) : undefined;
  const audit = new AuditRequests({
    memberId: member.consensus.memberId,
    remote: peerNetwork.remote,
    searchOwn: createAuditSearch(
      options.audit && {
        ...options.audit,
        isInHistory: revisions!.isInHistory,
        lastExpiredLine: () => serving.rpc.auditLog!.lastExpiredLine,
      },
    ),
    members: () => member.membership.list(),
    createTicket: () => randomUUID(),
  });
  serving.rpc.auditSearch.search = (query) => audit.search(query);
  for (const [path, handler] of routesForOwnCluster(member, audit.routes)) peerRoutes.set(path, handler);
  if (options.listening.console === 'off') return new Map([['/console/', () => textResponse(404, CONSOLE_OFF)]]);
  if (!hasConsole) return new Map();
  const activity = new ActivityRecorder(metrics, systemClock, revisions!.times);
  onStop(async () => activity.close());
  return consoleRoutes({
    files,
    settings: {
      member: options.member.name,
      clusterId: hexId(member.consensus.clusterId),
      isReadOnly: options.listening.console === 'read-only',
      kontikictl: kontikictlCommand(),
    },
    activity,
    logs: { ...logs, search: (query) => audit.search(query) },
    members: {
      memberId: member.consensus.memberId,
      clock: systemClock,
      members: () => member.membership.list(),
      isConnected: (id) => activity.isConnected(id),
      alarms: () =>
        (['NOSPACE', 'CORRUPT'] as const).flatMap((name) =>
          member.alarms.list(messages.AlarmType[name]).map(({ memberID }) => ({ memberId: memberID, name })),
        ),
      status: () => memberStatusOf(member, lifetimes?.()),
      statusOf: (peerUrls) => peerNetwork.remote.status(peerUrls, STATUS_TIMEOUT_MS),
    },
    keys: { methods, store: member.store, scheduler, clock: systemClock },
  });
}
