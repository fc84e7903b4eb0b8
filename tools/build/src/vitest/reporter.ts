import type { Reporter, TestModule } from 'vitest/node';

/** A reporter for Vitest: lists the slowest files and the unsteady tests, and ends with the line `N passed, N failed`. */
export default class ClosingLine implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly unknown[]): void {
    const count = { passed: 0, failed: unhandled.length, skipped: 0 };
    const unsteady: string[] = [];
    for (const module of modules) {
      // A file that cannot be loaded has no tests: it counts as one failure.
      if (module.errors().length > 0) count.failed += 1;
      // Tests are not run if a hook fails: it counts as one failure.
      for (const suite of module.children.allSuites()) if (suite.errors().length > 0) count.failed += 1;
      for (const test of module.children.allTests()) {
        const state = test.result().state;
        if (state === 'passed') count.passed += 1;
        else if (state === 'failed') count.failed += 1;
        else count.skipped += 1;
        if (test.diagnostic()?.flaky) unsteady.push(`${module.relativeModuleId} > ${test.fullName}`);
      }
    }
    const slowest = modules
      .map((module) => ({ id: module.relativeModuleId, ms: module.diagnostic().duration }))
      .sort((a, b) => b.ms - a.ms)
      .slice(0, 5);
    console.log(`\nslowest: ${slowest.map(({ id, ms }) => `${id} ${(ms / 1000).toFixed(1)}s`).join(', ')}`);
    for (const name of unsteady) console.log(`passed only at the second attempt: ${name}`);
    const skipped = count.skipped > 0 ? `, ${count.skipped} skipped` : '';
    console.log(`${count.passed} passed, ${count.failed} failed${skipped}`);
  }
}
