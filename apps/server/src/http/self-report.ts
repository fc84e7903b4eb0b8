import { hexId } from '@kontiki/cluster';
import { type HttpHandler, type HttpRequest, onlyGet } from '@kontiki/daemon/http';
import type { Clock } from '@kontiki/std';
import type { Authorizer } from '../admission/authorization.js';
import type { AuditLog } from '../audit/audit-log.js';
import type { ReportedSettings } from '../config/reported-settings.js';
import type { Parts } from '../member-parts.js';
import type { ClientGate } from '../membership/client-gate.js';
import { estimatedBytes } from '../memory/states.js';
import { countKeys } from '../observability/key-count.js';
import type { RefusedPeers } from '../observability/refused-peers.js';
import type { RangeScheduler } from '../reads/range-scheduler.js';

/** A denial is confirmed with the leader first, and the report must not wait for one. */
const AUTHORIZATION_TIMEOUT_MS = 500;

export interface SelfReportPorts {
  readonly member: Parts<'consensus' | 'store' | 'memory' | 'trouble' | 'peerGuard'>;
  readonly settings: ReportedSettings;
  readonly refusedPeers: Pick<RefusedPeers, 'list'>;
  readonly gate: Pick<ClientGate, 'isOpen'>;
  readonly authorizer: Authorizer;
  readonly scheduler: Pick<RangeScheduler, 'run'>;
  readonly auditLog?: Pick<AuditLog, 'diskUsage'> | undefined;
  readonly clock: Pick<Clock, 'after'>;
}

/**
 * `/self-report`: what this member knows about itself. It needs no leader, and uses HTTP because a member that cannot
 * join its cluster serves no gRPC. Callers other than root get no more than the metrics show.
 */
export function selfReportHandler(ports: SelfReportPorts): HttpHandler {
  const { member, settings, refusedPeers, authorizer } = ports;
  return onlyGet(async (request) => {
    const { consensus, store, memory, trouble, peerGuard } = member;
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
      ...((await maySeeAll(ports, request)) && {
        settings: { ...settings, authentication: !authorizer.isOpen },
        troubleReasons: Object.fromEntries(trouble.kinds.map((kind) => [kind, trouble.reasonOf(kind)])),
        auditLog: await ports.auditLog?.diskUsage(),
        // Damaged data cannot be measured, and the rest of the report is still needed.
        sizes: request.query.get('sizes') === 'true' ? await measure(ports, request).catch(() => undefined) : undefined,
      }),
    };
    const headers = { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' };
    return { status: 200, headers, body: JSON.stringify(report) };
  });
}

async function maySeeAll({ gate, authorizer, clock }: SelfReportPorts, request: HttpRequest): Promise<boolean> {
  // Until then, the member does not know whether its cluster requires a login.
  if (!gate.isOpen) return false;
  if (authorizer.isOpen) return true;
  const { authorization: token, origin } = request.headers;
  // A browser presents its certificate on behalf of any web page.
  const identity = origin === undefined ? request.identity : undefined;
  if (token === undefined && identity === undefined) return false;
  const authorization = authorizer.create({ metadata: (key) => (key === 'token' ? token : undefined), identity });
  return new Promise((resolve) => {
    const timer = clock.after(AUTHORIZATION_TIMEOUT_MS, () => resolve(false));
    const settle = (isRoot: boolean): void => {
      timer.cancel();
      resolve(isRoot);
    };
    authorization.admit('root', undefined as never).then(
      () => settle(true),
      () => settle(false),
    );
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
