import { setTimeout as sleep } from 'node:timers/promises';
import { Client, ok, type ServerProcess } from '@kontiki-tools/harness';
import { ClientProgram } from '../go-client/client-program.js';
import type { Load } from '../load.js';
import { leaderOf } from '../server.js';

const MAX_ROUNDS = 5;
/** Before each event, for the client to connect. */
const SETTLE_MS = 1000;
const OUTAGE_MS = 3000;

interface Event {
  readonly title: string;
  /** Clients then use only the other members: no server can answer a request that was sent to one that crashes. */
  readonly isCrash?: true;
  cause(leader: ServerProcess, follower: ServerProcess): Promise<unknown>;
}

const EVENTS: Readonly<Record<string, Event>> = {
  move: { title: 'move-leader', cause: moveLeader },
  follower: { title: 'a follower restarts', cause: (_, follower) => follower.stop().then(() => follower.startAgain()) },
  leader: { title: 'the leader restarts', cause: (leader) => leader.stop().then(() => leader.startAgain()) },
  kill: {
    title: 'the leader is killed',
    isCrash: true,
    async cause(leader) {
      await leader.kill();
      await sleep(OUTAGE_MS);
      await leader.startAgain();
    },
  },
  freeze: {
    title: `the leader freezes for ${OUTAGE_MS / 1000} s`,
    isCrash: true,
    async cause(leader) {
      leader.pause();
      await sleep(OUTAGE_MS);
      leader.resume();
    },
  },
};

/** The requests of etcd's Go client that fail during maintenance and crashes. */
export const restarts: Load = {
  name: 'restarts',
  title: 'failed requests during restarts and crashes',
  setup: { members: 3 },
  runsMax: 1,
  lacks: () => (ClientProgram.hasCompiler() ? undefined : 'Go'),
  figures: [
    ...Object.entries(EVENTS).map(([name, { title }]) => ({ name, title, unit: 'failed', better: 'less' as const })),
    { name: 'longestMs', title: 'longest request', unit: 'ms', better: 'less' },
  ],
  async prepare({ server: { members }, shape }) {
    const client = new ClientProgram(members[0]!.directory);
    return {
      async run() {
        const failed: Record<string, number> = {};
        let longestMs = 0;
        for (let round = 0; round < Math.min(shape.kills, MAX_ROUNDS); round++) {
          for (const [name, { isCrash, cause }] of Object.entries(EVENTS)) {
            const leader = await leaderOf(members);
            const followers = members.filter((member) => member !== leader);
            const urls = (isCrash ? followers : members).map(({ clientUrl }) => clientUrl);
            const result = await client.trafficDuring(urls, async () => {
              await sleep(SETTLE_MS);
              await cause(leader, followers[0]!);
              await sleep(SETTLE_MS / 2);
            });
            failed[name] = (failed[name] ?? 0) + result.failed;
            longestMs = Math.max(longestMs, result.longestMs);
          }
        }
        return { figures: { ...failed, longestMs } };
      },
    };
  },
};

async function moveLeader(leader: ServerProcess, follower: ServerProcess): Promise<void> {
  const [from, to] = [new Client(leader.endpoint), new Client(follower.endpoint)];
  try {
    const { header } = await ok(to.maintenance.status({}));
    await ok(from.maintenance.moveLeader({ targetID: header!.memberId }));
  } finally {
    from.close();
    to.close();
  }
}
