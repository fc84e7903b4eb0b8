import type { EventPacing } from '@kontiki/rules';
import type { Clock, Logger, Random } from '@kontiki/std';
import { QuotaGate } from '../../admission/quotas/quota-gate.js';
import { collectQuotas } from '../../admission/quotas/quota-metrics.js';
import { QuotaTable } from '../../admission/quotas/quota-table.js';
import { UserGate } from '../../admission/quotas/user-gate.js';
import type { Availability } from '../../availability/availability.js';
import { clientLimitsOf } from '../../config/client-limits.js';
import type { ServerOptions } from '../../config/options.js';
import type { MemberParts } from '../../member-parts.js';
import { maxSnapshotsOf, sharesOf } from '../../memory/shares.js';
import type { ServerMetrics } from '../../observability/server-metrics.js';
import { LongEvents } from '../../reads/long-events.js';
import type { PlanSender } from '../../reads/plan-sender.js';
import type { RangeScheduler } from '../../reads/range-scheduler.js';
import type { Service } from '../service.js';
import { authService } from './auth.js';
import type { ClientTable } from './clients/client-table.js';
import { clientsService } from './clients/clients.js';
import type { SearchAudit } from './clients/find-authors.js';
import type { ListClientsAt } from './clients/relay.js';
import { WatcherOwners } from './clients/watcher-owners.js';
import { clusterService } from './cluster.js';
import { healthService, ServingStatus } from './health.js';
import { kvService } from './kv/kv.js';
import { leaseService } from './lease/lease.js';
import { AbandonedKeys } from './locks/abandoned-keys.js';
import { CandidateTurns } from './locks/candidate-turns.js';
import type { Methods } from './locks/delegated-calls.js';
import { electionService } from './locks/election.js';
import { lockService } from './locks/lock.js';
import type { Waiters } from './locks/waiters.js';
import { limitUsage } from './maintenance/limit-usage.js';
import { maintenanceService } from './maintenance/maintenance.js';
import { quotasService } from './quotas.js';
import { rebuildsService } from './rebuilds.js';
import type { RecentRevisions } from './usage/recent-revisions.js';
import { usageService } from './usage/usage.js';
import { warnOfFutureWatchers } from './watch/future-watchers.js';
import { watchService } from './watch/watch.js';
import { watchAdmission } from './watch/watch-admission.js';

/** Difference between the limits for a gRPC message and for a log entry. */
export const RPC_OVERHEAD_BYTES: number = 512 * 1024;

export interface ServiceDependencies {
  readonly availability: Availability;
  readonly clock: Clock;
  readonly scheduler: RangeScheduler;
  readonly clients: ClientTable;
  readonly listClientsAt: ListClientsAt | undefined;
  readonly searchAudit: SearchAudit;
  readonly plans: PlanSender;
  readonly pacing?: EventPacing;
  readonly recentRevisions: RecentRevisions;
  readonly random: Random;
  readonly logger: Logger;
  /** The handlers of all services, because some services call others. Not available before the server is created. */
  methods(): Methods;
  /** Number of unary calls that wait for their response. */
  openCalls(): number;
  hasInvalidCertificateFiles(): boolean;
  /** Must call back when the member stops, before it closes its connections. */
  onStop(callback: () => void): void;
  readonly waiters: Waiters;
  readonly metrics: Pick<ServerMetrics, 'service' | 'watch' | 'lease' | 'onScrape'>;
}

/** Creates all gRPC services. */
export function createServices(
  member: MemberParts,
  options: ServerOptions,
  dependencies: ServiceDependencies,
): Service[] {
  const { clock, scheduler, clients, plans, recentRevisions, random, logger, metrics, methods, openCalls } =
    dependencies;
  const status = new ServingStatus(dependencies.availability);
  const delegated = {
    methods,
    waiters: dependencies.waiters,
    longEvents: new LongEvents(),
    abandonedKeys: new AbandonedKeys(member, logger),
  };
  const turns = new CandidateTurns(clock, () => member.memory?.poll().pauseMs ?? 0);
  const limits = clientLimitsOf(options);
  const pausesForDefrag = options.featureGates.get('StopGRPCServiceOnDefrag') === true;
  const table = new QuotaTable(member);
  const users = new UserGate(member, { table, clock, logger });
  const maxWaitingBytes = sharesOf(options.limits.memoryBudgetBytes).delayedWrites;
  metrics.onScrape((family, scope) => collectQuotas(family, table, scope === 'monitoring' || !member.auth.enabled));
  const watchers = new WatcherOwners(member.store);
  return [
    kvService(member, {
      maxTxnOps: options.limits.maxTxnOps,
      quotas: new QuotaGate(member, { table, clock, maxWaitingBytes, maxRequestBytes: options.limits.maxRequestBytes }),
      scheduler,
      plans,
      rangeSeconds: metrics.service.rangeSeconds,
    }),
    watchService(member, {
      plans,
      beforeEnd(callback) {
        dependencies.onStop(callback);
        dependencies.availability.beforeEndingWatches(callback);
      },
      pacing: dependencies.pacing,
      progressNotifyMs: options.tuning.watchProgressNotifyIntervalMs,
      fragmentBytes: options.limits.maxRequestBytes + RPC_OVERHEAD_BYTES,
      clock,
      random,
      ...watchAdmission(member, users, watchers, warnOfFutureWatchers(member, logger)),
      streams: metrics.watch.streams,
      events: metrics.watch.events,
      sendSeconds: metrics.watch.sendSeconds,
    }),
    leaseService(member, { renewed: metrics.lease.renewed, users, clients }),
    clusterService(member),
    rebuildsService(member),
    usageService(member, { scheduler, recentRevisions }),
    quotasService(member, table),
    clientsService(member, {
      clients,
      watchers,
      scheduler,
      clock,
      listAt: dependencies.listClientsAt,
      searchAudit: dependencies.searchAudit,
    }),
    maintenanceService(member, {
      clock,
      logger,
      scheduler,
      maxSnapshots: maxSnapshotsOf(options.limits.memoryBudgetBytes, options.limits.maxRequestBytes),
      hasSpareMemory: () => (member.memory?.poll().spareBytes ?? 1) > 0,
      status: pausesForDefrag ? status : undefined,
      compacted: () => plans.holds.awaitCompaction(member.store.compacted()),
      limits: () => limitUsage(limits, member, openCalls),
      hasInvalidCertificateFiles: dependencies.hasInvalidCertificateFiles,
    }),
    authService(member, logger, clients),
    lockService(delegated, turns),
    electionService(delegated, turns, () => member.hasEtcdMember()),
    healthService(status),
  ];
}
