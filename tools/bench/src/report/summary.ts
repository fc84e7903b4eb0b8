import type { Compared, Run } from '../compare.js';
import { type Figure, workFigures } from '../figure.js';
import type { Load } from '../load.js';
import { type Spread, spread } from '../spread.js';

/** The figures of a load over all runs. */
export interface Summary {
  readonly load: Load;
  /** The number of runs that succeeded; if the servers differ in it, the lowest. */
  readonly runs: number;
  readonly rows: readonly Row[];
}

/** The results of one server. */
export interface Row {
  readonly contestant: string;
  readonly figures: Spreads;
  /** What the ratios refer to: its baseline, or else etcd. */
  readonly reference?: string;
  /**
   * The ratio of the median to the reference's, with the smallest and the largest ratio of two adjacent runs. Absent
   * without a reference; a figure that is 0 there has none.
   */
  readonly ratios?: Spreads;
}

/** By the name of the figure. */
export type Spreads = Readonly<Record<string, Spread>>;

/** The reference for ratios. */
export const REFERENCE = 'etcd';

/** The name of another build that runs like this contestant. */
export function baselineOf(contestant: string): string {
  return `${contestant}, baseline`;
}

export function summarize({ load, runs }: Compared): Summary {
  const all = figuresOf(load);
  const rows = [...runs]
    .filter(([, measured]) => measured.length > 0)
    .map(([contestant, measured]) => {
      const figures = spreadsOf(all, measured, ({ figures }, { name }) => figures[name]);
      const reference = runs.has(baselineOf(contestant)) ? baselineOf(contestant) : REFERENCE;
      const theirRuns = runs.get(reference) ?? [];
      if (contestant === reference || theirRuns.length === 0) return { contestant, figures };
      const ofReference = spreadsOf(all, theirRuns, ({ figures }, { name }) => figures[name]);
      const ofPairs = spreadsOf(all, measured, ({ run, figures }, { name }) => {
        const theirs = theirRuns.find((other) => other.run === run)?.figures[name];
        return theirs === undefined || theirs === 0 ? undefined : figures[name]! / theirs;
      });
      const ratios = Object.entries(ofPairs)
        .filter(([name]) => ofReference[name]!.median !== 0)
        .map(([name, range]) => {
          return [name, { ...range, median: figures[name]!.median / ofReference[name]!.median }] as const;
        });
      return { contestant, figures, reference, ratios: Object.fromEntries(ratios) };
    });
  const counts = rows.map(({ contestant }) => runs.get(contestant)!.length);
  return { load, runs: Math.min(...counts), rows };
}

export function medianOf({ rows }: Summary, server: string, name: string): number | undefined {
  return rows.find(({ contestant }) => contestant === server)?.figures[name]?.median;
}

/** @throws Error if the load cannot have it */
export function figureNamed(load: Load, name: string): Figure {
  const found = figuresOf(load).find((each) => each.name === name);
  if (found === undefined) throw new Error(`${load.name} has no figure ${name}`);
  return found;
}

function figuresOf({ figures = [] }: Load): readonly Figure[] {
  return [...workFigures, ...figures];
}

function spreadsOf(
  figures: readonly Figure[],
  runs: readonly Run[],
  read: (run: Run, figure: Figure) => number | undefined,
): Spreads {
  const entries = figures.flatMap((figure) => {
    const values = runs.map((run) => read(run, figure)).filter((value) => value !== undefined);
    return values.length === 0 ? [] : [[figure.name, spread(values)] as const];
  });
  return Object.fromEntries(entries);
}
