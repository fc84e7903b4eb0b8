import { setTimeout as sleep } from 'node:timers/promises';
import type { Target } from '../client/connection.js';
import type { Figure } from '../figure.js';
import { fillKeySpace, VALUE_BYTES } from '../key-space.js';
import type { Load, LoadContext, Outcome } from '../load.js';
import { StreamClient } from '../streams/client.js';
import type { Order } from '../streams/job.js';

const WATCHERS = 1_000;
const LEASES = 10_000;
const CONNECTIONS = 20;
const BYTES_PER_WATCHER: Figure = { name: 'bytesPerWatcher', title: 'B per watcher', better: 'less' };
/** After this time an idle server has finished its background work. */
const SETTLE_MS = 2_000;

/** Watchers of one prefix, with enough concurrent puts that delivery is the limit. */
export const watch: Load = streamLoad(
  'watch',
  `events of ${VALUE_BYTES} B to ${WATCHERS.toLocaleString('en')} watchers`,
  (target) => ({ kind: 'watch', options: { target, watchers: WATCHERS, connections: CONNECTIONS, inFlight: 100 } }),
);

/** The same, with each put after all watchers have received the previous one. */
export const watchInStep: Load = streamLoad('watch-in-step', `the same, one put after another`, (target) => ({
  kind: 'watch',
  options: { target, watchers: WATCHERS, connections: CONNECTIONS, inFlight: 1 },
}));

export const keepalive: Load = streamLoad(
  'keepalive',
  `renewals of ${LEASES.toLocaleString('en')} leases`,
  (target) => ({
    kind: 'keepalive',
    options: { target, leases: LEASES, connections: CONNECTIONS, inFlight: 1000 },
  }),
);

/** In a cluster, the leader confirms renewals only after a quorum has responded. */
export const clusterKeepalive: Load = {
  ...keepalive,
  name: 'cluster-keepalive',
  title: `${keepalive.title}, 3 members`,
  setup: { members: 3 },
};

export const watchers: Load = idleLoad('watchers', '100,000 watchers on 100 streams', 50_000, 1_000);
export const watcherStreams: Load = idleLoad('watcher-streams', '10,000 watchers on as many streams', 5_000, 1);

function streamLoad(name: string, title: string, order: (target: Target) => Order): Load {
  return {
    name,
    title,
    canTakeTurns: true,
    async prepare({ server, shape }) {
      await fillKeySpace(server);
      const client = await StreamClient.open(order(targetOf(server)));
      return closing([client], async () => {
        await client.run(shape.warmUpSeconds);
        return async () => {
          const { cores, ...work } = await client.run(shape.seconds);
          return { work, generatorCores: cores };
        };
      });
    },
  };
}

/**
 * The memory of idle watchers, then one event for each of the second half. The memory of that half is measured: the
 * one-time growth of the heap has happened by then, on either server.
 */
function idleLoad(name: string, title: string, half: number, watchersPerStream: number): Load {
  return {
    name,
    title,
    figures: [BYTES_PER_WATCHER],
    async prepare({ server }) {
      await fillKeySpace(server);
      const open = (first: number): Promise<StreamClient> => {
        const options = { target: targetOf(server), first, watchers: half, connections: 5, watchersPerStream };
        return StreamClient.open({ kind: 'watchers', options });
      };
      const clients = [await open(0)];
      return closing(clients, async () => {
        await sleep(SETTLE_MS);
        const before = server.usage().rssBytes;
        const client = await open(half);
        clients.push(client);
        await sleep(SETTLE_MS);
        const bytesPerWatcher = (server.usage().rssBytes - before) / half;
        return async () => {
          const { cores, ...work } = await client.run(0);
          return { work, figures: { bytesPerWatcher }, generatorCores: cores };
        };
      });
    },
  };
}

/** @param begin  remaining preparations; returns the run. If it fails, the clients are ended */
async function closing(
  clients: readonly StreamClient[],
  begin: () => Promise<() => Promise<Outcome>>,
): Promise<{ run(): Promise<Outcome>; close(): void }> {
  const close = (): void => {
    for (const client of clients) client.close();
  };
  try {
    return { run: await begin(), close };
  } catch (error) {
    close();
    throw error;
  }
}

/** As plain data, since it is sent to another process. */
function targetOf({ url, tls }: LoadContext['server']): Target {
  return { url, tls };
}
