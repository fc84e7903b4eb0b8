import { fillKeySpace, VALUE_BYTES } from '../key-space.js';
import type { Load } from '../load.js';
import { StreamClient } from '../streams/client.js';

const WATCHERS = 1_000;

/** Watchers of one prefix, with enough concurrent puts that delivery is the limit. */
export const watch: Load = {
  name: 'watch',
  title: `events of ${VALUE_BYTES} B to ${WATCHERS.toLocaleString('en')} watchers`,
  canTakeTurns: true,
  async prepare({ server, shape }) {
    await fillKeySpace(server);
    const target = { url: server.url, tls: server.tls };
    const options = { target, watchers: WATCHERS, connections: 20, inFlight: 100 };
    const client = await StreamClient.open(options);
    try {
      await client.run(shape.warmUpSeconds);
    } catch (error) {
      client.close();
      throw error;
    }
    return {
      async run() {
        const { cores, ...work } = await client.run(shape.seconds);
        return { work, generatorCores: cores };
      },
      close: () => client.close(),
    };
  },
};
