import type { HttpResponse } from '@kontiki/daemon/http';
import { type LogFields, type Logger, noopLogger } from '@kontiki/std';
import { beforeEach, describe, expect, it } from 'vitest';
import type { HealthMetrics } from '../observability/server-metrics.js';
import type { TroubleKind } from '../observability/trouble.js';
import { type AlarmName, type HealthProbe, healthRoutes } from './health.js';

/** A member whose state a test sets. */
class FakeMember implements HealthProbe {
  alarm: readonly AlarmName[] = [];
  troubles: readonly TroubleKind[] = [];
  leader = true;
  learner = false;
  local: Error | undefined;
  linear: Error | undefined;
  readonly reads: string[] = [];

  async serializableRead(): Promise<void> {
    this.reads.push('serializable');
    if (this.local !== undefined) throw this.local;
  }
  async linearizableRead(): Promise<void> {
    this.reads.push('linearizable');
    if (this.linear !== undefined) throw this.linear;
  }
  alarms = (): readonly AlarmName[] => this.alarm;
  trouble = (kind: TroubleKind): string | undefined => (this.troubles.includes(kind) ? 'the reason' : undefined);
  gateRefusal = (): string | undefined => undefined;
  hasLeader = (): boolean => this.leader;
  isLearner = (): boolean => this.learner;
}

const TIMED_OUT = new Error('etcdserver: request timed out');
let member: FakeMember;
let counted: string[];
let logged: (readonly [string, LogFields | undefined])[];

beforeEach(() => {
  member = new FakeMember();
  counted = [];
  logged = [];
});

async function get(target: string, method = 'GET'): Promise<HttpResponse> {
  const metrics: HealthMetrics = {
    success: { add: () => void counted.push('success') },
    failure: { add: () => void counted.push('failure') },
    check: (type, name, passed) => void counted.push(`${type} ${name} ${passed}`),
  };
  const note = (message: string, fields?: LogFields): void => void logged.push([message, fields]);
  const logger: Logger = { ...noopLogger, warn: note, error: note };
  const url = new URL(target, 'http://k');
  const handler = healthRoutes(member, metrics, logger).get(url.pathname);
  if (handler === undefined) throw new Error('no such path');
  return handler({
    method,
    path: url.pathname,
    query: url.searchParams,
    headers: {},
    body: new Uint8Array(0),
    signal: new AbortController().signal,
    peer: '127.0.0.1:1',
    identity: undefined,
  }) as Promise<HttpResponse>;
}

describe('/health', () => {
  it('is true for a member that can read with a leader', async () => {
    expect(await get('/health')).toEqual({
      status: 200,
      headers: { 'Content-Type': 'text/plain; charset=utf-8' },
      body: '{"health":"true","reason":""}',
    });
    expect(member.reads).toEqual(['linearizable']);
    expect(counted).toEqual(['success']);
  });

  it.each<[string, (p: FakeMember) => void, string, string]>([
    ['an alarm', (p) => Object.assign(p, { alarm: ['CORRUPT'] }), '', 'ALARM CORRUPT'],
    ['the first alarm', (p) => Object.assign(p, { alarm: ['NOSPACE', 'CORRUPT'], leader: false }), '', 'ALARM NOSPACE'],
    [
      'an alarm not excluded',
      (p) => Object.assign(p, { alarm: ['NOSPACE', 'CORRUPT'] }),
      '?exclude=NOSPACE',
      'ALARM CORRUPT',
    ],
    ['no leader', (p) => Object.assign(p, { leader: false, linear: TIMED_OUT }), '', 'RAFT NO LEADER'],
    [
      'a read that fails',
      (p) => Object.assign(p, { linear: TIMED_OUT }),
      '',
      'RANGE ERROR:etcdserver: request timed out',
    ],
    [
      'a local read that fails',
      (p) => Object.assign(p, { local: TIMED_OUT }),
      '?serializable=true',
      'RANGE ERROR:etcdserver: request timed out',
    ],
  ])('is false for %s', async (_, fall, query, reason) => {
    fall(member);
    expect(await get(`/health${query}`)).toEqual({
      status: 503,
      headers: { 'Content-Type': 'text/plain; charset=utf-8', 'X-Content-Type-Options': 'nosniff' },
      body: `{"health":"false","reason":"${reason}"}\n`,
    });
    expect(counted).toEqual(['failure']);
  });

  it('needs neither a leader nor a read barrier if it is serializable', async () => {
    member.leader = false;
    member.linear = TIMED_OUT;
    expect((await get('/health?serializable=true')).status).toBe(200);
    expect((await get('/health?serializable=TRUE')).status).toBe(503);
    expect(member.reads).toEqual(['serializable']);
  });

  it('ignores excluded alarms', async () => {
    member.alarm = ['NOSPACE', 'CORRUPT'];
    expect((await get('/health?exclude=NOSPACE&exclude=CORRUPT&exclude=other')).status).toBe(200);
  });
});

describe('trouble of this member', () => {
  it.each([
    ['low_space', 'disk_space', 'NOSPACE'],
    ['corruption', 'data_corruption', 'CORRUPT'],
    ['disk_stall', 'disk_stall', 'disk_stall'],
    ['low_memory', 'memory', 'low_memory'],
  ] as const)('%s fails /readyz and /health, but no liveness probe', async (kind, check, name) => {
    member.troubles = [kind];
    expect(await get('/readyz')).toMatchObject({
      status: 503,
      body: expect.stringContaining(`[-]${check} failed: the reason`),
    });
    expect((await get('/health')).body).toBe(`{"health":"false","reason":"TROUBLE ${kind}"}\n`);
    for (const path of ['/livez', '/health?serializable=true', `/health?exclude=${name}`, `/readyz?exclude=${check}`]) {
      expect((await get(path)).status, path).toBe(200);
    }
  });

  it('leaves a member ready that is low on space while the whole cluster is', async () => {
    member.troubles = ['low_space'];
    member.alarm = ['NOSPACE'];
    expect((await get('/readyz')).status).toBe(200);
  });
});

describe('/livez and /readyz', () => {
  it('return ok, and each check if verbose', async () => {
    const headers = { 'Content-Type': 'text/plain; charset=utf-8', 'X-Content-Type-Options': 'nosniff' };
    expect(await get('/livez')).toEqual({ status: 200, headers, body: 'ok\n' });
    expect((await get('/livez?verbose')).body).toBe('[+]serializable_read ok\nok\n');
    expect((await get('/readyz?verbose=false')).body).toBe(
      '[+]serializable_read ok\n[+]data_corruption ok\n[+]linearizable_read ok\n[+]non_learner ok\n' +
        '[+]disk_space ok\n[+]disk_stall ok\n[+]memory ok\n[+]client_gate ok\nok\n',
    );
    expect(counted).toContain('readyz linearizable_read true');
  });

  it('list every check if one fails, verbose or not', async () => {
    member.linear = TIMED_OUT;
    member.alarm = ['CORRUPT'];
    member.learner = true;
    expect(await get('/readyz')).toEqual({
      status: 503,
      headers: { 'Content-Type': 'text/plain; charset=utf-8', 'X-Content-Type-Options': 'nosniff' },
      body: [
        '[+]serializable_read ok',
        '[-]data_corruption failed: alarm activated: CORRUPT',
        '[-]linearizable_read failed: etcdserver: request timed out',
        '[-]non_learner failed: not supported for learner',
        '[+]disk_space ok',
        '[+]disk_stall ok',
        '[+]memory ok',
        '[+]client_gate ok',
        '',
        '',
      ].join('\n'),
    });
    expect((await get('/livez')).status).toBe(200);
    expect(counted).toContain('readyz non_learner false');
  });

  it('fail for a member that is only told by the log that it is a learner', async () => {
    member.linearizableRead = async () => {
      await Promise.resolve();
      member.learner = true;
    };
    expect((await get('/readyz')).body).toContain('[-]non_learner failed');
  });

  it('ignore the alarm NOSPACE', async () => {
    member.alarm = ['NOSPACE'];
    expect((await get('/readyz')).status).toBe(200);
    expect((await get('/livez')).status).toBe(200);
  });

  it('skip excluded checks, and log those that do not exist', async () => {
    member.linear = TIMED_OUT;
    expect((await get('/readyz?verbose&exclude=linearizable_read&exclude=non_learner&exclude=odd')).body).toBe(
      '[+]serializable_read ok\n[+]data_corruption ok\n[+]disk_space ok\n[+]disk_stall ok\n[+]memory ok\n[+]client_gate ok\nok\n',
    );
    expect(logged).toEqual([['some health checks cannot be excluded', { 'missing-health-checks': ['odd'] }]]);
    expect((await get('/livez?verbose&exclude=serializable_read')).body).toBe('ok\n');
  });

  it('serve single checks', async () => {
    member.linear = TIMED_OUT;
    expect((await get('/readyz/linearizable_read')).body).toBe(
      '[-]linearizable_read failed: etcdserver: request timed out\n\n',
    );
    expect((await get('/readyz/non_learner?verbose&exclude=non_learner')).body).toBe('[+]non_learner ok\nok\n');
    await expect(get('/livez/linearizable_read')).rejects.toThrow('no such path');
  });
});

it.each(['/health', '/livez', '/readyz', '/readyz/non_learner'])('%s accepts only GET', async (path) => {
  for (const method of ['POST', 'HEAD', 'DELETE', 'OPTIONS']) {
    expect(await get(path, method)).toEqual({
      status: 405,
      headers: { Allow: 'GET', 'Content-Type': 'text/plain; charset=utf-8', 'X-Content-Type-Options': 'nosniff' },
      body: 'Method Not Allowed\n',
    });
  }
  expect(counted).toEqual([]);
  expect(member.reads).toEqual([]);
});
