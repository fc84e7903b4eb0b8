import { createAuthorizer } from '../admission/authorization.js';
import { AuditLog } from '../audit/audit-log.js';
import { Auditor } from '../audit/auditor.js';
import type { Availability } from '../availability/availability.js';
import { clientLimitsOf, limitTrailersOf } from '../config/client-limits.js';
import type { ServerOptions } from '../config/options.js';
import type { EventLoop } from '../consensus/event-loop.js';
import type { CallLogs } from '../console/logs.js';
import type { MemberPorts } from '../member/context/dependencies.js';
import type { LocalMember } from '../member/local-member.js';
import { rpcMetrics } from '../member/metrics-wiring.js';
import { EventPacer } from '../memory/event-pacer.js';
import { sharesOf } from '../memory/shares.js';
import { PlanSender } from '../reads/plan-sender.js';
import { RangeScheduler } from '../reads/range-scheduler.js';
import { createCheck } from '../rpc/calls/check-call.js';
import { RefusalLog } from '../rpc/diagnostics/refusal-log.js';
import { SlowRequestLog } from '../rpc/diagnostics/slow-request-log.js';
import { SlowestRequests } from '../rpc/diagnostics/slowest-requests.js';
import { createRpcServer, type RpcServer } from '../rpc/server.js';
import { ClientTable } from '../rpc/services/clients/client-table.js';
import type { SearchAudit } from '../rpc/services/clients/find-authors.js';
import type { Waiters } from '../rpc/services/locks/waiters.js';
import { createServices, RPC_OVERHEAD_BYTES } from '../rpc/services/services.js';
import { RecentRevisions } from '../rpc/services/usage/recent-revisions.js';
import { isMemberBlocked } from './blocked-member.js';
import type { StartContext } from './start-context.js';

/** The gRPC services, and who may call them. */
export interface Rpc {
  readonly server: RpcServer;
  readonly scheduler: RangeScheduler;
  readonly clients: ClientTable;
  readonly logs: Omit<CallLogs, 'search'>;
  /** Is replaced before clients are served, when the other members can be asked. */
  readonly auditSearch: { search: SearchAudit };
  /** `undefined` if auditing is disabled. */
  readonly auditLog: Pick<AuditLog, 'run' | 'lastExpiredLine' | 'diskUsage'> | undefined;
}

/** Creates the gRPC services. */
export function openRpc(
  { options, logger, metrics, onStop, onStopped }: StartContext,
  { clock, random, nextIteration, tracing, limits, createGrpcEngine, listClientsAt }: MemberPorts,
  member: LocalMember,
  availability: Availability,
  eventLoop: EventLoop,
  waiters: Waiters,
  hasInvalidCertificateFiles: () => boolean,
): Rpc {
  const scheduler = new RangeScheduler({
    clock,
    nextIteration,
    isPacing: () => server.isPacing,
    isBusy: () => server.isBusy,
    keepsArrivalOrder: options.limits.keepsArrivalOrder === true,
  });
  const recentRevisions = new RecentRevisions(member.store, clock);
  onStopped(async () => recentRevisions.close());
  const shares = sharesOf(options.limits.memoryBudgetBytes);
  const clients = new ClientTable(member, clock);
  const auditSearch: Rpc['auditSearch'] = { search: async () => '{}' };
  const services = createServices(member, options, {
    availability,
    searchAudit: (query) => auditSearch.search(query),
    clients,
    listClientsAt,
    hasInvalidCertificateFiles,
    onStop: (callback) => onStop(async () => callback()),
    waiters,
    clock,
    scheduler,
    plans: new PlanSender({
      scheduler,
      clock,
      logger: logger.named('rpc'),
      isSpaceShort: () => member.database.sizeBytes() > (member.quota.limitBytes ?? Number.POSITIVE_INFINITY) / 2,
      isMemberBlocked: () => isMemberBlocked(member),
      isQueueLong: () => server.queuedBytes > shares.responses / 4,
      ...limits?.responses,
    }),
    pacing: new EventPacer({
      clock,
      maxQueuedBytes: shares.responses,
      queuedBytes: () => server.queuedBytes - server.stalledBytes,
      freeBytes: () => member.memory?.poll().freeBytes ?? Number.POSITIVE_INFINITY,
      pauseMs: () => member.memory?.poll().pauseMs ?? 0,
    }),
    recentRevisions,
    random,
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
  const authorizer = createAuthorizer(member);
  const slowest = new SlowestRequests(clock);
  onStopped(async () => slowest.stop());
  const server = createRpcServer({
    services,
    createEngine: createGrpcEngine,
    authorizer,
    tracing,
    audit: audit && new Auditor(audit, options.audit!.reads),
    checkOf: (method) => createCheck(availability, callMetrics, method),
    metrics: callMetrics,
    slowRequests: new SlowRequestLog({
      thresholdMs: options.tuning.warningUnaryRequestDurationMs,
      logsAll: options.logging.level === 'debug',
      clock,
      logger: logger.named('rpc/slow-calls'),
      slowest,
    }),
    refusals: new RefusalLog(clock, logger.named('rpc')),
    errorTrailers: limitTrailersOf(clientLimitsOf(options)),
    maxReceiveBytes: maxReceiveBytes(options),
    maxConcurrentStreams: options.limits.maxConcurrentStreams,
    shares,
    pauseMs: () => member.memory?.poll().pauseMs ?? 0,
    floodPauseMs: options.limits.floodPauseMs,
    keepsArrivalOrder: options.limits.keepsArrivalOrder === true,
    keepalive: options.limits.grpcKeepAlive,
    minPingIntervalMs: options.limits.grpcMinPingIntervalMs,
    clock,
    logger: logger.named('rpc'),
    nextIteration: (callback) => eventLoop.nextIteration(callback),
  });
  metrics.service.floodPaced.readFrom(() => (server.isPacing ? 1 : 0));
  return {
    server,
    scheduler,
    clients,
    auditSearch,
    auditLog: audit,
    logs: { authorizer, recent: audit && (() => audit.recent), slowest: () => slowest.recent },
  };
}

export function maxReceiveBytes({ limits }: ServerOptions): number {
  return limits.maxRequestBytes + RPC_OVERHEAD_BYTES;
}
