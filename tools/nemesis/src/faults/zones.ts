import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Nemesis, type NemesisContext, pick } from './context.js';
import { FAULTS, heal } from './faults.js';

const DELAYS_MS = [0, 0, 5, 30, 120];
const FAULTS_PER_CHECK = 4;

/** With equal links, all members learn of a commit at nearly the same time, and a stale read is almost never seen. */
export const zones: Nemesis = {
  name: 'zones',
  description:
    'another delay for each direction of each link, amid the faults of chaos, with FollowerCommit; for --minutes',
  size: ({ members }) => members,
  flags: () => ['--snapshot-count=500'],
  settingsOf(index, { kind, beside, gate = true }) {
    if (index === 0 && beside === 'etcd') return { kind: 'etcd' };
    if (index === 0 && beside !== undefined) return { kind: 'kontiki', kontiki: resolve(beside) };
    return { flags: kind === 'kontiki' ? [`--feature-gates=FollowerCommit=${gate}`] : [] };
  },
  async run(context, { minutes }) {
    const { cluster, load, random, say, check } = context;
    const endAt = performance.now() + minutes * 60_000;
    let faults = 0;
    do {
      load.start();
      for (let i = 0; i < FAULTS_PER_CHECK; i++, faults++) {
        drawDelays(context);
        await sleep(2000 + random.int(2000));
        say(await pick(random, FAULTS)(cluster, random));
        await sleep(200 + random.int(2500));
        heal(cluster);
      }
      await check();
    } while (performance.now() < endAt);
    return [`${faults} faults`];
  },
};

function drawDelays({ cluster, random }: NemesisContext): void {
  for (const from of cluster.members) {
    for (const to of cluster.members) {
      if (from !== to) cluster.links.set(from.name, to.name, { delayMs: pick(random, DELAYS_MS) });
    }
  }
}
