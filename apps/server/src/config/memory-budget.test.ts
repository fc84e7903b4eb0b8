import { describe, expect, it } from 'vitest';
import { parse } from '../testing/parse-options.js';

const MIB = 2 ** 20;

function budgetOf(...args: Parameters<typeof parse>): number | string | undefined {
  const outcome = parse(...args);
  if (outcome.kind === 'run') return outcome.options.limits.memoryBudgetBytes;
  return outcome.kind === 'fail' ? outcome.message : outcome.text;
}

describe('--memory-budget', () => {
  it('is absent unless it is set', () => {
    for (const flags of [[], ['--memory-budget=0'], ['--memory-budget=']]) expect(budgetOf(flags)).toBeUndefined();
  });

  it('has a minimum, which a forgotten unit misses', () => {
    expect(budgetOf(['--memory-budget=128MiB'])).toBe(128 * MIB);
    for (const text of [`${128 * MIB - 1}`, '128MB', '512'])
      expect(budgetOf([`--memory-budget=${text}`])).toContain('--memory-budget must be at least 128MiB');
  });

  it('may be a number of YAML', () => {
    expect(budgetOf(['--config-file=c'], {}, { c: 'memory-budget: 2e9' })).toBe(2e9);
  });
});
