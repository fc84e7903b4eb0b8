import { readFileSync } from 'node:fs';
import { DISK_MIB, type Machine, MIB } from './operator.js';

/**
 * By which the peak of the last quarter may exceed the earlier peaks. Steady growth from zero would give 33 %. Disk use
 * rises and falls by whole log segments, so the mean of a quarter depends on where in that cycle the quarter ends.
 */
const MAX_GROWTH = 0.1;

/** The disk use and resident memory of each machine over time, in MiB. */
export class Usage {
  /** The samples of each quarter of the run. */
  readonly #series = new Map<string, number[][]>();

  sample(machines: ReadonlyMap<string, Machine>, progress: number): void {
    const add = (name: string, value: number): void => {
      if (!this.#series.has(name)) this.#series.set(name, [[], [], [], []]);
      this.#series.get(name)![Math.min(3, Math.floor(4 * progress))]!.push(value);
    };
    for (const [name, { disk, service }] of machines) {
      add(`disk use of ${name}`, DISK_MIB - disk.availableBytes / MIB);
      add(
        `memory of ${name}`,
        Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${service.pid}/status`, 'utf8'))?.[1]) / 1024,
      );
    }
  }

  latest(): string {
    return [...this.#series].map(([name, quarters]) => `${name} ${quarters.flat().at(-1)!.toFixed(0)}`).join(', ');
  }

  *trends(): Iterable<{ readonly isLevel: boolean; readonly text: string }> {
    for (const [name, quarters] of this.#series) {
      const means = quarters.map((all) => Math.round(all.reduce((sum, each) => sum + each, 0) / all.length));
      const peaks = quarters.map((all) => Math.round(all.reduce((a, b) => Math.max(a, b))));
      const text = `${name} levels off: peaks of ${peaks.join(', ')} MiB by quarter, means of ${means.join(', ')}`;
      yield { isLevel: peaks[3]! <= Math.max(...peaks.slice(0, 3)) * (1 + MAX_GROWTH), text };
    }
  }
}
