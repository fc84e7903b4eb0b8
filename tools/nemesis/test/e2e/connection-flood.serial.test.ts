import { Authority, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { AttackConnections } from '../../src/connection-flood/attack-connections.js';
import { megabytesOf, runUnderAttack } from '../../src/connection-flood/connection-flood.js';
import { STAGES } from '../../src/connection-flood/stages.js';

/** More than the limit of silent connections per address. */
const CONNECTIONS = 400;
/** Limit on the additional memory of the server: generous, but far below the need of unlimited connections. */
const MEGABYTES = 200;

let server: ServerProcess;

beforeAll(async () => {
  const authority = await Authority.create('connection-flood');
  const identity = await authority.issue({ addresses: ['127.0.0.1'], names: ['localhost'] });
  server = await ServerProcess.start({ kind: 'kontiki', tls: { ...identity, ca: authority.certificate } });
});
afterAll(() => server?.dispose());

it.for(STAGES)('serves legitimate clients during a flood of connections in the stage: $name', async (stage) => {
  const before = megabytesOf(server);
  const flood = new AttackConnections(stage, server.clientPort, ['127.0.1.1']);
  let connections = CONNECTIONS;
  // An increasing number: each further connection makes the server close the oldest.
  const timer = setInterval(() => flood.keep(connections++), 50);
  const attack = { counts: () => flood.counts, stop: () => flood.stop() };
  // Includes replaced connections, where the server must close them.
  const isOver = (): boolean => {
    const { open, dials } = flood.counts;
    return dials > 200 && (!stage.isSilent || dials > open + 100);
  };
  const outcome = await runUnderAttack({ server, attack, isOver }, before);
  clearInterval(timer);
  expect([...outcome.arrivalsMs, ...outcome.callsMs]).not.toContain(Number.POSITIVE_INFINITY);
  expect(outcome.mostMegabytes - before).toBeLessThan(MEGABYTES);
});
