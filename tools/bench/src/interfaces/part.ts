import type { BenchTarget } from '../bench-target.js';
import { settled } from '../compare.js';
import { LARGE_QUOTA } from '../loads/large-keys.js';
import { BenchServer } from '../server.js';
import { spread } from '../spread.js';

/** The rows of one interface. */
export interface Part {
  /** The name for `--only`. */
  readonly name: string;
  /** What it needs and this machine does not have. */
  lacks?(): string | undefined;
  measure(settings: Settings): Promise<Section>;
}

export interface Settings {
  readonly kontiki: BenchTarget;
  /** Multiplies the large inputs. */
  readonly scale: number;
  /** Replaces each part's own number of runs. */
  readonly runs?: number | undefined;
  /** A folder in memory. */
  readonly scratch: string;
}

export interface Section {
  readonly title: string;
  /** The headings of the two columns of results. */
  readonly inputs: readonly string[];
  readonly rows: readonly Row[];
}

export interface Row {
  readonly name: string;
  readonly versus: string;
  /** For the small and the large input; absent where the row has no such input. */
  readonly results: readonly (Times | Error | undefined)[];
}

export interface Times {
  readonly oursMs: number;
  readonly theirsMs: number;
  /** Of a sweep: the ratios above 1, by workload. */
  readonly behind?: ReadonlyMap<string, number>;
}

/** Does a job once, and checks its result. @returns milliseconds, without the preparation and the check */
export type Side = () => Promise<number>;

/** A job in Kontiki's way, and what it is compared with. */
export interface Pair {
  readonly name: string;
  readonly versus: string;
  readonly ours: Side;
  readonly theirs: Side;
}

/** What the pairs of one input share. */
export interface Stage extends Settings {
  readonly size: number;
  readonly isLarge: boolean;
  /** Starts a member until the input is measured. */
  start(kind: BenchTarget['kind']): Promise<BenchServer>;
  /** Registers a call for that time. */
  defer(close: () => unknown): void;
}

interface PairedPart extends Omit<Part, 'measure'> {
  readonly title: string;
  readonly unit: string;
  /** These two are of the small and the large input. */
  readonly sizes: readonly [number, number];
  readonly runs: readonly [number, number];
  /** Prepares an input. Its pairs are measured in their order. */
  pairs(stage: Stage): Promise<readonly Pair[]>;
}

export function partOfPairs(part: PairedPart): Part {
  return {
    ...part,
    async measure(settings) {
      const [small, large] = [part.sizes[0], Math.ceil(part.sizes[1] * settings.scale)];
      // A small input is scaled only if it would otherwise be the larger one.
      const sizes = [small > large ? Math.ceil(small * settings.scale) : small, large];
      const rows = new Map<string, Row & { results: (Times | Error)[] }>();
      for (const [i, size] of sizes.entries()) {
        await onStage({ ...settings, size, isLarge: i === 1 }, async (stage) => {
          for (const pair of await part.pairs(stage)) {
            if (!rows.has(pair.name)) rows.set(pair.name, { name: pair.name, versus: pair.versus, results: [] });
            rows.get(pair.name)!.results[i] = await settled(timePair(pair, settings.runs ?? part.runs[i]!));
          }
        });
      }
      const inputs = sizes.map((size) => `${size.toLocaleString('en')} ${part.unit}`);
      return { title: part.title, inputs, rows: [...rows.values()] };
    },
  };
}

async function onStage(input: Omit<Stage, 'start' | 'defer'>, use: (stage: Stage) => Promise<void>): Promise<void> {
  const deferred: (() => unknown)[] = [];
  const start: Stage['start'] = async (kind) => {
    const contestant = kind === 'kontiki' ? input.kontiki : { name: kind, kind };
    const server = await BenchServer.start({ contestant, setup: { flags: [LARGE_QUOTA] } });
    deferred.push(() => server.dispose());
    return server;
  };
  try {
    await use({ ...input, start, defer: (close) => void deferred.push(close) });
  } finally {
    for (const close of deferred.toReversed()) await close();
  }
}

/** The medians of runs in which the sides take turns to begin. @throws Error if any run fails */
export async function timePair(pair: Pair, runs: number): Promise<Times> {
  const samples = { ours: [] as number[], theirs: [] as number[] };
  const order = ['ours', 'theirs'] as const;
  for (let run = 0; run < runs; run++) {
    for (const side of run % 2 === 0 ? order : order.toReversed()) samples[side].push(await pair[side]());
  }
  return { oursMs: spread(samples.ours).median, theirsMs: spread(samples.theirs).median };
}

/** @returns milliseconds */
export async function timed(job: () => Promise<unknown>): Promise<number> {
  const startedAt = performance.now();
  await job();
  return performance.now() - startedAt;
}

/** Makes so many calls at once. */
export function atOnce<T>(count: number, call: (i: number) => Promise<T>): Promise<T[]> {
  return Promise.all(Array.from({ length: count }, (_, i) => call(i)));
}

/** Makes so many calls one after the other. */
export async function inTurn(count: number, call: (i: number) => Promise<unknown>): Promise<void> {
  for (let i = 0; i < count; i++) await call(i);
}

export function occurrences(part: string, whole: Buffer): number {
  let count = 0;
  for (let at = whole.indexOf(part); at >= 0; at = whole.indexOf(part, at + 1)) count++;
  return count;
}
