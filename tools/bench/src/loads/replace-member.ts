import { freemem } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startSteadyPuts } from '../client/steady-puts.js';
import type { Load } from '../load.js';
import { percentile } from '../spread.js';
import { fillGigabytes, LARGE_QUOTA } from './large-keys.js';
import { VOLUME } from './network-volumes.js';

const GIGABYTES = 1;
/** The volumes are in memory: three members, each with its log, its database and the files that it has removed. */
const MEMORY_FACTOR = 12;
const PUTS_PER_SECOND = 1000;
const CONNECTIONS = 10;
/** The calm phase, in multiples of `--seconds`. */
const CALM_FACTOR = 3;

/** What the operator and the clients notice while a member with much data is replaced. */
export const replaceMember: Load = {
  name: 'replace-member',
  title: `${PUTS_PER_SECOND.toLocaleString('en')} puts/s while one of 3 members is replaced, 1 ms volumes`,
  conditions: ({ gigabytes = GIGABYTES }) => `Each member has ${gigabytes} GB of 4 KB values.`,
  setup: { members: 3, volume: VOLUME, flags: [LARGE_QUOTA] },
  lacks: ({ gigabytes = GIGABYTES }) =>
    freemem() >= MEMORY_FACTOR * gigabytes * 1e9
      ? undefined
      : `${MEMORY_FACTOR * gigabytes} GB of free memory for its volumes: lower --gigabytes`,
  figures: [
    { name: 'servesSeconds', title: 'until the new member serves', unit: 's', better: 'less' },
    { name: 'deviceGigabytes', title: 'written to its device until then', unit: 'GB', better: 'less' },
    { name: 'calmP99Ms', title: 'p99 of puts before the replacement', unit: 'ms', better: 'less' },
    { name: 'replacingP99Ms', title: 'p99 of puts during it', unit: 'ms', better: 'less' },
    { name: 'replacingMaxMs', title: 'slowest put during it', unit: 'ms', better: 'less' },
  ],
  async prepare({ server, shape, scratch }) {
    const { gigabytes = GIGABYTES } = shape;
    const calmMs = CALM_FACTOR * shape.seconds * 1e3;
    await server.site.fill(() => fillGigabytes(server.client, gigabytes));
    const file = join(scratch, 'puts');
    const puts = await startSteadyPuts({
      url: server.url,
      putsPerSecond: PUTS_PER_SECOND,
      connections: CONNECTIONS,
      file,
    });
    // The members still free the files of their logs, which would count as calm.
    await sleep(calmMs);
    return {
      close: () => puts.close(),
      async run() {
        const calmAt = Date.now();
        await sleep(calmMs);
        const calmEndsAt = Date.now();
        const oldVolumes = [...server.volumes];
        const servesMs = await server.replaceFollower();
        const servesAt = Date.now();
        const { bytes } = await server.volumes.find((volume) => !oldVolumes.includes(volume))!.flush();
        const log = await puts.stop();
        // Not from the removal: it takes much CPU time to free the old volume and to make the new one.
        const replacing = log.latenciesMs(servesAt - servesMs, servesAt);
        if (replacing.at(-1) === Number.POSITIVE_INFINITY) throw new Error('puts were lost');
        const figures = {
          servesSeconds: servesMs / 1e3,
          deviceGigabytes: bytes / 1e9,
          calmP99Ms: percentile(log.latenciesMs(calmAt, calmEndsAt), 0.99),
          replacingP99Ms: percentile(replacing, 0.99),
          replacingMaxMs: percentile(replacing, 1),
        };
        return { figures };
      },
    };
  },
};
