import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { Authority, integerArgument, type ServerKind, ServerProcess, serverKindArgument } from '@kontiki-tools/harness';
import { Command, InvalidArgumentError } from 'commander';
import type { AttackSettings } from './attacker.js';
import { type Attack, megabytesOf, type Outcome, quantile, runUnderAttack } from './connection-flood.js';
import { STAGES, type Stage } from './stages.js';

interface Arguments {
  readonly connections: number;
  readonly addresses: number;
  readonly seconds: number;
  readonly against: ServerKind;
}

function stage(text: string): Stage {
  const found = STAGES.find(({ name }) => name === text);
  if (found === undefined) throw new InvalidArgumentError(`one of: ${STAGES.map(({ name }) => name).join(', ')}`);
  return found;
}

export const flood: Command = new Command('flood')
  .description(
    'opens thousands of half-open connections to a server and measures how well legitimate clients are served',
  )
  .argument('[stages...]', 'default: all, one after another', (text, before: readonly Stage[] = []) => [
    ...before,
    stage(text),
  ])
  .option('--connections <n>', 'number of concurrent connections', integerArgument(1), 10_000)
  .option('--addresses <n>', 'number of source addresses', integerArgument(1), 4)
  .option('--seconds <n>', 'minimum duration of each stage', integerArgument(1), 15)
  .option('--against <server>', 'kontiki or etcd', serverKindArgument, 'kontiki')
  .action((stages: readonly Stage[], options: Arguments) => run(stages.length > 0 ? stages : STAGES, options));

/** Maximum duration of a stage that does not reach all connections, as a multiple of `--seconds`. */
const MAX_DURATION_FACTOR = 4;

async function run(stages: readonly Stage[], { connections, addresses, seconds, against }: Arguments): Promise<void> {
  const authority = await Authority.create('connection-flood');
  const identity = await authority.issue({ addresses: ['127.0.0.1'], names: ['localhost'] });
  console.log(`${against}: ${connections} attack connections from ${addresses} addresses, ${seconds} s each`);
  console.log(
    'stage                        open    made  MB before   max   new client ms: p50   max   call ms: p50   max',
  );
  for (const { name } of stages) {
    const server = await ServerProcess.start({ kind: against, tls: { ...identity, ca: authority.certificate } });
    const before = megabytesOf(server);
    const from = Array.from({ length: addresses }, (_, i) => `127.0.1.${i + 1}`);
    const attack = await startAttack({ stage: name, port: server.clientPort, connections, addresses: from });
    const beganMs = performance.now();
    const isOver = (): boolean => {
      const passed = (performance.now() - beganMs) / 1000;
      return passed >= seconds * MAX_DURATION_FACTOR || (passed >= seconds && attack.counts().dials >= connections);
    };
    console.log(line(name, await runUnderAttack({ server, attack, isOver }, before)));
    await server.dispose();
  }
}

/** Starts the attack in a separate process, so that it does not slow down the legitimate clients. */
async function startAttack(settings: AttackSettings): Promise<Attack> {
  const child: ChildProcess = fork(fileURLToPath(new URL('attacker.ts', import.meta.url)));
  let counts = { open: 0, dials: 0 };
  child.on('message', (message) => {
    counts = message as typeof counts;
  });
  child.send(settings);
  await once(child, 'message');
  return { counts: () => counts, stop: () => void child.kill('SIGKILL') };
}

function line(name: string, { open, dials, beforeMegabytes, mostMegabytes, arrivalsMs, callsMs }: Outcome): string {
  const columns: readonly (readonly [number, number])[] = [
    [open, 6],
    [dials, 8],
    [beforeMegabytes, 11],
    [mostMegabytes, 6],
    [quantile(arrivalsMs, 0.5), 21],
    [quantile(arrivalsMs, 1), 6],
    [quantile(callsMs, 0.5), 15],
    [quantile(callsMs, 1), 6],
  ];
  return name.padEnd(27) + columns.map(([value, width]) => value.toFixed(0).padStart(width)).join('');
}
