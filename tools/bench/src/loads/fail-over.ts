import { setTimeout as sleep } from 'node:timers/promises';
import { Client, type ServerProcess } from '@kontiki-tools/harness';
import { keyOf } from '../key-space.js';
import type { Load } from '../load.js';
import { leaderOf } from '../server.js';
import { spread } from '../spread.js';

/** Between two kills the member returns, and the others connect to it. */
const SETTLE_MS = 2000;
const PUT_EVERY_MS = 10;
const GIVE_UP_MS = 30_000;

/** How long no write succeeds after `kill -9` of the leader. */
export const failOver: Load = {
  name: 'fail-over',
  title: 'writes after a kill of the leader',
  conditions: ({ kills }) => `The leader of three members is killed ${kills} times.`,
  setup: { members: 3 },
  // So that median and longest are those of all kills.
  runsMax: 1,
  figures: [
    { name: 'medianPauseMs', title: 'pause, median', unit: 'ms', better: 'less' },
    { name: 'longestPauseMs', title: 'pause, longest', unit: 'ms', better: 'less' },
  ],
  prepare: async ({ server, shape }) => ({
    async run() {
      const pausesMs: number[] = [];
      while (pausesMs.length < shape.kills) {
        const leader = await leaderOf(server.members);
        pausesMs.push(await pauseAfterKill(leader, server.members));
        await leader.startAgain();
      }
      const { median, max } = spread(pausesMs);
      return { figures: { medianPauseMs: median, longestPauseMs: max } };
    },
  }),
};

/** Sends puts to the others in turn, without waiting for responses. @returns the time until one from after the kill is acknowledged */
async function pauseAfterKill(leader: ServerProcess, members: readonly ServerProcess[]): Promise<number> {
  const clients = members.filter((member) => member !== leader).map(({ endpoint }) => new Client(endpoint));
  let [killedAt, isDead] = [0, false];
  let pauseMs: number | undefined;
  // At any point between two heartbeats.
  const killing = sleep(SETTLE_MS + 100 * Math.random()).then(async () => {
    killedAt = performance.now();
    await leader.kill();
    isDead = true;
  });
  try {
    for (let i = 0; pauseMs === undefined; i++) {
      if (isDead && performance.now() - killedAt > GIVE_UP_MS) throw new Error('no write succeeds after the kill');
      const counts = isDead;
      void clients[i % clients.length]!.kv.put({ key: keyOf(0) }).then(({ ok }) => {
        if (ok && counts) pauseMs ??= performance.now() - killedAt;
      });
      await sleep(PUT_EVERY_MS);
    }
    return pauseMs;
  } finally {
    await killing;
    for (const client of clients) client.close();
  }
}
