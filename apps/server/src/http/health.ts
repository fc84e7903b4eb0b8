import {
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  onlyGet,
  TEXT,
  textResponse,
} from '@kontiki/daemon/http';
import { withReason } from '@kontiki/daemon/log';
import { type Logger, messageOf } from '@kontiki/std';
import type { HealthMetrics } from '../observability/server-metrics.js';
import type { TroubleKind } from '../observability/trouble.js';

export type AlarmName = 'NOSPACE' | 'CORRUPT';

/** The member's side of the health checks. Each read must settle within the request timeout. */
export interface HealthProbe {
  serializableRead(): Promise<void>;
  /** Reads one key after a read barrier, which needs a leader. */
  linearizableRead(): Promise<void>;
  /** Alarms of all members. */
  alarms(): readonly AlarmName[];
  /** Why clients should use another member for that trouble; `undefined` if they need not. */
  trouble(kind: TroubleKind): string | undefined;
  /** Why the member does not serve clients yet; `undefined` if it does. */
  gateRefusal(): string | undefined;
  /** Whether the member refuses nearly all writes for lack of memory. Like NOSPACE, that fails `/health` on any member. */
  isMemoryExhausted?(): boolean;
  hasLeader(): boolean;
  isLearner(): boolean;
}

interface Check {
  readonly name: string;
  readonly on: readonly ('livez' | 'readyz')[];
  /** Must reject with the reason if the check fails. */
  run(): Promise<void>;
}

/**
 * `/health`, `/livez`, `/readyz`, and each check as a path below the last two. Bodies are those of etcd, with verbose lines
 * in a fixed order.
 */
export function healthRoutes(
  probe: HealthProbe,
  metrics: HealthMetrics,
  logger: Logger,
): ReadonlyMap<string, HttpHandler> {
  const onRejected = (request: HttpRequest): void =>
    logger.warn('Health request error', { path: request.path, 'status-code': 405 });
  const routes = new Map<string, HttpHandler>();
  routes.set(
    '/health',
    onlyGet((request) => health(request, probe, metrics, logger), onRejected),
  );
  for (const endpoint of ['livez', 'readyz'] as const) {
    const checks = checksOf(probe).filter(({ on }) => on.includes(endpoint));
    const run = (request: HttpRequest, chosen: readonly Check[]): Promise<HttpResponse> =>
      runChecks(request, endpoint, chosen, metrics, logger);
    routes.set(
      `/${endpoint}`,
      onlyGet((request) => run(request, withoutExcluded(request, checks, logger)), onRejected),
    );
    for (const check of checks) {
      routes.set(
        `/${endpoint}/${check.name}`,
        onlyGet((request) => run(request, [check]), onRejected),
      );
    }
  }
  return routes;
}

function checksOf(probe: HealthProbe): readonly Check[] {
  const checkTrouble = (kind: TroubleKind): void => {
    const reason = probe.trouble(kind);
    if (reason !== undefined) throw new Error(reason);
  };
  const checkGate = async (): Promise<void> => {
    const refusal = probe.gateRefusal();
    if (refusal !== undefined) throw new Error(refusal);
  };
  return [
    { name: 'serializable_read', on: ['livez', 'readyz'], run: () => probe.serializableRead() },
    {
      name: 'data_corruption',
      on: ['readyz'],
      async run() {
        if (probe.alarms().includes('CORRUPT')) throw new Error('alarm activated: CORRUPT');
        checkTrouble('corruption');
        checkTrouble('files_lost');
      },
    },
    // The read would wait until the member has caught up.
    { name: 'linearizable_read', on: ['readyz'], run: () => checkGate().then(() => probe.linearizableRead()) },
    {
      name: 'non_learner',
      on: ['readyz'],
      async run() {
        if (probe.isLearner()) throw new Error('not supported for learner');
      },
    },
    {
      name: 'disk_space',
      on: ['readyz'],
      async run() {
        // No other member accepts writes then, and clients must reach one to read and to delete.
        if (!probe.alarms().includes('NOSPACE')) checkTrouble('low_space');
      },
    },
    { name: 'disk_stall', on: ['readyz'], run: async () => checkTrouble('disk_stall') },
    { name: 'memory', on: ['readyz'], run: async () => checkTrouble('low_memory') },
    { name: 'client_gate', on: ['readyz'], run: checkGate },
  ];
}

async function health(
  request: HttpRequest,
  probe: HealthProbe,
  metrics: HealthMetrics,
  logger: Logger,
): Promise<HttpResponse> {
  const excluded = new Set(request.query.getAll('exclude'));
  const problem = await whyUnhealthy(probe, excluded, request.query.get('serializable') === 'true');
  const body = JSON.stringify({ health: String(problem === undefined), reason: problem?.reason ?? '' });
  if (problem === undefined) {
    metrics.success.add();
    return { status: 200, headers: { 'Content-Type': TEXT }, body };
  }
  metrics.failure.add();
  logger.warn(problem.message, withReason('not-serving', { ...problem.fields }));
  logger.warn('/health error', withReason('not-serving', { output: body, 'status-code': 503 }));
  return textResponse(503, body);
}

/** The reason in the response, and the line that etcd logs for it. */
interface Problem {
  readonly reason: string;
  readonly message: string;
  readonly fields?: Readonly<Record<string, string>>;
}

/** Each kind of trouble, and the name that excludes it from `/health`. */
const TROUBLES: readonly (readonly [TroubleKind, string])[] = [
  ['files_lost', 'files_lost'],
  ['low_space', 'NOSPACE'],
  ['corruption', 'CORRUPT'],
  ['disk_stall', 'disk_stall'],
  ['low_memory', 'low_memory'],
];

/** @returns the first problem; `undefined` if the member is healthy */
async function whyUnhealthy(
  probe: HealthProbe,
  excluded: ReadonlySet<string>,
  serializable: boolean,
): Promise<Problem | undefined> {
  const alarm = probe.alarms().find((name) => !excluded.has(name));
  if (alarm !== undefined) {
    return {
      reason: `ALARM ${alarm}`,
      message: 'serving /health false due to an alarm',
      fields: { alarm: `alarm:${alarm}` },
    };
  }
  const has = (kind: TroubleKind): boolean =>
    probe.trouble(kind) !== undefined || (kind === 'low_memory' && probe.isMemoryExhausted?.() === true);
  // A restart mends none of these, and liveness probes ask for a serializable read.
  const [kind] = TROUBLES.find(([each, name]) => !serializable && has(each) && !excluded.has(name)) ?? [];
  if (kind !== undefined) {
    const reason = `TROUBLE ${kind}`;
    return { reason, message: 'serving /health false due to trouble of this member', fields: { reason } };
  }
  if (!serializable && !probe.hasLeader())
    return { reason: 'RAFT NO LEADER', message: 'serving /health false; no leader' };
  const refusal = serializable ? undefined : probe.gateRefusal();
  if (refusal !== undefined) return { reason: refusal, message: 'serving /health false; clients are not served yet' };
  try {
    await (serializable ? probe.serializableRead() : probe.linearizableRead());
    return undefined;
  } catch (cause) {
    const error = messageOf(cause);
    return { reason: `RANGE ERROR:${error}`, message: 'serving /health false; Range fails', fields: { error } };
  }
}

function withoutExcluded(request: HttpRequest, checks: readonly Check[], logger: Logger): readonly Check[] {
  const excluded = new Set(request.query.getAll('exclude'));
  const chosen = checks.filter(({ name }) => !excluded.delete(name));
  if (excluded.size > 0) {
    logger.warn('some health checks cannot be excluded', { 'missing-health-checks': [...excluded] });
  }
  return chosen;
}

async function runChecks(
  request: HttpRequest,
  endpoint: 'livez' | 'readyz',
  checks: readonly Check[],
  metrics: HealthMetrics,
  logger: Logger,
): Promise<HttpResponse> {
  const results: { readonly problem: string | undefined; readonly line: string }[] = [];
  // In this order: a member that joins learns that it is a learner before its first linearizable read ends.
  for (const { name, run } of checks) {
    const problem = await run().then(
      () => undefined,
      (error: unknown) => messageOf(error),
    );
    metrics.check(endpoint, name, problem === undefined);
    results.push({ problem, line: problem === undefined ? `[+]${name} ok\n` : `[-]${name} failed: ${problem}\n` });
  }
  const lines = results.map(({ line }) => line).join('');
  if (results.some(({ problem }) => problem !== undefined)) {
    logger.error(
      'Health check error',
      withReason('not-serving', { path: request.path, reason: lines, 'status-code': 503 }),
    );
    return textResponse(503, lines);
  }
  return textResponse(200, `${request.query.has('verbose') ? lines : ''}ok`);
}
