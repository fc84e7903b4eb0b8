import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { findEtcdctl, type ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ALERTS, BETWEEN_MEMBERS, PANELS } from '../../src/monitoring.js';
import { Prometheus } from '../../src/prometheus.js';

const etcdctl = findEtcdctl();

/** Repeats the query until it returns a number. */
async function hasData(prometheus: Prometheus, expression: string): Promise<boolean> {
  for (let attempt = 0; attempt < 150; attempt++) {
    if ((await prometheus.values(expression)).some((value) => !Number.isNaN(value))) return true;
    await sleep(200);
  }
  return false;
}

/** The queries of alert rules and dashboard return data for these servers, which may be one member or a cluster. */
export function monitoring(program: string, servers: () => readonly ServerProcess[], isCluster = false): void {
  let prometheus: Prometheus;
  let traffic: NodeJS.Timeout | undefined;

  beforeAll(async () => {
    const [first] = servers();
    // Rates need continuous requests.
    traffic = setInterval(() => {
      if (etcdctl === undefined)
        void fetch(`${first!.clientUrl}/v3/kv/put`, { method: 'POST', body: '{"key":"YQ=="}' });
      else void promisify(execFile)(etcdctl, ['--endpoints', first!.endpoint, 'put', 'a', 'b']).catch(() => {});
    }, 500);
    prometheus = await Prometheus.start(
      program,
      servers().map(({ endpoint }) => endpoint),
    );
  });
  afterAll(async () => {
    clearInterval(traffic);
    await prometheus?.dispose();
  });

  it('are scraped by Prometheus', async () => {
    // A scrape that takes longer than its interval of one second fails, and the next one is tried.
    await expect.poll(() => prometheus.targets()).toEqual(servers().map(() => 'up'));
  });
  it.each(Object.entries({ ...ALERTS, ...(isCluster && BETWEEN_MEMBERS) }))(
    'the alert %s has data',
    async (_name, expression) => expect(await hasData(prometheus, expression)).toBe(true),
  );
  it.each(Object.entries(PANELS))('the panel "%s" has data', async (_name, expression) =>
    expect(await hasData(prometheus, expression)).toBe(true),
  );
}
