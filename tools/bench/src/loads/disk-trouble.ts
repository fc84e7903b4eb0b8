import { setTimeout as sleep } from 'node:timers/promises';
import type { Figure } from '../figure.js';
import { ClientProgram } from '../go-client/client-program.js';
import type { Load } from '../load.js';
import { leaderOf } from '../server.js';
import { VOLUME } from './network-volumes.js';

/** Before each event, for the clients to connect and to take their locks. */
const SETTLE_MS = 2000;
/** More than twice the TTL of a lock. */
const TROUBLE_MS = 12_000;

interface Trouble {
  readonly title: string;
  readonly affects: 'leader' | 'follower' | 'all';
  /** Of each request to the device. */
  readonly latencyMs: number;
}

const TROUBLES: Readonly<Record<string, Trouble>> = {
  slowLeader: { title: "the leader's disk is slow", affects: 'leader', latencyMs: 500 },
  hangingLeader: { title: "the leader's disk hangs", affects: 'leader', latencyMs: TROUBLE_MS },
  hangingFollower: { title: "a follower's disk hangs", affects: 'follower', latencyMs: TROUBLE_MS },
  hangingAll: { title: 'all disks hang', affects: 'all', latencyMs: TROUBLE_MS },
};

/** The locks that etcd's Go client loses while disks are slow or hang, and how long its other requests wait. */
export const diskTrouble: Load = {
  name: 'disk-trouble',
  title: 'locks while disks are slow or hang',
  conditions: () =>
    `300 clients of three members each hold a lock with a TTL of 5 s, while others put and get. For ${TROUBLE_MS / 1000} s, ` +
    'a slow disk takes 0.5 s for each request, and one that hangs answers none.',
  setup: { members: 3, volume: VOLUME },
  runsMax: 1,
  lacks: () => (ClientProgram.hasCompiler() ? undefined : 'Go'),
  figures: Object.entries(TROUBLES).flatMap(([name, { title }]): Figure[] => [
    { name: `${name}Lost`, title, unit: 'locks lost', better: 'less' },
    { name: `${name}Ms`, title: 'longest request meanwhile', unit: 'ms', better: 'less' },
  ]),
  async prepare({ server: { members, volumes } }) {
    const client = new ClientProgram(members[0]!.directory);
    const urls = members.map(({ clientUrl }) => clientUrl);
    const cause = async ({ affects, latencyMs }: Trouble): Promise<void> => {
      await sleep(SETTLE_MS);
      const leader = members.indexOf(await leaderOf(members));
      const one = volumes[affects === 'leader' ? leader : (leader + 1) % members.length]!;
      const affected = affects === 'all' ? volumes : [one];
      await Promise.all(affected.map((volume) => volume.setSpeed({ ...VOLUME, latencyMs })));
      await sleep(TROUBLE_MS);
      await Promise.all(affected.map((volume) => volume.setSpeed(VOLUME).then(() => volume.flush())));
      await sleep(SETTLE_MS);
    };
    return {
      async run() {
        const figures: Record<string, number> = {};
        for (const [name, trouble] of Object.entries(TROUBLES)) {
          figures[`${name}Lost`] = await client.lostLocksDuring(urls, async () => {
            figures[`${name}Ms`] = (await client.trafficDuring(urls, () => cause(trouble))).longestMs;
          });
        }
        return { figures };
      },
    };
  },
};
