import { findEtcd, findKontiki, type ServerKind } from '@kontiki-tools/harness';
import { expect, type TestContext } from 'vitest';
import { NEMESES, runNemesis } from '../../src/faults/run.js';
import type { NemesisReport, RunOptions } from '../../src/scenario.js';

// A fixed seed repeats load and faults; `npm run tool -- nemesis` draws new seeds.
export const seed = Number(process.env['KONTIKI_SEED'] ?? 20_261_125);

export function runScenario(name: string, options: Partial<RunOptions>): Promise<NemesisReport> {
  const nemesis = NEMESES.find((one) => one.name === name)!;
  return runNemesis(nemesis, { kind: 'kontiki', seed, members: 3, rounds: 1, minutes: 0.25, ...options });
}

/** Skips the test with a message if the server is not available. */
export function needs(kind: ServerKind, context: TestContext): void {
  const found = kind === 'kontiki' ? findKontiki() : findEtcd();
  if (found !== undefined) return;
  const why =
    kind === 'kontiki' ? 'the server is not built (npm run build)' : 'there is no etcd (tools/setup/install-etcd.sh)';
  console.log(`SKIPPED: ${why}`);
  context.skip(why);
}

export function expectNoViolations(report: NemesisReport): void {
  expect(report.violations, `seed ${seed}\n${report.lines.join('\n')}`).toEqual([]);
  expect(report.acknowledged).toBeGreaterThan(50);
}
