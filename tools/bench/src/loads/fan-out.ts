import { setTimeout as sleep } from 'node:timers/promises';
import type { Load } from '../load.js';
import { sumOf, usageOf } from '../process-usage.js';
import { ReadReplicas } from '../read-replicas.js';
import { StreamClient } from '../streams/client.js';

const REPLICAS = 4;
const CONNECTIONS = 5;
const WATCHERS_PER_STREAM = 1_000;
const PUTS = 10;
const KEY = 'news';
/** After this time an idle server has finished its background work. */
const SETTLE_MS = 2_000;
const MICROSECONDS = 1e6;

/** One voter, and read replicas that carry all watchers. Every put is an event for each of them. */
export const fanOut: Load = {
  name: 'fan-out',
  title: `watchers on ${REPLICAS} read replicas`,
  figures: [
    { name: 'watchers', title: 'watchers', better: 'more' },
    { name: 'bytesPerWatcher', title: 'B per watcher', better: 'less' },
    { name: 'reachMs', title: 'one put until all have its event, ms', better: 'less' },
    { name: 'eventsPerSecond', title: 'events per s, of all replicas', better: 'more' },
    { name: 'cpuMicrosPerEvent', title: "a replica's CPU time per event, µs", better: 'less' },
  ],
  setup: { flags: [`--max-learners=${REPLICAS}`] },
  onlyOnKontiki: true,
  runsMax: 1,
  async prepare({ server, shape }) {
    const step = CONNECTIONS * WATCHERS_PER_STREAM;
    const each = Math.max(1, Math.round(shape.keys / REPLICAS / step)) * step;
    const replicas = await ReadReplicas.start(server, REPLICAS);
    const clients: StreamClient[] = [];
    const close = async (): Promise<void> => {
      for (const client of clients) client.close();
      await replicas.dispose();
    };
    const usage = () => sumOf(replicas.pids.map(usageOf));
    /** @returns seconds until every watcher has the events of `puts` puts */
    const deliver = async (puts: number): Promise<number> => {
      const startedAt = performance.now();
      const received = Promise.all(clients.map((client) => client.run(puts)));
      for (let i = 0; i < puts; i++) {
        const reply = await server.client.kv.put({ key: Buffer.from(KEY), value: Buffer.alloc(256, i) });
        if (!reply.ok) throw new Error(reply.details);
      }
      await received;
      return (performance.now() - startedAt) / 1e3;
    };
    try {
      await sleep(SETTLE_MS);
      const before = usage();
      for (const url of replicas.urls) {
        const options = {
          target: { url },
          key: KEY,
          watchers: each,
          connections: CONNECTIONS,
          watchersPerStream: WATCHERS_PER_STREAM,
        };
        clients.push(await StreamClient.open({ kind: 'fan-out', options }));
      }
      await sleep(SETTLE_MS);
      const watchers = each * REPLICAS;
      const bytesPerWatcher = (usage().rssBytes - before.rssBytes) / watchers;
      return {
        async run() {
          const reachMs = (await deliver(1)) * 1e3;
          const begin = usage().cpuSeconds;
          const seconds = await deliver(PUTS);
          const events = watchers * PUTS;
          const cpuMicrosPerEvent = ((usage().cpuSeconds - begin) / events) * MICROSECONDS;
          return {
            figures: { watchers, bytesPerWatcher, reachMs, eventsPerSecond: events / seconds, cpuMicrosPerEvent },
          };
        },
        close,
      };
    } catch (error) {
      await close();
      throw error;
    }
  },
};
