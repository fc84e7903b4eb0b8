import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Random } from '@kontiki/std';
import type { Cluster } from '@kontiki-tools/harness';
import { pick } from '../faults/context.js';
import type { ClientUnderTest } from './client-under-test.js';

/** A kind of fault between programs and members; begins when called. */
export type ClientTrouble = (
  cluster: Cluster,
  random: Random,
  programs: readonly ClientUnderTest[],
) => Promise<void> | void;

/** The faults of connections to members, and of the whole machine. */
export const CLIENT_FAULTS: readonly ClientTrouble[] = [
  function cutOff({ links, members }, random, programs) {
    const { name } = pick(random, programs);
    const cut = pick(random, ['hold', 'vanish'] as const);
    for (const member of members) links.setBoth(name, member.name, { cut });
  },
  function cutFromOne({ links, members }, random, programs) {
    const cut = pick(random, ['hold', 'vanish'] as const);
    links.setBoth(pick(random, programs).name, pick(random, members).name, { cut });
  },
  /** Requests arrive, but responses do not. */
  function noAnswers({ links, members }, random, programs) {
    const { name } = pick(random, programs);
    const cut = pick(random, ['hold', 'vanish'] as const);
    for (const member of members) links.set(member.name, name, { cut });
  },
  function slowWay({ links, members }, random, programs) {
    const { name } = pick(random, programs);
    const [delayMs, jitterMs] = [random.int(300), 1 + random.int(300)];
    for (const member of members) links.setBoth(name, member.name, { delayMs, jitterMs });
  },
  function resetWays(_, random, programs) {
    pick(random, programs).reset();
  },
  async function restartAll({ members }, random) {
    await Promise.all(members.map((member) => (random.int(2) === 0 ? member.kill() : member.stop())));
  },
  /** Like a laptop that is closed: no process runs, but time passes. */
  async function suspend({ members }, random) {
    const pids = members.flatMap(({ process: { pid }, awake }) => (awake && pid !== undefined ? [pid] : []));
    const all = [process.pid, ...pids].join(' ');
    const seconds = 1 + random.int(5);
    const sleeper = spawn('sh', ['-c', `kill -STOP ${all}; sleep ${seconds}; kill -CONT ${all}`], { stdio: 'ignore' });
    await once(sleeper, 'exit');
  },
];
