import { readFileSync } from 'node:fs';
import type { Reporter, TestCase, TestModule } from 'vitest/node';
import { skipSummary } from './skip-summary.js';
import { type FileTime, timeSummary } from './time-summary.js';

/** Tests that may be skipped, each as `file > suite > title`. */
interface AllowedSkips {
  readonly reason: string;
  readonly tests: readonly string[];
}

const PROGRESS_INTERVAL_MS = 30_000;

/** A reporter for Vitest: prints the progress, where the time went, the causes of skips and `N passed, N failed`. */
export default class Summary implements Reporter {
  readonly #skipsFile: string;
  readonly #allowedSkips: ReadonlySet<string> | undefined;
  #progress = { files: 0, done: 0, printedMs: 0 };

  /** @param options.allowedSkips  a JSON file with an array of {@link AllowedSkips}; any other skip is then a failure */
  constructor(options: { readonly allowedSkips?: string } = {}) {
    this.#skipsFile = options.allowedSkips ?? process.env['KONTIKI_ALLOWED_SKIPS'] ?? '';
    if (this.#skipsFile === '') return;
    const groups = JSON.parse(readFileSync(this.#skipsFile, 'utf8')) as readonly AllowedSkips[];
    this.#allowedSkips = new Set(groups.flatMap(({ reason, tests }) => (reason ? tests : [])));
  }

  onTestRunStart(files: readonly unknown[]): void {
    this.#progress = { files: files.length, done: 0, printedMs: performance.now() };
  }

  onTestModuleEnd(): void {
    const progress = this.#progress;
    progress.done++;
    if (performance.now() - progress.printedMs < PROGRESS_INTERVAL_MS) return;
    progress.printedMs = performance.now();
    console.log(`${progress.done} of ${progress.files} files`);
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
        const objection = this.#objectionTo(test);
        if (objection !== undefined) notes.push(objection);
        count[objection === undefined ? outcomeOf(test) : 'failed'] += 1;
      }
    }
    const isQuick = modules.every(({ project }) => project.name === 'quick');
    console.log(timeSummary(modules.map(timeOf), isQuick ? 5 : 30));
    if (!isQuick && this.#allowedSkips === undefined) {
      notes.push(...skipSummary(count.skipped, modules[0]!.project.config.root));
    }
    for (const note of notes) console.log(note);
    const skipped = count.skipped > 0 ? `, ${count.skipped} skipped` : '';
    console.log(`${count.passed} passed, ${count.failed} failed${skipped}`);
    if (isQuick) console.log('These were quick tests. To run the full tier: npm run test:full');
    if (count.failed > 0) process.exitCode = 1;
  }

  /** Why a test counts as failed although Vitest accepts its result. */
  #objectionTo(test: TestCase): string | undefined {
    const name = `${test.module.relativeModuleId} > ${test.fullName}`;
    if (test.diagnostic()?.flaky) return `passed only at the second attempt: ${name}`;
    const isUnlisted = outcomeOf(test) === 'skipped' && this.#allowedSkips?.has(name) === false;
    return isUnlisted ? `skipped, but not listed in ${this.#skipsFile}: ${name}` : undefined;
  }
}

function timeOf(module: TestModule): FileTime {
  const { collectDuration, duration } = module.diagnostic();
  return { project: module.project.name, path: module.relativeModuleId, durationMs: collectDuration + duration };
}

function outcomeOf(test: TestCase): 'passed' | 'failed' | 'skipped' {
  const { state } = test.result();
  return state === 'passed' || state === 'failed' ? state : 'skipped';
}
