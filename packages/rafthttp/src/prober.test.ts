import { once } from 'node:events';
import { Agent, createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type LogFields, noopLogger } from '@kontiki/std';
import { until } from '@kontiki-tools/harness';
import { afterEach, expect, it } from 'vitest';
import { peerUrls, UrlPicker } from './dial.js';
import { Prober, probeResponse, timeOf } from './prober.js';
import { testContext } from './testing/context.js';

let server: Server | undefined;
afterEach(() => {
  server?.close();
  server?.closeAllConnections();
});

interface Probed {
  readonly trips: number[];
  readonly warnings: (LogFields | undefined)[];
  probe(): Promise<void>;
  stop(): void;
}

/** @param standStill  how long the processes take before and after the peer reads its clock */
async function probing(
  answer: (nowMs: number) => string,
  status = 200,
  standStill = { beforeMs: 0, afterMs: 0 },
): Promise<Probed> {
  let requests = 0;
  const base = testContext({ readMs: 5000 });
  server = createServer(async (request, response) => {
    expect(request.url).toBe('/raft/probing');
    await base.clock.advance(standStill.beforeMs);
    const body = answer(base.clock.now());
    await base.clock.advance(standStill.afterMs);
    response.writeHead(status).end(body);
    requests++;
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const trips: number[] = [];
  const warnings: (LogFields | undefined)[] = [];
  const context = {
    ...base,
    logger: { ...noopLogger, warn: (_: string, fields?: LogFields) => void warnings.push(fields) },
  };
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  const picker = new UrlPicker(peerUrls([`http://127.0.0.1:${(server.address() as AddressInfo).port}`]));
  const prober = new Prober(
    { peer: 2n, picker, agent, roundTripSeconds: { observe: (seconds) => void trips.push(seconds) } },
    context,
  );
  return {
    trips,
    warnings,
    async probe() {
      const before = requests;
      await base.clock.advance(4000);
      await until(() => requests > before);
      await until(() => Object.keys(agent.sockets).length === 0, 'the end of the response');
    },
    stop() {
      prober.stop();
      agent.destroy();
      expect(base.clock.pending).toBe(0);
    },
  };
}

it('measures the round-trip time', async () => {
  const probed = await probing(probeResponse);
  for (let i = 0; i < 3; i++) await probed.probe();
  expect(probed.trips.length).toBe(3);
  expect(probed.warnings).toEqual([]);
  probed.stop();
});

it('warns of a clock difference, but not for every probe', async () => {
  const probed = await probing((nowMs) => probeResponse(nowMs - 90_000));
  for (let i = 0; i < 9; i++) await probed.probe();
  expect(probed.warnings.length).toBe(2);
  expect(probed.warnings[0]).toMatchObject({ 'remote-peer-id': '2', 'clock-drift': '90.000s' });
  probed.stop();
});

it.each([
  { beforeMs: 3000, afterMs: 0 },
  { beforeMs: 0, afterMs: 3000 },
])('does not take a slow round trip for a clock difference: %o', async (standStill) => {
  const probed = await probing(probeResponse, 200, standStill);
  await probed.probe();
  await until(() => probed.trips.length > 0);
  expect([probed.trips, probed.warnings]).toEqual([[3], []]);
  probed.stop();
});

it('warns of a clock that is ahead by more than a slow round trip explains', async () => {
  const probed = await probing((nowMs) => probeResponse(nowMs + 5000), 200, { beforeMs: 0, afterMs: 3000 });
  await probed.probe();
  await until(() => probed.trips.length > 0);
  expect(probed.warnings).toMatchObject([{ 'clock-drift': '2.000s' }]);
  probed.stop();
});

it('ignores an invalid response', async () => {
  const probed = await probing(() => 'not a probe response', 404);
  await probed.probe();
  expect(probed.trips).toEqual([]);
  probed.stop();
});

it.each([
  ['{"OK":true,"Now":"2026-01-02T03:04:05.123456789Z"}\n', Date.UTC(2026, 0, 2, 3, 4, 5, 123)],
  ['{"OK":true,"Now":"2026-01-02T04:04:05+01:00"}', Date.UTC(2026, 0, 2, 3, 4, 5)],
  ['{"OK":false,"Now":"2026-01-02T03:04:05Z"}', undefined],
  ['{"OK":true}', undefined],
  ['null', undefined],
  ['hello', undefined],
])('reads the time of %s', (answer, ms) => {
  expect(timeOf(answer)).toBe(ms);
});
