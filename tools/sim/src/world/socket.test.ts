import { GOOD_LINK } from '@kontiki/sim/internal';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { startClientProcess } from './host.js';
import { Socket } from './socket.js';
import { World } from './world.js';

function pair(seed = 1) {
  const world = new World(seed);
  const [client, server] = [startClientProcess(world, 'client'), startClientProcess(world, 'server')];
  const seen: unknown[] = [];
  Socket.listen(server, 1, (accepted) => {
    accepted.onMessage = (message) => seen.push(message);
    accepted.onClose = (reason) => seen.push(reason);
  });
  const connect = (address = 'server:1') => {
    const socket = Socket.connect(client, address, { dialMs: 2000, silenceMs: 6000 });
    const ends: string[] = [];
    socket.onClose = (reason) => ends.push(reason);
    return { socket, ends };
  };
  return { world, network: world.simulation.network, server, seen, connect };
}

it('delivers every message once and in order, through loss, reordering, a cut and a pause', () =>
  fc.assert(
    fc.property(fc.nat(), fc.nat(1500), fc.nat(1500), async (seed, cutMs, pauseMs) => {
      const { world, network, server, seen, connect } = pair(seed);
      const { socket } = connect();
      await world.pass(10);
      network.quality = { ...GOOD_LINK, delayMs: { min: 1, max: 50 }, lossPerMille: 200 };
      network.cut('client', 'server');
      world.after(cutMs, () => network.heal());
      server.life.pause(pauseMs);
      const messages = [...Array(30).keys()];
      for (const message of messages) world.after(20 * message, () => socket.send(message));
      world.after(1000, () => socket.close());
      await world.pass(20_000);
      expect(seen).toEqual([...messages, 'reset']);
    }),
    { numRuns: 30 },
  ));

it.each([
  ['a port without a listener', 'server:2', 'refused'],
  ['a name without a machine', 'nobody:1', 'timeout'],
])('a connection to %s ends', async (_, address, reason) => {
  const { world, connect } = pair();
  const { ends } = connect(address);
  await world.pass(3000);
  expect(ends).toEqual([reason]);
});

it.each([
  ['kill', 100, ['reset']],
  ['power cut', 5000, []],
  ['power cut', 9000, ['timeout']],
] as const)('after a %s and %i ms, the other end has seen %j', async (how, ms, expected) => {
  const { world, server, connect } = pair();
  const { ends } = connect();
  await world.pass(10);
  server.host.isHeldDown = true;
  server.host.end(how);
  await world.pass(ms);
  expect(ends).toEqual(expected);
});
