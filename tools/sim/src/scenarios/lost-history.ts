import { type Client, createClient } from '@kontiki/client';
import { between, chance } from '@kontiki/sim/internal';
import { ClusterChecks } from '../checks/cluster-checks.js';
import { GrpcChannel } from '../cluster/grpc-channel.js';
import { MemberHost, peerUrlOf } from '../cluster/member-host.js';
import { drawSettings } from '../cluster/settings.js';
import { FAULTS } from '../world/aimed-faults.js';
import { startClientProcess } from '../world/host.js';
import type { Scenario } from '../world/scenario.js';
import { Schedule } from '../world/schedule.js';

const BOUND_MS = 60_000;
const ALL = { prefix: '' };

/** A server loses its data amid other faults, and returns with a shorter history. An idle client must notice that. */
export const LOST_HISTORY: Scenario = {
  labels: ['branch same cluster id', 'branch another cluster id'],

  async run(world, plan) {
    const schedule = new Schedule(world, FAULTS, plan);
    const random = world.randomFor('settings');
    const settings = drawSettings(random);
    const found = (token: string): MemberHost => {
      const flags = [`--initial-cluster=m1=${peerUrlOf('m1')}`, `--initial-cluster-token=${token}`];
      const founded = new MemberHost(world, 'm1', settings, new ClusterChecks(world, 1, 1), () => flags);
      schedule.conditions.apply();
      founded.host.start();
      return founded;
    };
    let server = found('first');
    const connect = (name: string): Client => {
      const process = startClientProcess(world, name);
      const transport = ({ address }: { readonly address: string }) => new GrpcChannel(process, address);
      return createClient({ endpoints: server.clientUrl, clock: process.clock, random: process.random, transport });
    };
    const fill = async (client: Client, count: number, value: string): Promise<void> => {
      for (let n = 0; n < count; n++) await client.put(`key${random.int(5)}`, value);
    };
    const settle = <T>(what: string, promise: Promise<T>): Promise<T> =>
      world.settle('recovery', BOUND_MS, what, promise);

    const reader = connect('reader');
    await settle('the first writes', fill(reader, between(random, 10, 30), 'old'));
    const replica = await settle('a replica', reader.replica(ALL));
    const watch = reader.watch(ALL);
    await settle('a watch', watch.ready());
    let watchEnd = 'nothing';
    watch
      .batches()
      .next()
      .then(
        () => (watchEnd = 'an event of the new history'),
        ({ code }) => (watchEnd = code),
      );

    world.after(random.int(10_000), () => {
      const keepsId = chance(random, 500);
      world.count(`branch ${keepsId ? 'same' : 'another'} cluster id`);
      server.host.isDisabled = true;
      server.host.end(chance(random, 500) ? 'kill' : 'power cut', 'its data is lost');
      server = found(keepsId ? 'first' : 'second');
    });
    await schedule.runChaos(() => server.host);

    const writer = connect('writer');
    await world.await('recovery', BOUND_MS, () => (server.running?.isServing ? undefined : 'm1 does not serve'));
    // A full disk may have left an alarm.
    await settle(
      'the new writes',
      fill(writer, random.int(8), 'new').catch(() => {}),
    );
    const { kvs } = await settle('a list', writer.list(ALL).all());
    const print = (entries: Iterable<{ readonly key: string; readonly value: string }>): string =>
      [...entries]
        .map(({ key, value }) => `${key}=${value}`)
        .sort()
        .join();
    await world.await('watches', BOUND_MS, () => {
      const has = print(replica.values());
      if (has !== print(kvs)) return `a replica is ${replica.status} with "${has}", and the server has "${print(kvs)}"`;
      return watchEnd === 'HISTORY_CHANGED' ? undefined : `a watch of the old history has got ${watchEnd}`;
    });
    await settle('closing the clients', Promise.all([reader.close(), writer.close()]));
  },
};
