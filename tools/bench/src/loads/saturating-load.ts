import { UnaryCalls } from '../client/calls.js';
import { type Lane, runLanes } from '../client/lanes.js';
import { framedBytes } from '../grpc-frame.js';
import { fillKeySpace, KEY_SPACE, randomKey, randomValue } from '../key-space.js';
import type { Load, LoadContext, PreparedLoad } from '../load.js';
import type { RequestLoad } from '../requests.js';
import { prepareCheck } from './response-checks.js';
import { warmUp } from './warm-up.js';

/**
 * As many small requests as a server can answer, each for a random key. They are sent by the client of this tool: h2load needs more CPU
 * time for a get than Kontiki, so it would measure itself.
 * @param difference overrides of the usual settings
 */
export function saturatingLoad(requests: RequestLoad, difference: Partial<Omit<Load, 'prepare'>> = {}): Load {
  const { name, title } = requests;
  return { name, title, canTakeTurns: true, ...difference, prepare: (stage) => prepare(requests, stage) };
}

async function prepare(load: RequestLoad, { server, shape }: LoadContext): Promise<PreparedLoad> {
  await fillKeySpace(server);
  const messages = Array.from({ length: KEY_SPACE }, (_, key) => load.body(key, randomValue()).slice(framedBytes(0)));
  const open = await Promise.all(Array.from({ length: shape.connections }, () => UnaryCalls.open(server, load.path)));
  const close = (): void => {
    for (const connection of open) connection.close();
  };
  let refused = 0;
  let dataBytes = 0;
  const laneOf = (connection: UnaryCalls): Lane => {
    let onDone: () => void;
    const answered = (message: Uint8Array | undefined): void => {
      if (message === undefined) refused++;
      else dataBytes += framedBytes(message.length);
      onDone();
    };
    return (done) => {
      onDone = done;
      connection.call(messages[randomKey()]!, answered);
    };
  };
  const lanes = open.flatMap((connection) => Array.from({ length: shape.streams }, () => laneOf(connection)));
  try {
    await warmUp(async () => {
      const { count, seconds } = await runLanes(lanes, shape.warmUpSeconds);
      return count / seconds;
    });
    const check = await prepareCheck(server, load);
    let requests = 0;
    dataBytes = 0;
    return {
      async run() {
        const before = process.cpuUsage();
        const work = await runLanes(lanes, shape.seconds);
        const { user, system } = process.cpuUsage(before);
        requests += work.count;
        return { work, generatorCores: (user + system) / 1e6 / work.seconds };
      },
      async runCount(count) {
        const work = await runLanes(lanes, Number.POSITIVE_INFINITY, count);
        requests += work.count;
        return { work };
      },
      async check() {
        if (refused > 0) throw new Error(`${load.title}: ${refused} requests failed`);
        await check(requests, dataBytes);
      },
      close,
    };
  } catch (error) {
    close();
    throw error;
  }
}
