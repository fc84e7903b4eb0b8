import type { Figure, Figures } from './figure.js';
import type { Load, LoadContext, Outcome } from './load.js';
import { machineTime, othersCores } from './machine-time.js';
import type { Usage } from './process-usage.js';
import { percentile } from './spread.js';

/** The result of one run. */
export interface Measured {
  /** `workFigures` and the load's own. */
  readonly figures: Figures;
  /** See Outcome; 0 if unknown. */
  readonly generatorCores: number;
  /** The number of cores that unrelated processes used meanwhile. */
  readonly othersCores: number;
}

export interface MeasureHooks {
  /** Called immediately before and after the measured part. */
  readonly before?: () => Promise<void>;
  readonly after?: () => Promise<void>;
}

/** Runs a load once on a server. @throws Error if it failed or its results are wrong */
export async function measure(load: Load, stage: LoadContext, hooks: MeasureHooks = {}): Promise<Measured> {
  const { server } = stage;
  const isExpected = ({ onlyOnKontiki }: Figure): boolean => !onlyOnKontiki || server.contestant.kind === 'kontiki';
  // The kernel's threads do much of the work of a volume, and would count as other processes.
  const countsKernel = server.volumes.length === 0;
  const prepared = await load.prepare(stage);
  try {
    await hooks.before?.();
    const startedAt = performance.now();
    const machineBefore = machineTime(countsKernel);
    const before = server.usage();
    const outcome = await prepared.run();
    const after = server.usage();
    const machineAfter = machineTime(countsKernel);
    const seconds = (performance.now() - startedAt) / 1e3;
    await hooks.after?.();
    await prepared.check?.();
    return {
      figures: figuresOf({ ...load, figures: load.figures?.filter(isExpected) ?? [] }, outcome, before, after),
      generatorCores: outcome.generatorCores ?? 0,
      othersCores: othersCores(machineBefore, machineAfter, seconds),
    };
  } finally {
    await prepared.close?.();
  }
}

/** @throws Error if a figure of the load is missing */
export function figuresOf(load: Load, { work, figures = {} }: Outcome, before: Usage, after: Usage): Figures {
  const missing = (load.figures ?? []).filter(({ name }) => !Number.isFinite(figures[name]));
  if (missing.length > 0) throw new Error(`${load.title}: no ${missing.map(({ name }) => name).join(', ')}`);
  if (work === undefined) return figures;
  const { count, seconds, latenciesMs } = work;
  return {
    perSecond: count / seconds,
    ...(latenciesMs === undefined || latenciesMs.length === 0
      ? {}
      : {
          p50Ms: percentile(latenciesMs, 0.5),
          p99Ms: percentile(latenciesMs, 0.99),
          p999Ms: percentile(latenciesMs, 0.999),
          maxMs: percentile(latenciesMs, 1),
        }),
    cpuMicros: ((after.cpuSeconds - before.cpuSeconds) / count) * 1e6,
    rssMegabytes: after.rssBytes / 1e6,
    peakRssMegabytes: after.peakRssBytes / 1e6,
    ...figures,
  };
}
