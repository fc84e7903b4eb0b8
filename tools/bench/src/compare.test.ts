import { describe, expect, it } from 'vitest';
import { Attempts, stepsOf } from './compare.js';
import type { Load } from './load.js';

const load = (name: string, runsMax?: number): Load => ({
  name,
  title: name,
  prepare: () => Promise.reject(new Error('not here')),
  ...(runsMax === undefined ? {} : { runsMax }),
});

describe('the order of runs', () => {
  it('alternates the servers and their order, and limits long loads', () => {
    const contestants = [
      { name: 'a', kind: 'kontiki' as const },
      { name: 'b', kind: 'etcd' as const },
    ];
    const steps = [load('put'), load('large', 1)].flatMap((each) => stepsOf(each, contestants, 3));
    expect(steps.map(({ run, load: { name }, contestant }) => `${run} ${name} ${contestant.name}`)).toEqual([
      '0 put a',
      '0 put b',
      '1 put b',
      '1 put a',
      '2 put a',
      '2 put b',
      '0 large a',
      '0 large b',
    ]);
  });
});

describe('a step', () => {
  const disturbed = (othersCores: number) => ({ othersCores });
  const attempt = (...results: (Error | { othersCores: number })[]) => {
    const reasons: (string | undefined)[] = [];
    const run = (again?: string) => {
      reasons.push(again);
      const result = results.shift()!;
      return result instanceof Error ? Promise.reject(result) : Promise.resolve(result);
    };
    return { run, reasons };
  };

  it('is repeated if other processes disturbed it, and the less disturbed result counts', async () => {
    const attempts = new Attempts(2);
    const { run, reasons } = attempt(disturbed(1.5), disturbed(0.1), disturbed(0.5), disturbed(0.9), disturbed(0.1));
    expect(await attempts.of(run)).toEqual(disturbed(0.1));
    expect(await attempts.of(run)).toEqual(disturbed(0.5));
    expect(await attempts.of(run)).toEqual(disturbed(0.1));
    expect(reasons).toEqual([undefined, 'others took 1.5 cores', undefined, 'others took 0.5 cores', undefined]);
  });

  it('is repeated a limited number of times', async () => {
    const { run, reasons } = attempt(disturbed(1), disturbed(1));
    expect(await new Attempts(0).of(run)).toEqual(disturbed(1));
    expect(reasons).toEqual([undefined]);
  });

  it('fails if any attempt fails', async () => {
    const { run } = attempt(new Error('a'), disturbed(1), new Error('b'));
    const attempts = new Attempts(1);
    expect(await attempts.of(run)).toEqual(new Error('a'));
    expect(await attempts.of(run)).toEqual(new Error('b'));
  });
});
