import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startSteadyPuts } from '../client/steady-puts.js';
import type { Figure, Figures } from '../figure.js';
import type { Load, LoadContext, PreparedLoad } from '../load.js';
import { percentile } from '../spread.js';

/** Far below the capacity of either server: the latencies show pauses, not queueing. */
const PUTS_PER_SECOND = 5_000;
const CONNECTIONS = 50;
/** The minimum duration of a phase. */
const PHASE_MS = 3_000;
/** The pause between two phases, so that they do not affect each other. */
const CALM_MS = 1_000;

/** An operation of the server that runs concurrently with the clients' puts. */
export interface Phase {
  readonly name: string;
  readonly title: string;
  work(stage: LoadContext): Promise<unknown>;
}

export interface StallOptions extends Pick<Load, 'name'> {
  /** Completes "5,000 puts/s …". */
  readonly title: string;
  /** The first one is the reference. */
  readonly phases: readonly Phase[];
  /** Writes the data that the phases need, before the puts. */
  readonly fill: (stage: LoadContext) => Promise<unknown>;
}

/** The latency of puts at a constant rate while the server does something else, one thing after another. */
export function stallLoad(options: StallOptions): Load {
  const { name, title, phases, fill } = options;
  return {
    name,
    title: `${PUTS_PER_SECOND.toLocaleString('en')} puts/s ${title}`,
    conditions: ({ keys }) => `One member has ${keys.toLocaleString('en')} keys.`,
    figures: phases.flatMap(figuresOf),
    async prepare(stage) {
      await fill(stage);
      return prepare(stage, options);
    },
  };
}

function figuresOf({ name, title }: Phase): Figure[] {
  return [
    { name: `${name}P999Ms`, title: `${title}: p99.9`, unit: 'ms', better: 'less' },
    { name: `${name}MaxMs`, title: `${title}: slowest put`, unit: 'ms', better: 'less' },
  ];
}

async function prepare(stage: LoadContext, { phases }: StallOptions): Promise<PreparedLoad> {
  const { url } = stage.server;
  const file = join(stage.scratch, 'puts');
  const puts = await startSteadyPuts({ url, putsPerSecond: PUTS_PER_SECOND, connections: CONNECTIONS, file });
  await sleep(stage.shape.warmUpSeconds * 1e3);
  return {
    close: () => puts.close(),
    async run() {
      const windows: { readonly phase: Phase; readonly from: number; readonly to: number }[] = [];
      for (const phase of phases) {
        const from = Date.now();
        await Promise.all([phase.work(stage), sleep(PHASE_MS)]);
        windows.push({ phase, from, to: Date.now() });
        await sleep(CALM_MS);
      }
      const log = await puts.stop();
      const figures: Figures[] = windows.map(({ phase, from, to }) => {
        const latencies = log.latenciesMs(from, to);
        if (latencies.at(-1) === Number.POSITIVE_INFINITY) throw new Error(`${phase.title}: puts were lost`);
        return {
          [`${phase.name}P999Ms`]: percentile(latencies, 0.999),
          [`${phase.name}MaxMs`]: percentile(latencies, 1),
        };
      });
      return { figures: Object.assign({}, ...figures) };
    },
  };
}
