import { setTimeout as sleep } from 'node:timers/promises';
import { type Nemesis, pick } from './context.js';
import { FAULTS, heal } from './faults.js';

/** All faults between members in random order, then a phase without faults in which the cluster must recover. */
export const chaos: Nemesis = {
  name: 'chaos',
  description: 'partitions of every shape, slow and narrow links, resets, pauses, kills; for --minutes',
  size: ({ members }) => members,
  flags: () => ['--snapshot-count=500'],
  async run({ cluster, load, random, say, check }, { minutes }) {
    const endAt = performance.now() + minutes * 60_000;
    let faults = 0;
    for (let stretch = 1; stretch === 1 || performance.now() < endAt; stretch++) {
      load.start();
      const stretchEnd = Math.min(endAt, performance.now() + 15_000 + random.int(15_000));
      const seen: string[] = [];
      while (performance.now() < stretchEnd) {
        // One or two faults at a time, sometimes none, so that members must catch up.
        for (let i = random.int(5) === 0 ? 0 : 1 + random.int(2); i > 0; i--) {
          seen.push(await pick(random, FAULTS)(cluster, random));
          faults += 1;
        }
        await sleep(200 + random.int(random.int(3) === 0 ? 5_000 : 1_500));
        if (random.int(3) > 0) heal(cluster);
      }
      heal(cluster);
      const { revision, acknowledged, unknown } = await check();
      say(
        `stretch ${stretch}: revision ${revision}, ${acknowledged} acknowledged, ${unknown} unknown: ${seen.join('; ')}`,
      );
    }
    return [`${faults} faults`];
  },
};
