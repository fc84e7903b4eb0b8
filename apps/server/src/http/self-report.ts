import { hexId } from '@kontiki/cluster';
import { type HttpHandler, type HttpRequest, onlyGet } from '@kontiki/daemon/http';
import type { AuditLog } from '../audit/audit-log.js';
import type { ClientGate } from '../availability/client-gate.js';
import type { ReportedSettings } from '../config/reported-settings.js';
import type { Parts } from '../member-parts.js';
import { estimatedBytes } from '../memory/states.js';
import { countKeys } from '../observability/key-count.js';
import type { RefusedPeers } from '../observability/refused-peers.js';
import { peerErrorsOf, type ReportedWarning } from '../observability/warning-states.js';
import type { RangeScheduler } from '../reads/range-scheduler.js';
import { acceptsPassword, isAdministrator, type ReportAccessPorts } from './report-access.js';

export interface SelfReportPorts extends ReportAccessPorts {
  readonly member: Parts<'consensus' | 'store' | 'memory' | 'trouble' | 'peerGuard' | 'membership'>;
  readonly gate: Pick<ClientGate, 'isOpen' | 'state'>;
  readonly settings: ReportedSettings;
  readonly refusedPeers: Pick<RefusedPeers, 'list'>;
  readonly scheduler: Pick<RangeScheduler, 'run'>;
  readonly auditLog?: Pick<AuditLog, 'diskUsage'> | undefined;
  readonly configFile: string | undefined;
  comparableSettings(): Readonly<Record<string, string>>;
  warnings(): readonly ReportedWarning[];
  /** Refreshes the warnings about peers for the next request. Must limit its own rate. */
  checkPeers(): void;
}

/**
 * `/self-report`: what this member knows about itself. It needs no leader, and uses HTTP because a member that cannot
 * join its cluster serves no gRPC. Only administrators get settings and warnings.
 */
export function selfReportHandler(ports: SelfReportPorts): HttpHandler {
  const { member, settings, refusedPeers, authorizer, gate } = ports;
  return onlyGet(async (request) => {
    const { consensus, store, memory, trouble, peerGuard } = member;
    ports.checkPeers();
    const isRoot = await isAdministrator(ports, request);
    // All members may be in these states, and the remedy of `doctor` needs their names and addresses.
    const hasConflict = gate.state === 'identity_conflict' || gate.state === 'restored_alone';
    const report = {
      id: hexId(consensus.memberId),
      revision: store.revision,
      keys: countKeys(store),
      memoryEstimateBytes: memory && estimatedBytes(memory.stored),
      refusedPeers: refusedPeers.list(),
      identity: peerGuard.identity,
      identityConflicts: peerGuard.conflicts.map(({ id, peerUrl, revision, keys }) => ({
        id: hexId(id),
        peerUrl,
        revision,
        keys,
      })),
      ...(!isRoot && acceptsPassword(ports) && { acceptsPassword: true }),
      // Nobody can log in to a cluster that has never formed.
      ...(!isRoot && !gate.isOpen && authorizer.isOpen && { peerErrors: peerErrorsOf(ports.warnings()) }),
      ...(hasConflict &&
        (isRoot || authorizer.isOpen) && {
          members: member.membership.list().map(({ id, name, peerUrls, clientUrls, isLearner }) => ({
            id: hexId(id),
            name,
            peerUrls,
            clientUrls,
            isLearner,
          })),
        }),
      ...(isRoot && {
        warnings: ports.warnings(),
        comparableSettings: ports.comparableSettings(),
        configFile: ports.configFile,
      }),
      ...(isRoot &&
        gate.isOpen && {
          settings: { ...settings, authentication: !authorizer.isOpen },
          troubleReasons: Object.fromEntries(trouble.kinds.map((kind) => [kind, trouble.reasonOf(kind)])),
          auditLog: await ports.auditLog?.diskUsage(),
          // Damaged data cannot be measured, and the rest of the report is still needed.
          sizes:
            request.query.get('sizes') === 'true' ? await measure(ports, request).catch(() => undefined) : undefined,
        }),
    };
    const headers = { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' };
    return { status: 200, headers, body: JSON.stringify(report) };
  });
}

/** Walks the index in time slices, so writes need no counters for it. */
async function measure(
  { member, scheduler }: SelfReportPorts,
  { peer, signal }: HttpRequest,
): Promise<{ readonly liveBytes: number; readonly historyBytes: number }> {
  const { entries } = await scheduler.run(peer, (pause) => member.store.scan.usage({ maxEntries: 0 }, signal, pause));
  const [all] = entries;
  return { liveBytes: all?.current.bytes ?? 0, historyBytes: all?.history.bytes ?? 0 };
}
