import type { Reporter, TestCase, TestModule } from 'vitest/node';
import { skipSummary } from './skip-summary.js';

/**
 * A reporter for Vitest: lists the slowest files, the causes of skipped tests and the tests that needed a second attempt,
 * and ends with the line `N passed, N failed`. A second attempt without a listed reason fails the run.
 */
export default class ClosingLine implements Reporter {
  readonly #omitted: string | undefined;

  /** @param options.omitted  a line about the files that this run leaves out */
  constructor(options: { readonly omitted?: string } = {}) {
    this.#omitted = options.omitted;
  }

  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly unknown[]): void {
    const count = { passed: 0, failed: unhandled.length, skipped: 0 };
    const notes: string[] = [];
    for (const module of modules) {
      // A file that cannot be loaded has no tests: it counts as one failure.
      if (module.errors().length > 0) count.failed += 1;
      // Tests are not run if a hook fails: it counts as one failure.
      for (const suite of module.children.allSuites()) if (suite.errors().length > 0) count.failed += 1;
      for (const test of module.children.allTests()) {
        const { state } = test.result();
        if (test.diagnostic()?.flaky) {
          const reason = reasonOf(test);
          const name = `${module.relativeModuleId} > ${test.fullName}`;
          notes.push(`passed only at the second attempt: ${name} (${reason ?? 'no listed reason, so it failed'})`);
          count[reason === undefined ? 'failed' : 'passed'] += 1;
        } else count[state === 'passed' || state === 'failed' ? state : 'skipped'] += 1;
      }
    }
    const slowest = modules
      .map((module) => ({ id: module.relativeModuleId, ms: module.diagnostic().duration }))
      .sort((a, b) => b.ms - a.ms)
      .slice(0, 5);
    console.log(`\nslowest: ${slowest.map(({ id, ms }) => `${id} ${(ms / 1000).toFixed(1)}s`).join(', ')}`);
    notes.push(...skipSummary(count.skipped, modules[0]?.project.config.root ?? '.'));
    if (this.#omitted !== undefined) notes.push(this.#omitted);
    for (const note of notes) console.log(note);
    const skipped = count.skipped > 0 ? `, ${count.skipped} skipped` : '';
    console.log(`${count.passed} passed, ${count.failed} failed${skipped}`);
    if (count.failed > 0) process.exitCode = 1;
  }
}

/** The description of the tag that gives a test its second attempt. */
function reasonOf({ project, tags }: TestCase): string | undefined {
  return project.config.tags.find(({ name, retry }) => retry && tags.includes(name))?.description;
}
